//! What follows from the settings of a number or Page.

use outside::form::{Control, Field, Values};
use outside::{Cause, rate_limits};
use store::jobs::throttle::{Rate, Throttle};

/// Enough for 70 messages a second while the provider answers within 900 ms.
const CONNECTIONS: i64 = 64;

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
    /// A longer reply window for agents. Automatic messages keep the connector's.
    pub reply_window_ms: Option<i64>,
    /// The limits on all its messages.
    pub throttle: Option<Throttle>,
    /// The rate of its messages to one customer.
    pub customer_rate: Option<Rate>,
    /// The time without a webhook after which administrators are told.
    pub silence_ms: Option<i64>,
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

/// The limits of a number or Page with this rate.
pub(crate) fn throttle(values: &Values, per_second: u16) -> Throttle {
    rate_limits::chosen(values, Throttle { rate: Rate::per_second(per_second), connections: CONNECTIONS })
}
