//! The live view's figures. They have the series and formulas of the reports, so the two cannot disagree.

mod recent;

pub use recent::RecentLegs;

use crate::aggregates::{Aggregate, GroupingSet, Part, RowReader, Sections, State, Tally};
use crate::dictionary::Series;
use crate::period::{QUARTER_MS, floor};
use crate::{Dimension, Fraction, Measure, Time, throttle};
use channels::Channel;
use messages::reporting::facts::Fact;
use messages::{Db, Result};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::LazyLock;

/// The measures that the live view has of a queue.
pub const QUEUE_MEASURES: &[Measure] = &[
    Measure::Inbound,
    Measure::InboundAnswered,
    Measure::InboundAbandoned,
    Measure::InboundAnswerMeanMs,
    Measure::ServiceLevel,
    Measure::ServiceTarget,
    Measure::Arrived,
    Measure::Answered,
    Measure::Abandoned,
    Measure::AnswerMeanMs,
    Measure::HandlingMeanMs,
];
/// The measures that it has of an agent.
pub const AGENT_MEASURES: &[Measure] =
    &[Measure::Handled, Measure::HandlingMeanMs, Measure::FirstReplyAcceptedMeanMs];

/// The series that those measures need.
static SERIES: LazyLock<Vec<Series>> = LazyLock::new(|| {
    let measures = QUEUE_MEASURES.iter().chain(AGENT_MEASURES);
    let series: BTreeSet<Series> =
        measures.flat_map(|measure| measure.formula_in(Time::Calendar).series()).collect();
    series.into_iter().collect()
});

/// The finest division by which the live view filters.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "a plain record")]
pub struct QueueChannel {
    /// Empty for a leg that went straight to an agent.
    pub queue: String,
    pub channel: Channel,
}

/// The counts and sums of some legs.
#[derive(Debug, Clone)]
pub struct Totals {
    /// One for each of `SERIES`.
    tallies: Vec<Tally>,
}

impl Default for Totals {
    fn default() -> Self {
        Self { tallies: vec![Tally::default(); SERIES.len()] }
    }
}

impl Totals {
    /// Adds other legs.
    pub fn add(&mut self, other: &Self) {
        for (tally, other) in self.tallies.iter_mut().zip(&other.tallies) {
            tally.count += other.count;
            tally.sum += other.sum;
        }
    }

    fn add_parts<'a>(&mut self, parts: impl Iterator<Item = Option<Part<'a>>>) {
        for (tally, part) in self.tallies.iter_mut().zip(parts) {
            tally.add(part.unwrap_or_default(), false);
        }
    }

    /// The figure of one of the live view's measures.
    #[must_use]
    pub fn fraction(&self, measure: Measure) -> Fraction {
        let tally = |series: Series| self.tallies.get(SERIES.binary_search(&series).ok()?);
        measure.formula_in(Time::Calendar).fraction(tally).unwrap_or_default()
    }

    /// The figures of several.
    #[must_use]
    pub fn fractions(&self, measures: &[Measure]) -> BTreeMap<Measure, Fraction> {
        measures.iter().map(|measure| (*measure, self.fraction(*measure))).collect()
    }
}

/// The legs that started on one day.
#[derive(Debug, Default)]
pub struct DayTotals {
    /// By the start of the quarter-hour.
    pub by_time: BTreeMap<(QueueChannel, i64), Totals>,
    /// Those that were accepted, by the agent's ID.
    pub by_agent: BTreeMap<(QueueChannel, String), Totals>,
}

impl DayTotals {
    /// Reads the aggregates, as a report of that day does.
    pub async fn read(db: &Db, domain: &str, day: &Range<i64>) -> Result<Self> {
        let mut totals = Self::default();
        let mut reader = RowReader::new(GroupingSet::full(Fact::Leg), day, false);
        while reader.has_more() {
            let batch = reader.next(db, domain).await?;
            let day = day.clone();
            let add_all =
                move || batch.iter().try_for_each(|aggregate| totals.add(aggregate, &day)).map(|()| totals);
            totals = throttle::compute(add_all).await?;
        }
        Ok(totals)
    }

    /// False while a day's aggregates are still being built, as after an upgrade.
    pub async fn are_complete(db: &Db, domain: &str, day: &Range<i64>) -> Result<bool> {
        Ok(State::read(db, domain, day).await?.is_some_and(|state| !state.is_building))
    }

    fn add(&mut self, aggregate: &Aggregate, day: &Range<i64>) -> Result {
        let sections = Sections::of(aggregate, GroupingSet::full(Fact::Leg))?;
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
            let at = floor(aggregate.began_at + i64::from(*position) * QUARTER_MS, QUARTER_MS);
            let [queue, channel, agent] = keys.each_ref().map(|keys| keys.names[keys.indexes[cell]]);
            let Some(channel) = Channel::from_word(channel).filter(|_| day.contains(&at)) else { continue };
            let place = QueueChannel { queue: queue.to_owned(), channel };
            let parts = || columns.iter().map(|parts| parts.get(cell).copied());
            if !agent.is_empty() {
                self.by_agent.entry((place.clone(), agent.to_owned())).or_default().add_parts(parts());
            }
            self.by_time.entry((place, at)).or_default().add_parts(parts());
        }
        Ok(())
    }
}
