//! The display names of the fixed values of dimensions, such as channels and outcomes.

use super::Dimension;
use crate::{Key, Language};
use texts::{Text, text};

/// A stored value with its display name.
type Value = (&'static str, Text);

/// Lists stored values. The name of each is the text `DIMENSION.VALUE`.
macro_rules! values {
    ($dimension:literal: $($id:literal),* $(,)?) => {
        &[$(($id, text!($dimension, ".", $id))),*]
    };
}

const WEEKDAYS: &[Value] = values!["weekday": "1", "2", "3", "4", "5", "6", "7"];

const CHANNELS: &[Value] = values!["channel":
    "chat", "digital_connect", "voice", "sms", "email", "whatsapp", "messenger",
];

const DIRECTIONS: &[Value] = values!["direction": "inbound", "outbound", "external"];

/// The outcomes of legs, followed by those that only flow runs and bot sessions have.
const OUTCOMES: &[Value] = values!["outcome":
    "completed", "abandoned", "closed", "expired", "owner_lost", "moved", "refused", "unknown", "automatic",
    "transferred", "overflow", "desk_lost", "agent_gone", "busy", "no_answer", "wrong_number", "cancelled",
    "agent_unreached", "interrupted", "assigned", "fallback", "left", "solved", "handed_over", "failed",
    "pending", "on_hold",
];

const PRESENCES: &[Value] = values!["presence":
    "available", "draining", "unavailable:", "unavailable:break", "unavailable:lunch",
    "unavailable:meeting", "unavailable:away", "unavailable:idle", "unavailable:missed",
    "unavailable:wrap_up", "unavailable:new", "unavailable:signed out", "unavailable:logged out",
];

/// The desk's default reasons for rejecting an offer.
const DECLINE_REASONS: &[Value] = values!["decline_reason": "busy", "wrong-skill", "leaving"];

const AUTHORS: &[Value] = values!["author": "customer", "agent", "bot", "system"];

const SCORES: &[Value] = values!["score": "1", "2", "3", "4", "5"];

/// The reasons why a message to a provider can fail.
const CAUSES: &[Value] = values!["cause":
    "no_recipient", "opted_out", "window_closed", "rejected", "filtered", "blocked_country", "no_mms",
    "unregistered", "restricted", "too_large", "credentials", "encryption", "provider_down",
    "provider_busy", "no_answer", "private_address", "bad_address", "store",
];

const SLA_TARGETS: &[Value] = values!["sla_target": "first_reply", "next_reply", "resolution"];

impl Dimension {
    fn fixed_values(self) -> &'static [Value] {
        match self {
            Self::Weekday => WEEKDAYS,
            Self::Channel => CHANNELS,
            Self::Direction => DIRECTIONS,
            Self::Outcome => OUTCOMES,
            Self::Presence => PRESENCES,
            Self::DeclineReason => DECLINE_REASONS,
            Self::Author => AUTHORS,
            Self::Score => SCORES,
            Self::Cause => CAUSES,
            Self::SlaTarget => SLA_TARGETS,
            _ => &[],
        }
    }

    /// The dimension's fixed values, if it has any.
    #[must_use]
    pub fn values(self, language: Language) -> Vec<Key> {
        let key =
            |(id, text): &Value| Key { id: (*id).to_owned(), name: text.in_language(language).to_owned() };
        self.fixed_values().iter().map(key).collect()
    }

    /// The display name of a value. One that users define, such as a tag, is its own name.
    #[must_use]
    pub fn name_of(self, id: &str, language: Language) -> &str {
        match self.fixed_values().iter().find(|(word, _)| *word == id) {
            Some((_, text)) => text.in_language(language),
            None if id.is_empty() => self.name_of_none().in_language(language),
            None if self == Self::Presence => id.strip_prefix("unavailable:").unwrap_or(id),
            None => id,
        }
    }

    fn name_of_none(self) -> Text {
        match self {
            Self::Queue => text!("no_value.queue"),
            Self::Agent => text!("no_value.agent"),
            Self::Team => text!("no_value.team"),
            Self::Outcome => text!("no_value.outcome"),
            Self::Disposition => text!("no_value.disposition"),
            Self::Tag => text!("no_value.tag"),
            Self::DeclineReason => text!("no_value.decline_reason"),
            Self::Cause => text!("no_value.cause"),
            _ => text!("no_value.other"),
        }
    }
}
