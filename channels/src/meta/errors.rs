//! The meanings of Meta's error codes. Its HTTP statuses and texts say less.

use super::Lenient;
use crate::{Cause, Fault};
use serde_json::Value;

/// The first pause that Meta asks for after a limit.
const LIMIT_PAUSE_MS: i64 = 4_000;

/// The fault of an error in an answer or in a webhook.
pub(crate) fn fault_of(error: &Value) -> Fault {
    let code = error["code"].number();
    let cause = code.map_or(Cause::Rejected, |code| cause(code, error["error_subcode"].number()));
    let mut words = error["error_data"]["details"].text();
    if words.is_empty() {
        words = error.first_of(&["details", "message", "title"]);
    }
    if code == Some(131_026) {
        words += " (the number is not on WhatsApp, or its app is too old)";
    }
    let detail = code.map_or(words.clone(), |code| format!("{code}: {words}"));
    Fault { wait_ms: if cause == Cause::ProviderBusy { LIMIT_PAUSE_MS } else { 0 }, ..cause.with(detail) }
}

fn cause(code: i64, subcode: Option<i64>) -> Cause {
    match (code, subcode) {
        (131_047, _) | (_, Some(2_018_065 | 2_018_278 | 2_534_022)) => Cause::WindowClosed,
        (551 | 131_021 | 131_026 | 131_030 | 131_062, _) | (_, Some(1_545_041 | 2_018_001 | 2_018_108)) => {
            Cause::NoRecipient
        }
        (4 | 17 | 32 | 613 | 80_006 | 80_007 | 130_429 | 131_056, _) => Cause::ProviderBusy,
        (0 | 3 | 10 | 102 | 190 | 200..300 | 131_005, _) => Cause::Credentials,
        (1 | 2 | 1_200 | 131_000 | 131_016 | 131_057 | 133_004, _) => Cause::ProviderDown,
        (368 | 131_031 | 131_042 | 131_045 | 131_048 | 133_010, _) => Cause::Restricted,
        (130_497, _) => Cause::BlockedCountry,
        // No object has the id.
        (100, Some(33)) => Cause::BadAddress,
        _ => Cause::Rejected,
    }
}
