//! The totals of one day, in memory. They follow the aggregates that a report of that day reads.

use super::{QueueChannel, SERIES, Totals};
use crate::aggregates::{self, Aggregate, Checksum, GroupingSet, Sections, State};
use crate::period::{QUARTER_MS, floor};
use crate::{Dimension, throttle};
use channels::Channel;
use messages::reporting::facts::Fact;
use messages::{Db, Result};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The legs of one queue and channel. No entry is empty.
#[derive(Debug, Default)]
pub struct PlaceTotals {
    /// By the start of the quarter-hour.
    pub by_time: BTreeMap<i64, Totals>,
    /// Those that were accepted, by the agent's ID.
    pub by_agent: BTreeMap<String, Totals>,
}

/// The queues and channels whose totals may have changed in an update, each with such agents.
pub type Changed = BTreeMap<QueueChannel, BTreeSet<String>>;

#[derive(Clone, Copy)]
enum Operation {
    Add,
    Subtract,
}

/// The legs that started on one day.
pub struct DayTotals {
    day: Range<i64>,
    /// The aggregates that the totals include, as they were stored. One that is replaced is subtracted again.
    rows: BTreeMap<Checksum, Aggregate>,
    /// No entry is empty.
    pub places: BTreeMap<QueueChannel, PlaceTotals>,
}

impl DayTotals {
    /// It reads nothing yet.
    #[must_use]
    pub fn new(day: Range<i64>) -> Self {
        Self { day, rows: BTreeMap::new(), places: BTreeMap::new() }
    }

    /// Reads the aggregates that have changed.
    pub async fn update(self, db: &Db, domain: &str) -> Result<(Self, Changed)> {
        let (set, known) = (GroupingSet::full(Fact::Leg), self.rows.keys().copied().collect());
        let stored = aggregates::read_unless_known(db, domain, set, &self.day, known).await?;
        throttle::compute(move || self.replace_rows(stored)).await
    }

    /// False while a day's aggregates are still being built, as after an upgrade.
    pub async fn are_complete(db: &Db, domain: &str, day: &Range<i64>) -> Result<bool> {
        Ok(State::read(db, domain, day).await?.is_some_and(|state| !state.is_building))
    }

    fn replace_rows(mut self, stored: Vec<(Checksum, Aggregate)>) -> Result<(Self, Changed)> {
        let mut former = std::mem::take(&mut self.rows);
        let mut changed = Changed::new();
        for (checksum, row) in stored {
            if let Some(known) = former.remove(&checksum) {
                self.rows.insert(checksum, known);
            } else {
                self.apply(Operation::Add, &row, &mut changed)?;
                self.rows.insert(checksum, row);
            }
        }
        for replaced in former.values() {
            self.apply(Operation::Subtract, replaced, &mut changed)?;
        }
        self.remove_empty_entries(&changed);
        Ok((self, changed))
    }

    fn apply(&mut self, operation: Operation, row: &Aggregate, changed: &mut Changed) -> Result {
        let sections = Sections::of(row, GroupingSet::full(Fact::Leg))?;
        let keys = [
            sections.keys(Dimension::Queue)?,
            sections.keys(Dimension::Channel)?,
            sections.keys(Dimension::Agent)?,
        ];
        let mut columns = vec![Vec::new(); SERIES.len()];
        for (series, parts) in SERIES.iter().zip(&mut columns) {
            sections.read_parts(*series, parts)?;
        }
        for (cell, position) in sections.positions.iter().enumerate() {
            let at = floor(row.began_at + i64::from(*position) * QUARTER_MS, QUARTER_MS);
            let [queue, channel, agent] = keys.each_ref().map(|keys| keys.names[keys.indexes[cell]]);
            let Some(channel) = Channel::from_word(channel).filter(|_| self.day.contains(&at)) else {
                continue;
            };
            let apply_to = |totals: &mut Totals| {
                let parts = columns.iter().map(|parts| parts.get(cell).copied());
                match operation {
                    Operation::Add => totals.add_parts(parts),
                    Operation::Subtract => totals.subtract_parts(parts),
                }
            };
            let place = QueueChannel { queue: queue.to_owned(), channel };
            let totals = self.places.entry(place.clone()).or_default();
            let changed_agents = changed.entry(place).or_default();
            apply_to(totals.by_time.entry(at).or_default());
            if !agent.is_empty() {
                apply_to(totals.by_agent.entry(agent.to_owned()).or_default());
                changed_agents.insert(agent.to_owned());
            }
        }
        Ok(())
    }

    fn remove_empty_entries(&mut self, changed: &Changed) {
        for place in changed.keys() {
            let Some(totals) = self.places.get_mut(place) else { continue };
            totals.by_time.retain(|_, totals| !totals.is_empty());
            totals.by_agent.retain(|_, totals| !totals.is_empty());
            if totals.by_time.is_empty() {
                self.places.remove(place);
            }
        }
    }
}
