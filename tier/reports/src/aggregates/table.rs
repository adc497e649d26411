//! Collects facts or stored aggregates in memory, and encodes them for each grouping set.

use super::encoding::{Aggregate, Encoder, Sections};
use super::grouping_set::GroupingSet;
use super::tally::{Part, Tally};
use crate::Dimension;
use crate::dictionary::Series;
use crate::facts::Values;
use crate::interner::Interner;
use crate::period::{HOUR_MS, MINUTE_MS, QUARTER_MS, floor};
use messages::Result;
use messages::reporting::facts::Fact;

/// The most dimensions that any kind of fact has.
const DIMENSIONS_MAX: usize = 10;

/// The row of a cell, and its position in time within that.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Place {
    pub(super) began_at: i64,
    pub(super) position: u8,
}

impl Place {
    pub(super) fn in_minute(at: i64) -> Self {
        Self { began_at: floor(at, MINUTE_MS), position: 0 }
    }

    pub(super) fn in_hour(at: i64) -> Self {
        Self { began_at: floor(at, HOUR_MS), position: (at.rem_euclid(HOUR_MS) / QUARTER_MS) as u8 }
    }

    /// The start of a cell in the row of an hour or a minute.
    pub(super) fn time_in_hour(self) -> i64 {
        self.began_at + i64::from(self.position) * QUARTER_MS
    }
}

/// The place and the keys of an entry or a cell.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct CellKey {
    place: Place,
    keys: [u32; DIMENSIONS_MAX],
}

/// An entry's index, with its key in a grouping set.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct KeyedEntry {
    key: CellKey,
    entry: usize,
}

/// Entries of one kind of fact.
pub(super) struct Table<'a> {
    fact: Fact,
    names: Interner,
    /// `None` for an entry that is left out.
    entries: Vec<Option<CellKey>>,
    /// For each series, a part for each entry, up to the last that has a value.
    columns: Vec<Vec<Part<'a>>>,
}

impl<'a> Table<'a> {
    pub(super) fn new(fact: Fact) -> Self {
        let columns = vec![Vec::new(); Series::of(fact).len()];
        Self { fact, names: Interner::default(), entries: Vec::new(), columns }
    }

    pub(super) fn add_fact(&mut self, place: Place, names: &[impl AsRef<str>], values: &Values) {
        let first = Series::of(self.fact)[0] as usize;
        for (series, value) in values.iter() {
            let column = &mut self.columns[series as usize - first];
            column.resize(self.entries.len(), Part::default());
            column.push(Part::single(value));
        }
        let mut keys = [0; DIMENSIONS_MAX];
        for (key, name) in keys.iter_mut().zip(names) {
            *key = self.names.number(name.as_ref());
        }
        self.entries.push(Some(CellKey { place, keys }));
    }

    /// Adds the cells of a stored row. `new_place` maps a cell's place there to its place here, or leaves the cell out.
    pub(super) fn add_aggregate(
        &mut self,
        aggregate: &'a Aggregate,
        set: GroupingSet,
        new_place: impl Fn(Place) -> Option<Place>,
    ) -> Result {
        let sections = Sections::of(aggregate, set)?;
        let before = self.entries.len();
        for (series, column) in Series::of(self.fact).iter().zip(&mut self.columns) {
            let mut parts = Vec::new();
            sections.read_parts(*series, &mut parts)?;
            if !parts.is_empty() {
                column.resize(before, Part::default());
                column.append(&mut parts);
            }
        }
        // Cells are in the order of their positions.
        for cells in sections.positions.chunk_by(|one, next| one == next) {
            let place = new_place(Place { began_at: aggregate.began_at, position: cells[0] });
            let key = place.map(|place| CellKey { place, keys: [0; DIMENSIONS_MAX] });
            self.entries.extend(std::iter::repeat_n(key, cells.len()));
        }
        for (dimension, column) in set.dimensions.iter().zip(self.key_columns(set)) {
            let keys = sections.keys(*dimension)?;
            let numbers: Vec<u32> = keys.names.iter().map(|name| self.names.number(name)).collect();
            for (entry, index) in self.entries[before..].iter_mut().zip(keys.indexes) {
                if let Some(entry) = entry {
                    entry.keys[column] = numbers[index];
                }
            }
        }
        Ok(())
    }

    /// The index among an entry's keys of each dimension of a set.
    fn key_columns(&self, set: GroupingSet) -> Vec<usize> {
        let all = Dimension::of(self.fact);
        set.dimensions.iter().filter_map(|own| all.iter().position(|it| it == own)).collect()
    }

    /// The rows that have entries. The bytes do not depend on the order of the entries, which must have the set's keys.
    pub(super) fn aggregates(&self, set: GroupingSet) -> Vec<Aggregate> {
        let (ranked, columns) = (self.names.ranked(), self.key_columns(set));
        let in_set = |(entry, own): (usize, &Option<CellKey>)| {
            let (own, mut keys) = (own.as_ref()?, [0; DIMENSIONS_MAX]);
            for (key, column) in keys.iter_mut().zip(&columns) {
                *key = ranked.ranks[own.keys[*column] as usize];
            }
            let place = if set.has_positions { own.place } else { Place { position: 0, ..own.place } };
            Some(KeyedEntry { key: CellKey { place, keys }, entry })
        };
        let mut entries: Vec<KeyedEntry> = self.entries.iter().enumerate().filter_map(in_set).collect();
        entries.sort_unstable();
        let rows = entries.chunk_by(|one, other| one.key.place.began_at == other.key.place.began_at);
        rows.map(|row| self.encode(set, row[0].key.place.began_at, row, &ranked.texts)).collect()
    }

    fn encode(&self, set: GroupingSet, began_at: i64, entries: &[KeyedEntry], names: &[&str]) -> Aggregate {
        let cells: Vec<&[KeyedEntry]> = entries.chunk_by(|one, other| one.key == other.key).collect();
        let keys = || cells.iter().map(|cell| &cell[0].key);
        let positions: Vec<u8> = keys().map(|key| key.place.position).collect();
        let mut encoder = Encoder::new(&positions);
        for column in 0..set.dimensions.len() {
            let mut used: Vec<u32> = keys().map(|key| key.keys[column]).collect();
            used.sort_unstable();
            used.dedup();
            let own_names: Vec<&str> = used.iter().map(|rank| names[*rank as usize]).collect();
            let indexes = keys().map(|key| used.partition_point(|rank| *rank < key.keys[column]));
            encoder.add_keys(&own_names, indexes);
        }
        // The pieces into which agents' time was cut mean nothing, and their number depends on the rows' length.
        let count_max = if self.fact == Fact::Presence { 1 } else { u64::MAX };
        for (series, column) in Series::of(self.fact).iter().zip(&self.columns) {
            let has_distribution = series.has_distribution();
            let cells = if column.is_empty() { &[] } else { &cells[..] };
            let tallies = cells.iter().map(|cell| tally_of(cell, column, has_distribution));
            encoder.add_series(tallies.map(|tally| Tally { count: tally.count.min(count_max), ..tally }));
        }
        encoder.finish(began_at)
    }
}

/// Adds up a cell's values of one series. A single value needs no separate distribution.
fn tally_of(cell: &[KeyedEntry], column: &[Part<'_>], has_distribution: bool) -> Tally {
    let mut tally = Tally::default();
    for keyed in cell {
        if let Some(part) = column.get(keyed.entry) {
            tally.add(*part, has_distribution && (cell.len() > 1 || part.count > 1));
        }
    }
    tally
}
