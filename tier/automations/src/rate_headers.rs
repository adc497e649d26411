//! Reads how long to wait from a response's `Retry-After` or rate-limit headers.

use hyper::{HeaderMap, StatusCode};
use outside::http::retry_after_ms;

const RESET_HEADERS: [&str; 3] = ["ratelimit-reset", "x-ratelimit-reset", "x-rate-limit-reset"];
/// A larger number is a Unix time, and not a number of seconds to wait.
const UNIX_TIME_MIN_S: i64 = 1_000_000_000;
const UNIX_TIME_MIN_MS: i64 = UNIX_TIME_MIN_S * 1_000;

/// 0 if the response asks for none.
pub(crate) fn pause_ms(status: StatusCode, headers: &HeaderMap, now: i64) -> i64 {
    let retry_after_ms = retry_after_ms(headers, now).max(0);
    // The other headers come with every response, and only a 429 means that their limit is reached.
    if retry_after_ms > 0 || status != StatusCode::TOO_MANY_REQUESTS {
        return retry_after_ms;
    }
    let pauses =
        headers.iter().filter_map(|(name, value)| of_header(name.as_str(), value.to_str().ok()?, now));
    pauses.fold(0, i64::max)
}

fn of_header(name: &str, value: &str, now: i64) -> Option<i64> {
    if RESET_HEADERS.contains(&name) {
        until_reset_ms(value, now)
    } else if name == "ratelimit" || name.starts_with("zendesk-ratelimit-") {
        value.split(',').filter_map(|limit| until_reset_ms(reset_if_used_up(limit)?, now)).max()
    } else {
        None
    }
}

/// Reads Zendesk's `total=100; remaining=0; resets=41`, and the IETF's `"default";r=0;t=41`.
fn reset_if_used_up(limit: &str) -> Option<&str> {
    let parameter = |names: [&str; 2]| {
        let mut pairs = limit.split(';').filter_map(|pair| pair.trim().split_once('='));
        pairs.find(|(name, _)| names.contains(name)).map(|(_, value)| value)
    };
    parameter(["resets", "t"]).filter(|_| parameter(["remaining", "r"]) == Some("0"))
}

fn until_reset_ms(reset: &str, now: i64) -> Option<i64> {
    let number: i64 = reset.trim().split('.').next()?.parse().ok()?;
    match number {
        ..0 => None,
        0..UNIX_TIME_MIN_S => Some(number * 1_000),
        UNIX_TIME_MIN_S..UNIX_TIME_MIN_MS => Some(number * 1_000 - now),
        UNIX_TIME_MIN_MS.. => Some(number - now),
    }
}
