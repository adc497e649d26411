//! The combinations of dimensions that aggregates are stored for. A query reads the smallest set that has all its
//! dimensions.

use crate::Dimension::{self, *};
use crate::calendar::Calendar;
use crate::period::{HOUR_MS, floor};
use messages::Result;
use messages::reporting::facts::Fact;
use std::ops::Range;

words! {
    /// The time that one aggregate row covers.
    pub enum Level {
        /// An hour of UTC. One that is still changing has a row for each minute instead.
        Hour = "hour",
        /// A day in the domain's zone.
        Day = "day",
        /// A month in the domain's zone.
        Month = "month",
    }
}

impl Level {
    pub(crate) fn span_around(self, at: i64, calendar: &Calendar) -> Result<Range<i64>> {
        match self {
            Self::Hour => Ok(floor(at, HOUR_MS)..floor(at, HOUR_MS) + HOUR_MS),
            Self::Day => calendar.day_around(at),
            Self::Month => calendar.month_around(at),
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
    /// Whether cells also differ by their position in time: the quarter within an hour, or the hour of the week within
    /// a day or month.
    pub(crate) has_positions: bool,
}

type Choices = &'static [&'static [Dimension]];

// Each list has its smallest set first. Increase `FORMAT` when you change one.

/// The hourly sets beside the full one.
fn of_hours(fact: Fact) -> Choices {
    match fact {
        Fact::Leg => &[&[], &[Channel], &[Queue]],
        Fact::Offer => &[&[]],
        Fact::Presence => &[&[Presence]],
        Fact::Traffic => &[&[Channel, Direction, Author]],
        Fact::Rating => &[&[Score]],
        Fact::Survey
        | Fact::Journey
        | Fact::BotTalk
        | Fact::Solution
        | Fact::SlaResult
        | Fact::Backlog
        | Fact::QualityScore
        | Fact::Adherence
        | Fact::Forecast => &[],
    }
}

/// The sets of days and months. A supervisor's queries need `Queue`, or for agents' time `Agent`. An agent
/// seldom changes teams, so `Team` adds few cells beside `Agent`.
fn of_days(fact: Fact) -> Choices {
    match fact {
        Fact::Leg => &[
            &[],
            &[Channel],
            &[Queue],
            &[Queue, Channel, Touchpoint, Direction],
            &[Agent, Team],
            &[Queue, Priority, Outcome, Disposition],
            &[Queue, Tag],
            &[Queue, Agent, Team, Channel],
        ],
        Fact::Offer => &[
            &[DeclineReason],
            &[Queue, DeclineReason],
            &[Agent, Team],
            &[Queue, Channel, Touchpoint, DeclineReason],
            &[Queue, Agent, Team],
        ],
        Fact::Presence => &[&[Presence], &[Agent, Team, Presence]],
        Fact::Traffic => &[
            &[Channel, Direction, Author],
            &[Queue, Channel],
            &[Queue, Channel, Touchpoint, Direction, Author, Cause],
            &[Agent, Team],
            &[Queue, Agent, Team],
        ],
        Fact::Rating => &[&[Channel, Score], &[Queue, Channel, Touchpoint, Score], &[Queue, Agent, Team]],
        Fact::Survey | Fact::QualityScore => &[&[Queue, Channel, Touchpoint], &[Queue, Agent, Team]],
        Fact::Adherence => &[&[Team], &[Agent, Team]],
        Fact::Backlog | Fact::Forecast => &[&[Queue, Channel]],
        Fact::Journey => &[&[Queue, Channel, Touchpoint, Outcome, Flow]],
        Fact::BotTalk => &[&[Queue, Channel, Touchpoint, Outcome, Flow, Bot]],
        Fact::Solution => &[
            &[Queue, Channel, Touchpoint, Priority, SlaPolicy],
            &[Queue, Field],
            &[Queue, Agent, Team],
            &[Queue, Company],
        ],
        Fact::SlaResult => &[
            &[Queue, Channel, Touchpoint, Priority, SlaPolicy, SlaTarget],
            &[Queue, Field, SlaTarget],
            &[Queue, Agent, Team, SlaTarget],
            &[Queue, Company, SlaTarget],
        ],
    }
}

/// The sets of days and months that keep the hours of the week apart, for heat maps.
fn of_days_by_hour(fact: Fact) -> Choices {
    match fact {
        Fact::Leg => &[&[], &[Queue]],
        Fact::Presence => &[&[], &[Agent, Team]],
        _ => &[],
    }
}

impl GroupingSet {
    /// The hourly set with all dimensions. It serves the queries that no other set can, and daily aggregates are built
    /// from it.
    pub(crate) fn full(fact: Fact) -> Self {
        Self { fact, number: 0, level: Level::Hour, dimensions: Dimension::of(fact), has_positions: true }
    }

    /// The sets of a level. Those of days and of months match one by one.
    pub(crate) fn all(fact: Fact, level: Level) -> Vec<Self> {
        let sets = |first: i64, choices: Choices, has_positions| {
            let numbered = (first..).zip(choices.iter().copied());
            numbered.map(move |(number, dimensions)| Self { fact, number, level, dimensions, has_positions })
        };
        let first = match level {
            Level::Hour => return sets(1, of_hours(fact), true).chain([Self::full(fact)]).collect(),
            Level::Day => 100,
            Level::Month => 200,
        };
        sets(first, of_days(fact), false).chain(sets(first + 50, of_days_by_hour(fact), true)).collect()
    }

    /// The smallest set of a kind that has the needed dimensions.
    pub(crate) fn smallest(
        fact: Fact,
        level: Level,
        has_positions: bool,
        needed: &[Dimension],
    ) -> Option<Self> {
        let mut sets = Self::all(fact, level).into_iter().filter(|set| set.has_positions == has_positions);
        sets.find(|set| needed.iter().all(|it| set.dimensions.contains(it)))
    }
}
