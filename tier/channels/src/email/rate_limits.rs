//! The default rate limits of sending servers. `docs/reference/provider-limits.md` has the limits that they stay below.

use outside::form::{self, Values};
use outside::rate_limits;
use serde::Deserialize;
use store::jobs::throttle::{Rate, Throttle};

#[derive(Default, Deserialize)]
#[serde(default)]
struct SendingServer {
    provider: String,
    smtp_host: String,
}

/// The limits of a mailbox or e-mail connection. A known server counts before the provider, since it may be a relay.
#[must_use]
pub fn throttle(values: &Values) -> Throttle {
    const MICROSOFT: (i64, i64) = (24, 2);
    const GMAIL: (i64, i64) = (20, 2);
    let SendingServer { provider, smtp_host } = form::stored(values);
    let (per_minute, connections) = match (smtp_host.as_str(), provider.as_str()) {
        ("smtp.office365.com" | "smtp-mail.outlook.com", _) => MICROSOFT,
        ("smtp.gmail.com", _) => GMAIL,
        ("smtp-relay.gmail.com", _) => (120, 4),
        // SES starts an account at one e-mail a second.
        (host, _) if host.ends_with(".amazonaws.com") => (50, 2),
        (_, "microsoft") => MICROSOFT,
        (_, "google") => GMAIL,
        _ => (1_200, 8),
    };
    rate_limits::chosen(values, Throttle { rate: Rate::per_minute(per_minute), connections })
}
