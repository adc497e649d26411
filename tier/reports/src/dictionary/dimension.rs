//! Dimensions: what figures are grouped and filtered by.

use super::Words;
use crate::Language;
use jiff::Timestamp;
use messages::reporting::facts::Fact;
use messages::{Error, Result};
use strum::VariantArray;

words! {
    /// A property of facts. The id of a span of time is its beginning in RFC 3339, with the zone's offset.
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
    }
}

impl Dimension {
    /// All, those of time first.
    pub const ALL: &[Self] = Self::VARIANTS;

    /// Its name for people.
    #[must_use]
    pub fn title(self, language: Language) -> &'static str {
        let words = match self {
            Self::QuarterHour => Words("Quarter-hour", "Cuarto de hora"),
            Self::HalfHour => Words("Half-hour", "Media hora"),
            Self::Hour => Words("Hour", "Hora"),
            Self::Day => Words("Day", "Día"),
            Self::Week => Words("Week", "Semana"),
            Self::Month => Words("Month", "Mes"),
            Self::Weekday => Words("Weekday", "Día de la semana"),
            Self::HourOfDay => Words("Hour of the day", "Hora del día"),
            Self::Queue => Words("Queue", "Cola"),
            Self::Agent => Words("Agent", "Agente"),
            Self::Channel => Words("Channel", "Canal"),
            Self::Touchpoint => Words("Touchpoint", "Punto de contacto"),
            Self::Direction => Words("Direction", "Sentido"),
            Self::Priority => Words("Priority", "Prioridad"),
            Self::Outcome => Words("Outcome", "Desenlace"),
            Self::Disposition => Words("Disposition", "Tipificación"),
            Self::Tag => Words("Tag", "Etiqueta"),
            Self::DeclineReason => Words("Reason for declining", "Motivo del rechazo"),
            Self::Presence => Words("Presence", "Presencia"),
            Self::Author => Words("Author", "Autor"),
            Self::Score => Words("Score", "Puntuación"),
            Self::Flow => Words("Flow", "Flujo"),
            Self::Bot => Words("Bot", "Bot"),
            Self::Cause => Words("Cause", "Causa"),
        };
        words.in_language(language)
    }

    /// Whether it comes from a fact's time.
    #[must_use]
    pub fn is_time(self) -> bool {
        self <= Self::HourOfDay
    }

    /// Those of a fact, beside time, in their stored order. A change needs a new `sums::FORMAT`.
    pub(crate) fn of(fact: Fact) -> &'static [Self] {
        use Dimension::*;
        match fact {
            Fact::Leg => &[Queue, Agent, Channel, Touchpoint, Direction, Priority, Outcome, Disposition, Tag],
            Fact::Offer => &[Queue, Agent, Channel, Touchpoint, DeclineReason],
            Fact::Presence => &[Agent, Presence],
            Fact::Traffic => &[Queue, Agent, Channel, Touchpoint, Direction, Author, Cause],
            Fact::Rating => &[Queue, Agent, Channel, Touchpoint, Score],
            Fact::Survey => &[Queue, Agent, Channel, Touchpoint],
            Fact::Journey => &[Queue, Channel, Touchpoint, Outcome, Flow],
            Fact::BotTalk => &[Queue, Channel, Touchpoint, Outcome, Flow, Bot],
        }
    }

    /// The id of a key of time as a number: a weekday, an hour, or Unix milliseconds.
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
                "'{id}' is no value of '{dimension}': give the id that a row of that grouping has",
                id,
                dimension
            ))
        })
    }
}
