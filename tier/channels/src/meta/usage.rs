//! The headers in which Meta says how long a rate limit lasts. It uses them instead of `Retry-After`.

use super::{Lenient, errors};
use hyper::HeaderMap;
use outside::{Cause, Fault};
use serde_json::Value;

const MINUTE_MS: i64 = 60_000;
/// These give percentages of a rolling limit, and no time.
const PERCENTAGE_HEADERS: [&str; 2] = ["x-app-usage", "x-page-usage"];
const USE_CASE_HEADER: &str = "x-business-use-case-usage";

/// Gives a rate limit's error the pause that the headers ask for.
pub(super) fn with_pause(fault: Fault, headers: &HeaderMap) -> Fault {
    if fault.cause != Cause::ProviderBusy {
        return fault;
    }
    let is_used_up = PERCENTAGE_HEADERS
        .iter()
        .flat_map(|name| values(headers, name))
        .any(|percent| percent.as_f64().is_some_and(|percent| percent >= 100.0));
    let is_management = fault.trace.code.starts_with(errors::MANAGEMENT_LIMIT);
    let minutes = values(headers, USE_CASE_HEADER)
        .iter()
        .flat_map(Lenient::list)
        .filter(|usage| is_management || usage["type"] != "whatsapp_business_management")
        .filter_map(|usage| usage["estimated_time_to_regain_access"].number::<i64>())
        .fold(i64::from(is_used_up), i64::max);
    Fault { wait_ms: fault.wait_ms.max(minutes.saturating_mul(MINUTE_MS)), ..fault }
}

/// The values of a header that holds a JSON object.
fn values(headers: &HeaderMap, name: &str) -> Vec<Value> {
    match headers.get(name).map(|value| serde_json::from_slice(value.as_bytes())) {
        Some(Ok(Value::Object(fields))) => fields.into_values().collect(),
        _ => Vec::new(),
    }
}
