//! The addresses, rate limits and sending restrictions that follow from a touchpoint's settings.

use outside::form::{Control, Field, Values};
use outside::{Cause, rate_limits};
use store::jobs::throttle::{Rate, Throttle};

/// Enough for 70 messages per second while the provider responds within 900 ms.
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

/// A touchpoint's identity and limits at its provider.
#[derive(Debug, Clone, Default)]
pub struct Line {
    /// Its number and its ids at the provider. Each belongs to one account, and to one touchpoint of a channel.
    pub addresses: Vec<String>,
    /// A link with which a customer can start a conversation. May be empty.
    pub link: String,
    /// A longer reply window for agents. Automatic messages keep the connector's.
    pub reply_window_ms: Option<i64>,
    /// The limits on all its messages.
    pub throttle: Option<Throttle>,
    /// The rate of its messages to one customer.
    pub customer_rate: Option<Rate>,
    /// Administrators are alerted when no webhook has arrived for this long.
    pub silence_ms: Option<i64>,
}

/// What a touchpoint cannot send to one customer.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct SendRestrictions {
    /// Why no message can be sent.
    pub messages: Option<Cause>,
    /// Why no file can be sent.
    pub files: Option<Cause>,
}

/// Converts the setting for [`Line::silence_ms`], in which 0 means never.
pub(crate) fn silence_ms(hours: u16) -> Option<i64> {
    (hours > 0).then(|| i64::from(hours) * 3_600_000)
}

/// The limits of a number or Page with this rate.
pub(crate) fn throttle(values: &Values, per_second: u16) -> Throttle {
    rate_limits::chosen(values, Throttle { rate: Rate::per_second(per_second), connections: CONNECTIONS })
}
