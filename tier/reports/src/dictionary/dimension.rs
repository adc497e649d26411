//! Dimensions: what figures are grouped and filtered by.

use crate::Language;
use jiff::Timestamp;
use messages::reporting::facts::Fact;
use messages::{Error, Result};
use strum::VariantArray;
use texts::text;

words! {
    /// A property of facts. The ID of a time interval is its start in RFC 3339, with the zone's offset.
    #[derive(Hash, ts_rs::TS, VariantArray)]
    #[ts(rename = "ReportDimension")]
    pub enum Dimension {
        QuarterHour = "quarter_hour",
        HalfHour = "half_hour",
        Hour = "hour",
        Day = "day",
        /// From Monday.
        Week = "week",
        Month = "month",
        /// From 1, Monday, to 7.
        Weekday = "weekday",
        /// From 0 to 23.
        HourOfDay = "hour_of_day",
        Queue = "queue",
        Agent = "agent",
        /// The team that the agent was in at the time.
        Team = "team",
        Channel = "channel",
        Touchpoint = "touchpoint",
        Direction = "direction",
        Priority = "priority",
        Outcome = "outcome",
        Disposition = "disposition",
        /// A leg is in the row of each tag of its conversation, and once in the total.
        Tag = "tag",
        DeclineReason = "decline_reason",
        /// `available`, `draining`, or `unavailable:` and the reason.
        Presence = "presence",
        Author = "author",
        Score = "score",
        Flow = "flow",
        Bot = "bot",
        Cause = "cause",
        Company = "company",
        /// The value of a choice or yes/no field, as in `Product: Bicycle`. A case is in the row of each of its values.
        Field = "field",
        SlaPolicy = "sla_policy",
        SlaTarget = "sla_target",
    }
}

impl Dimension {
    /// Every dimension, with the time dimensions first.
    pub const ALL: &[Self] = Self::VARIANTS;

    /// The title that screens and files show.
    #[must_use]
    pub fn title(self, language: Language) -> &'static str {
        let text = match self {
            Self::QuarterHour => text!("dimension.quarter_hour"),
            Self::HalfHour => text!("dimension.half_hour"),
            Self::Hour => text!("dimension.hour"),
            Self::Day => text!("dimension.day"),
            Self::Week => text!("dimension.week"),
            Self::Month => text!("dimension.month"),
            Self::Weekday => text!("dimension.weekday"),
            Self::HourOfDay => text!("dimension.hour_of_day"),
            Self::Queue => text!("dimension.queue"),
            Self::Agent => text!("dimension.agent"),
            Self::Team => text!("dimension.team"),
            Self::Channel => text!("dimension.channel"),
            Self::Touchpoint => text!("dimension.touchpoint"),
            Self::Direction => text!("dimension.direction"),
            Self::Priority => text!("dimension.priority"),
            Self::Outcome => text!("dimension.outcome"),
            Self::Disposition => text!("dimension.disposition"),
            Self::Tag => text!("dimension.tag"),
            Self::DeclineReason => text!("dimension.decline_reason"),
            Self::Presence => text!("dimension.presence"),
            Self::Author => text!("dimension.author"),
            Self::Score => text!("dimension.score"),
            Self::Flow => text!("dimension.flow"),
            Self::Bot => text!("dimension.bot"),
            Self::Cause => text!("dimension.cause"),
            Self::Company => text!("dimension.company"),
            Self::Field => text!("dimension.field"),
            Self::SlaPolicy => text!("dimension.sla_policy"),
            Self::SlaTarget => text!("dimension.sla_target"),
        };
        text.in_language(language)
    }

    /// Whether it comes from a fact's time.
    #[must_use]
    pub fn is_time(self) -> bool {
        self <= Self::HourOfDay
    }

    /// Whether it cuts a period into consecutive intervals.
    pub(crate) fn is_step(self) -> bool {
        self <= Self::Month
    }

    /// Whether a fact can have several values, which are joined into one key.
    pub(crate) fn has_several_values(self) -> bool {
        matches!(self, Self::Tag | Self::Field)
    }

    /// A fact's dimensions other than time, in stored order. Increase `aggregates::FORMAT` when you change them.
    pub(crate) fn of(fact: Fact) -> &'static [Self] {
        use Dimension::*;
        match fact {
            Fact::Leg => {
                &[Queue, Agent, Team, Channel, Touchpoint, Direction, Priority, Outcome, Disposition, Tag]
            }
            Fact::Offer => &[Queue, Agent, Team, Channel, Touchpoint, DeclineReason],
            Fact::Presence => &[Agent, Presence, Team],
            Fact::Traffic => &[Queue, Agent, Team, Channel, Touchpoint, Direction, Author, Cause],
            Fact::Rating => &[Queue, Agent, Team, Channel, Touchpoint, Score],
            Fact::Survey | Fact::QualityScore => &[Queue, Agent, Team, Channel, Touchpoint],
            Fact::Adherence => &[Agent, Team],
            Fact::Backlog | Fact::Forecast => &[Queue, Channel],
            Fact::Journey => &[Queue, Channel, Touchpoint, Outcome, Flow],
            Fact::BotTalk => &[Queue, Channel, Touchpoint, Outcome, Flow, Bot],
            Fact::Solution => &[Queue, Agent, Team, Channel, Touchpoint, Priority, Company, Field, SlaPolicy],
            Fact::SlaResult => {
                &[Queue, Agent, Team, Channel, Touchpoint, Priority, Company, Field, SlaPolicy, SlaTarget]
            }
        }
    }

    /// Parses the ID of a time value into a weekday, an hour or Unix milliseconds.
    pub(crate) fn read_time(self, id: &str) -> Result<i64> {
        let number = match self {
            Self::Weekday => id.parse().ok().filter(|day| (1..=7).contains(day)),
            Self::HourOfDay => id.parse().ok().filter(|hour| (0..24).contains(hour)),
            _ => id.parse().ok().map(Timestamp::as_millisecond),
        };
        let dimension = self.word();
        number.ok_or_else(|| {
            Error::invalid(wording!(
                "report_time_key",
                "'{id}' is not a value of '{dimension}': give the ID of a row of that grouping",
                id,
                dimension
            ))
        })
    }
}
