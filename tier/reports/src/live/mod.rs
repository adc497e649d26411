//! The live view's figures. They have the series and formulas of the reports, so the two cannot disagree.

mod day;
mod recent;

pub use day::{Changed, DayTotals, PlaceTotals};
pub use recent::RecentLegs;

use crate::aggregates::{Part, Tally};
use crate::dictionary::Series;
use crate::{Fraction, Measure, Time};
use channels::Channel;
use std::collections::{BTreeMap, BTreeSet};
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

    fn subtract_parts<'a>(&mut self, parts: impl Iterator<Item = Option<Part<'a>>>) {
        for (tally, part) in self.tallies.iter_mut().zip(parts) {
            tally.subtract(part.unwrap_or_default());
        }
    }

    fn is_empty(&self) -> bool {
        self.tallies.iter().all(|tally| tally.count == 0)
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
