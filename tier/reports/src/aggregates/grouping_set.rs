//! The combinations of dimensions that aggregates are stored for. A query reads the smallest set that has all its
//! dimensions.

use crate::Dimension::{self, *};
use crate::period::HOUR_MS;
use messages::DAY_MS;
use messages::reporting::facts::Fact;

/// The time that one aggregate row covers, in UTC.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Level {
    /// Has separate cells for each quarter-hour.
    Hour,
    /// It exists once the day is over.
    Day,
}

impl Level {
    pub(crate) fn ms(self) -> i64 {
        match self {
            Self::Hour => HOUR_MS,
            Self::Day => DAY_MS,
        }
    }
}

/// Its aggregates have a cell for each combination of the values of `dimensions`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct GroupingSet {
    pub(crate) fact: Fact,
    pub(crate) number: i64,
    pub(crate) level: Level,
    pub(crate) dimensions: &'static [Dimension],
}

type Choices = &'static [&'static [Dimension]];

/// The partial hourly sets and the daily sets, smallest first. Increase `FORMAT` when you change them.
fn choices(fact: Fact) -> (Choices, Choices) {
    match fact {
        Fact::Leg => (
            &[&[], &[Channel], &[Queue]],
            &[
                &[],
                &[Queue, Channel, Touchpoint, Direction],
                &[Agent],
                &[Queue, Priority, Outcome, Disposition],
                &[Queue, Tag],
                &[Queue, Agent, Channel],
            ],
        ),
        Fact::Offer => (&[&[]], &[&[Agent], &[Queue, Channel, Touchpoint, DeclineReason], &[Queue, Agent]]),
        Fact::Presence => (&[&[Presence]], &[&[Agent, Presence]]),
        Fact::Traffic => (
            &[&[Channel, Direction, Author]],
            &[&[Queue, Channel, Touchpoint, Direction, Author, Cause], &[Agent], &[Queue, Agent]],
        ),
        Fact::Rating => (&[&[Score]], &[&[Queue, Channel, Touchpoint, Score], &[Queue, Agent]]),
        Fact::Survey => (&[], &[&[Queue, Channel, Touchpoint], &[Queue, Agent]]),
        Fact::Journey => (&[], &[&[Queue, Channel, Touchpoint, Outcome, Flow]]),
        Fact::BotTalk => (&[], &[&[Queue, Channel, Touchpoint, Outcome, Flow, Bot]]),
    }
}

impl GroupingSet {
    /// The hourly set with all dimensions. It serves the queries that no other set can, and daily aggregates are built
    /// from it.
    pub(crate) fn full(fact: Fact) -> Self {
        Self { fact, number: 0, level: Level::Hour, dimensions: Dimension::of(fact) }
    }

    /// The sets of a level, smallest first.
    pub(crate) fn all(fact: Fact, level: Level) -> Vec<Self> {
        let (hours, days) = choices(fact);
        let hours = hours.iter().map(|dimensions| (Level::Hour, *dimensions));
        let days = days.iter().map(|dimensions| (Level::Day, *dimensions));
        let numbered = (1..).zip(hours.chain(days));
        let sets = numbered.map(|(number, (level, dimensions))| Self { fact, number, level, dimensions });
        sets.chain([Self::full(fact)]).filter(|set| set.level == level).collect()
    }

    /// The smallest set of a level that has the needed dimensions.
    pub(crate) fn smallest(fact: Fact, level: Level, needed: &[Dimension]) -> Option<Self> {
        Self::all(fact, level).into_iter().find(|set| needed.iter().all(|it| set.dimensions.contains(it)))
    }
}
