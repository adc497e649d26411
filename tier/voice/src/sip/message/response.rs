//! What a final response says about a call.

use std::time::Duration;

use rsipstack::sip::{Headers, Response};

use super::address;
use super::parser::{value, values};
use crate::Attempt;

const DESCRIPTION_CHARS_MAX: usize = 300;

/// The parts of an attempt that its response holds.
pub fn read(response: &Response) -> Attempt {
    let headers = &response.headers;
    let retry_after_s = leading_number(value(headers, "Retry-After")).unwrap_or(0);
    Attempt {
        status: Some(response.status_code.code()),
        description: description(response),
        twilio_code: leading_number(value(headers, "X-Twilio-Error")),
        q850_cause: q850_cause(headers),
        retry_after: Duration::from_secs(retry_after_s.into()),
        ..Attempt::default()
    }
}

fn description(response: &Response) -> String {
    let phrase = response.wire_reason.as_deref().unwrap_or(response.status_code.text());
    let mut parts = vec![format!("{} {phrase}", response.status_code.code())];
    let explanations = response.headers.iter().filter(|header| explains_status(header.name()));
    parts.extend(explanations.map(|header| format!("{}: {}", header.name(), header.value())));
    parts.join("; ").chars().take(DESCRIPTION_CHARS_MAX).collect()
}

/// Carriers have their own headers, such as `X-Twilio-Error` and `X-Asterisk-HangupCause`.
pub fn explains_status(header: &str) -> bool {
    let name = header.to_ascii_lowercase();
    let is_carriers =
        name.starts_with("x-") && ["error", "reason", "cause"].iter().any(|word| name.contains(word));
    is_carriers || ["warning", "reason", "require", "retry-after"].contains(&name.as_str())
}

fn q850_cause(headers: &Headers) -> Option<u8> {
    let mut reasons = values(headers, "Reason").flat_map(address::list).map(address::Address::parse);
    let reason = reasons.find(|reason| reason.uri.eq_ignore_ascii_case("Q.850"))?;
    reason.parameter("cause")?.parse().ok()
}

/// A comment or parameters may follow it, as in `Retry-After: 120 (busy);duration=60`.
fn leading_number(text: &str) -> Option<u32> {
    text.trim_start().split(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok()
}
