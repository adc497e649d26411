//! What follows from the settings of a number or Page.

use crate::Cause;
use crate::form::{Control, Field};

const SECOND_US: i64 = 1_000_000;

pub(crate) const RATE_FIELD: Field =
    Field::new("per_second", "line.rate", Control::Number { min: 1, preset: None })
        .hint("line.rate_hint")
        .advanced();
pub(crate) const SILENCE_FIELD: Field =
    Field::new("silence_hours", "line.silence", Control::Number { min: 0, preset: None })
        .hint("line.silence_hint")
        .advanced();
pub(crate) const SERVER_FIELD: Field = Field::new("server", "line.server", Control::Server).advanced();
pub(crate) const VERSION_FIELD: Field = Field::new("version", "line.version", Control::Text).advanced();

/// A touchpoint at its provider.
#[derive(Debug, Clone, Default)]
pub struct Line {
    /// Its number and its ids at the provider. Each belongs to one account, and to one touchpoint of a channel.
    pub addresses: Vec<String>,
    /// The link by which a customer begins to write to it; optional.
    pub link: String,
    /// A reply window in place of its connector's.
    pub reply_window_ms: Option<i64>,
    /// The rate of all its messages.
    pub rate: Option<Rate>,
    /// The rate of its messages to one customer.
    pub customer_rate: Option<Rate>,
    /// The time without a webhook after which administrators are told.
    pub silence_ms: Option<i64>,
}

/// A provider's limit on messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rate {
    /// The time that a message takes up.
    pub every_us: i64,
    /// The messages that may leave at once after a rest.
    pub burst: i64,
}

impl Rate {
    /// Evenly spaced.
    #[must_use]
    pub fn per_second(messages: u16) -> Self {
        Self { every_us: SECOND_US / i64::from(messages.max(1)), burst: 1 }
    }
}

/// What a touchpoint cannot send to one customer.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Refusals {
    /// The reason against any message.
    pub messages: Option<Cause>,
    /// The reason against files.
    pub files: Option<Cause>,
}

/// The setting for [`Line::silence_ms`], in which 0 means never.
pub(crate) fn silence_ms(hours: u16) -> Option<i64> {
    (hours > 0).then(|| i64::from(hours) * 3_600_000)
}
