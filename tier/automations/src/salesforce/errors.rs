//! Maps Salesforce's errors to causes.

use super::settings::Settings;
use crate::http_client::Response;
use outside::{Cause, ErrorRow, ErrorTable, Fault};
use serde::Deserialize;

/// The quota covers a rolling 24 hours, so it recovers gradually.
const QUOTA_PAUSE_MS: i64 = 60_000;

/// The values of `errorCode`.
pub static ERRORS: ErrorTable = ErrorTable {
    provider: "Salesforce",
    rows: &[
        ErrorRow::new(
            &["INVALID_SESSION_ID", "INVALID_AUTH_HEADER", "INVALID_OPERATION_WITH_EXPIRED_PASSWORD"],
            Cause::Credentials,
            "The token lacks the scope api, or its user can no longer sign in.",
        ),
        ErrorRow::new(
            &["API_DISABLED_FOR_ORG", "API_CURRENTLY_DISABLED"],
            Cause::NotAllowed,
            "The edition or the user has no API access.",
        ),
        ErrorRow::new(&["INVALID_TYPE"], Cause::NotAllowed, "The user may not see cases or contacts."),
        ErrorRow::new(&["ORG_LOCKED"], Cause::NotAllowed, "Salesforce has locked the org."),
        ErrorRow::new(
            &["NOT_FOUND", "UNSUPPORTED_API_VERSION"],
            Cause::BadAddress,
            "The URL or the API version is wrong, unless the response names the External ID field.",
        ),
        ErrorRow::new(&["REQUEST_LIMIT_EXCEEDED"], Cause::QuotaUsed, "The org's API requests are used up.")
            .pause_ms(QUOTA_PAUSE_MS),
        ErrorRow::new(&["STORAGE_LIMIT_EXCEEDED"], Cause::PaymentRequired, "The org's data storage is full."),
        ErrorRow::new(
            &["SERVER_UNAVAILABLE", "INSERT_UPDATE_DELETE_NOT_ALLOWED_DURING_MAINTENANCE"],
            Cause::ProviderDown,
            "The org is unavailable or in maintenance.",
        ),
        ErrorRow::new(&["UNABLE_TO_LOCK_ROW"], Cause::RecordBusy, "Another user is changing the case."),
        ErrorRow::new(&["300"], Cause::SeveralCases, "Several cases have the conversation's ID."),
        ErrorRow::new(
            &["INVALID_FIELD", "INVALID_FIELD_FOR_INSERT_UPDATE"],
            Cause::UnknownField,
            "A field does not exist, or the user may not edit it.",
        ),
        ErrorRow::new(
            &["INSUFFICIENT_ACCESS_OR_READONLY", "INSUFFICIENT_ACCESS_ON_CROSS_REFERENCE_ENTITY"],
            Cause::Declined,
            "The user may not edit this case, or use a record that it refers to.",
        ),
        ErrorRow::new(
            &[
                "REQUIRED_FIELD_MISSING",
                "STRING_TOO_LONG",
                "DUPLICATE_VALUE",
                "FIELD_CUSTOM_VALIDATION_EXCEPTION",
                "INVALID_OR_NULL_FOR_RESTRICTED_PICKLIST",
            ],
            Cause::Declined,
            "A value breaks one of the org's rules.",
        ),
    ],
};

#[derive(Deserialize)]
struct ErrorBody {
    #[serde(rename = "errorCode")]
    code: String,
    #[serde(default)]
    message: String,
}

/// Refines a token error by its description, because Salesforce uses one code for several reasons.
pub(super) fn explained(fault: Fault) -> Fault {
    let says = |words: &str| fault.detail.contains(words);
    let cause = match fault.cause {
        Cause::Credentials if says("not supported on this domain") => Cause::NotMyDomain,
        Cause::Credentials | Cause::NotAllowed
            if says("client credentials user") || says("unsupported_grant_type") =>
        {
            Cause::NoRunAsUser
        }
        other => other,
    };
    Fault { cause, ..fault }
}

pub(super) fn refusal(response: &Response, settings: &Settings) -> Fault {
    if response.status == 300 {
        return response.refusal(&ERRORS, "", &format!("{} {}", settings.external_id_field, response.text()));
    }
    let refusals: Vec<ErrorBody> = response.json().unwrap_or_default();
    let Some(ErrorBody { code, message }) = refusals.first() else { return response.default_fault() };
    // A query's error starts by quoting the query.
    let reason = message.rfind("No such column").map_or(message.as_str(), |at| &message[at..]);
    let is_of_external_id = reason.to_lowercase().contains(&settings.external_id_field.to_lowercase());
    let fault = response.refusal(&ERRORS, code, &format!("{code}: {reason}"));
    let cause = match code.as_str() {
        // Two upserts ran concurrently. A retry will update the case.
        "DUPLICATE_VALUE" if is_of_external_id => Cause::RecordBusy,
        "NOT_FOUND" | "INVALID_FIELD" if is_of_external_id => Cause::NoExternalId,
        _ => fault.cause,
    };
    Fault { cause, ..fault }
}
