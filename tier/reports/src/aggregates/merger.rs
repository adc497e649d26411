//! Builds aggregates from any number of tables, so that only one table at a time is in memory.

use super::encoding::Aggregate;
use super::grouping_set::GroupingSet;
use super::table::{Place, Table};
use messages::Result;
use std::collections::BTreeMap;

/// The parts of a row are merged when there are this many.
const PARTS_MAX: usize = 8;
/// A table takes some twenty times the memory of its encoded cells.
const TABLE_BYTES: usize = 512 << 10;

/// Aggregates, each with its set.
pub(super) type Rows = Vec<(GroupingSet, Aggregate)>;

pub(super) struct Merger {
    sets: Vec<GroupingSet>,
    /// By the index of the set and the start of the row.
    parts: BTreeMap<(usize, i64), Vec<Aggregate>>,
}

impl Merger {
    pub(super) fn new(sets: Vec<GroupingSet>) -> Self {
        Self { sets, parts: BTreeMap::new() }
    }

    pub(super) fn add_table(&mut self, table: &Table<'_>) -> Result {
        for (index, set) in self.sets.iter().enumerate() {
            for aggregate in table.aggregates(*set) {
                let parts = self.parts.entry((index, aggregate.began_at)).or_default();
                parts.push(aggregate);
                if parts.len() == PARTS_MAX {
                    *parts = merge(*set, std::mem::take(parts))?;
                }
            }
        }
        Ok(())
    }

    /// Adds stored rows of a set. `place` maps a cell's place there to its new one, or leaves the cell out.
    pub(super) fn add_rows(
        &mut self,
        mut rows: &[Aggregate],
        set: GroupingSet,
        place: impl Fn(Place) -> Option<Place>,
    ) -> Result {
        while !rows.is_empty() {
            let (mut table, mut bytes) = (Table::new(set.fact), 0);
            while bytes < TABLE_BYTES
                && let Some(row) = rows.split_off_first()
            {
                table.add_aggregate(row, set, &place)?;
                bytes += row.cells.len();
            }
            self.add_table(&table)?;
        }
        Ok(())
    }

    pub(super) fn finish(self) -> Result<Rows> {
        let mut rows = Vec::new();
        for ((index, _), parts) in self.parts {
            let set = self.sets[index];
            rows.extend(merge(set, parts)?.into_iter().map(|row| (set, row)));
        }
        Ok(rows)
    }
}

fn merge(set: GroupingSet, parts: Vec<Aggregate>) -> Result<Vec<Aggregate>> {
    if parts.len() == 1 {
        return Ok(parts);
    }
    let mut table = Table::new(set.fact);
    for part in &parts {
        table.add_aggregate(part, set, Some)?;
    }
    Ok(table.aggregates(set))
}
