//! The settings with which an administrator replaces the default rate limits of a touchpoint or connection.

use crate::form;
use crate::form::{Control, Field, Values};
use serde::{Deserialize, Serialize};
use store::jobs::throttle::{Rate, Throttle};
use store::{Error, Result};

const PER_MINUTE_MAX: i64 = 1_000_000;
const CONNECTIONS_MAX: i64 = 1_000;
const NUMBER: Control = Control::Number { min: 1, preset: None };

/// The rate of a connection.
pub const ACTIONS_FIELD: Field = Field::new("per_minute", "rate_limit.actions", NUMBER).advanced();
/// The rate of a mailbox or e-mail connection.
pub const MAILS_FIELD: Field =
    Field::new("per_minute", "rate_limit.mails", NUMBER).hint("rate_limit.mails_hint").advanced();
/// The limit of concurrent connections.
pub const CONNECTIONS_FIELD: Field = Field::new("connections", "rate_limit.connections", NUMBER)
    .hint("rate_limit.connections_hint")
    .advanced();

/// An absent value means the provider's default.
#[derive(Default, Serialize, Deserialize)]
struct Settings {
    #[serde(skip_serializing_if = "Option::is_none")]
    per_minute: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    connections: Option<i64>,
}

/// Checks the limits among the typed values, and returns those that are stored beside a provider's own settings.
pub fn check(typed: &Values) -> Result<Values> {
    let settings: Settings = form::read(&form::filled(&[], typed))?;
    // SMS, WhatsApp and Messenger store this setting themselves. Earlier releases accepted 0 for it.
    let per_second = typed.get("per_second").and_then(serde_json::Value::as_i64).filter(|value| *value != 0);
    for (value, max) in [
        (per_second, u16::MAX.into()),
        (settings.per_minute, PER_MINUTE_MAX),
        (settings.connections, CONNECTIONS_MAX),
    ] {
        if let Some(value) = value.filter(|value| !(1..=max).contains(value)) {
            return Err(Error::invalid(wording!(
                "bad_rate_limit",
                "{value} cannot be the limit: enter a number from 1 to {max}, or leave it empty for the default",
                value,
                max
            )));
        }
    }
    Ok(form::write(&settings))
}

/// The limits in stored settings, or else the defaults.
#[must_use]
pub fn chosen(values: &Values, default: Throttle) -> Throttle {
    let Settings { per_minute, connections } = form::stored(values);
    Throttle {
        rate: per_minute.map_or(default.rate, Rate::per_minute),
        connections: connections.unwrap_or(default.connections),
    }
}
