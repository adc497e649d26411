//! The cuts in which sums are kept. An answer reads the first that has its dimensions.

use crate::Dimension::{self, *};
use crate::period::HOUR_MS;
use messages::DAY_MS;
use messages::reporting::facts::Fact;

/// The time that one row of sums covers, in UTC.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Level {
    /// Its cells tell the quarter-hours apart.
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

/// Sums with a cell for each combination of some dimensions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct GroupingSet {
    pub(crate) fact: Fact,
    pub(crate) number: i64,
    pub(crate) level: Level,
    pub(crate) dimensions: &'static [Dimension],
}

type Choices = &'static [&'static [Dimension]];

/// The narrow cuts by the hour, and those by the day, smallest first. A change needs a new `FORMAT`.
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
    /// The cut by the hour with all dimensions. It answers whatever no other can, and the days are made of it.
    pub(crate) fn full(fact: Fact) -> Self {
        Self { fact, number: 0, level: Level::Hour, dimensions: Dimension::of(fact) }
    }

    /// Those of a level, smallest first.
    pub(crate) fn all(fact: Fact, level: Level) -> Vec<Self> {
        let (hours, days) = choices(fact);
        let hours = hours.iter().map(|dimensions| (Level::Hour, *dimensions));
        let days = days.iter().map(|dimensions| (Level::Day, *dimensions));
        let numbered = (1..).zip(hours.chain(days));
        let sets = numbered.map(|(number, (level, dimensions))| Self { fact, number, level, dimensions });
        sets.chain([Self::full(fact)]).filter(|set| set.level == level).collect()
    }

    /// The smallest of a level that has some dimensions.
    pub(crate) fn smallest(fact: Fact, level: Level, needed: &[Dimension]) -> Option<Self> {
        Self::all(fact, level).into_iter().find(|set| needed.iter().all(|it| set.dimensions.contains(it)))
    }
}
