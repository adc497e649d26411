//! Twilio's error codes, which come in the API's responses and in status callbacks.

use hyper::StatusCode;
use outside::{Cause, ErrorRow, ErrorTable, Fault, Trace, http};
use serde::Deserialize;

const CONCURRENCY_PAUSE_MS: i64 = 1_000;
const BACKLOG_PAUSE_MS: i64 = 60_000;

/// Twilio's error codes.
pub static ERRORS: ErrorTable = ErrorTable {
    provider: "Twilio",
    rows: &[
        ErrorRow::new(&["20003"], Cause::Credentials, "The account SID or the auth token is wrong."),
        ErrorRow::new(&["20008"], Cause::Credentials, "These are test credentials, not the live ones."),
        ErrorRow::new(&["20403"], Cause::NotAllowed, "The account may not use this API."),
        ErrorRow::new(
            &["20404", "21701"],
            Cause::UnknownAccount,
            "The account or the Messaging Service does not exist.",
        ),
        ErrorRow::new(
            &["20005", "30002", "30037"],
            Cause::Restricted,
            "The account is suspended, or may not send.",
        ),
        ErrorRow::new(
            &["21212", "21660"],
            Cause::UnverifiedSender,
            "Our number is invalid, or belongs to another account.",
        ),
        ErrorRow::new(&["21609"], Cause::BadAddress, "Our URL for status callbacks is not a public one."),
        ErrorRow::new(&["30032"], Cause::Unregistered, "The toll-free number is not verified."),
        ErrorRow::new(&["30034"], Cause::Unregistered, "The number is not registered for A2P 10DLC."),
        ErrorRow::new(&["20429"], Cause::ProviderBusy, "The account has too many requests at once.")
            .pause_ms(CONCURRENCY_PAUSE_MS),
        ErrorRow::new(&["21611", "30001"], Cause::ProviderBusy, "The number's queue at Twilio is full.")
            .pause_ms(BACKLOG_PAUSE_MS),
        ErrorRow::new(&["63038"], Cause::QuotaUsed, "The account has reached its daily limit of messages.")
            .pause_ms(BACKLOG_PAUSE_MS),
        ErrorRow::new(&["20503"], Cause::ProviderDown, "Twilio is temporarily unavailable."),
        ErrorRow::new(&["20500"], Cause::NoAnswer, "Twilio failed, perhaps after it had taken the message."),
        ErrorRow::new(&["21610"], Cause::OptedOut, "The recipient has opted out."),
        ErrorRow::new(
            &["21608"],
            Cause::UnverifiedRecipient,
            "A trial account can send only to verified numbers.",
        ),
        ErrorRow::new(
            &["21211", "21612", "21614", "30005"],
            Cause::NoRecipient,
            "The number is unknown, or is not a mobile number.",
        ),
        ErrorRow::new(
            &["30003", "30004"],
            Cause::NoRecipient,
            "The phone is off, is out of reach, or blocks messages.",
        ),
        ErrorRow::new(
            &["30006"],
            Cause::NoRecipient,
            "The number is a landline, or its carrier cannot be reached.",
        ),
        ErrorRow::new(
            &["21408"],
            Cause::BlockedCountry,
            "The account's geographic permissions exclude this country.",
        ),
        // These two rows depend on the recipient's country or carrier, so other customers can still be reached.
        ErrorRow::new(
            &["21606", "21659"],
            Cause::Rejected,
            "Our number cannot send to this destination, or is not in the account.",
        ),
        ErrorRow::new(
            &["30022", "30023", "30027"],
            Cause::Rejected,
            "The recipient's carrier takes no more of our A2P 10DLC messages at the moment.",
        ),
        ErrorRow::new(&["30007"], Cause::Filtered, "The carrier has filtered the message."),
        ErrorRow::new(
            &["21617", "30019"],
            Cause::Rejected,
            "The message is too large for Twilio or the carrier.",
        ),
        ErrorRow::new(
            &["11200", "12300", "21620"],
            Cause::Rejected,
            "Twilio cannot download the file, or does not take its type.",
        ),
        ErrorRow::new(
            &["30008"],
            Cause::Rejected,
            "The carrier did not deliver the message, and gave no reason.",
        ),
    ],
};

/// The error of a code. A status callback has no `words`.
pub(super) fn fault_of(code: i64, words: &str, if_unknown: Cause) -> Fault {
    let code = code.to_string();
    let detail = |otherwise: &str| format!("{code}: {}", if words.is_empty() { otherwise } else { words });
    match ERRORS.find(&code) {
        Some(row) => row.fault(&code, detail(row.meaning)),
        None => {
            let reference = format!("see https://www.twilio.com/docs/api/errors/{code}");
            if_unknown.with(detail(&reference)).traced(Trace::default().with_code(&code))
        }
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct ErrorBody {
    code: Option<i64>,
    message: Option<String>,
}

/// Converts an error response of the API into an error.
pub(super) fn check_response(status: StatusCode, body: &[u8]) -> Result<(), Fault> {
    let ErrorBody { code, message } = serde_json::from_slice(body).unwrap_or_default();
    match code {
        Some(code) => Err(fault_of(code, &message.unwrap_or_default(), http::cause_of_unknown_code(status))),
        None if status.is_success() => Ok(()),
        None => Err(http::cause_of(status).with(status)),
    }
}
