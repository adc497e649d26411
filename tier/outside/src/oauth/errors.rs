//! The rejections of token servers: those of RFC 6749, section 5.2, and those that Google and Microsoft Entra add.

use crate::{Cause, ErrorRow, ErrorTable, Fault, Trace};
use hyper::StatusCode;
use serde::Deserialize;

const THROTTLED_PAUSE_MS: i64 = 300_000;

/// Nothing can be sent without a token, so each of these affects the account, as does an unknown code.
pub static ERRORS: ErrorTable = ErrorTable {
    provider: "OAuth token servers",
    rows: &[
        ErrorRow::new(
            &["invalid_client", "invalid_client_id", "AADSTS7000215", "AADSTS7000218"],
            Cause::Credentials,
            "The client's ID or secret is wrong.",
        ),
        ErrorRow::new(&["AADSTS7000222"], Cause::Credentials, "The client's secret has expired."),
        ErrorRow::new(
            &["deleted_client", "disabled_client", "AADSTS7000112"],
            Cause::Credentials,
            "The client has been deleted or disabled.",
        ),
        ErrorRow::new(
            &["invalid_grant", "AADSTS50173", "AADSTS70008", "AADSTS700082"],
            Cause::Credentials,
            "The sign-in has expired or was revoked.",
        ),
        ErrorRow::new(
            &["interaction_required", "AADSTS50076", "AADSTS50078", "AADSTS50079"],
            Cause::Credentials,
            "The user must sign in again, possibly with a second factor.",
        ),
        ErrorRow::new(
            &["AADSTS700016", "AADSTS90002", "AADSTS900023"],
            Cause::UnknownAccount,
            "The tenant does not exist, or has no app with this ID.",
        ),
        ErrorRow::new(
            &["AADSTS50194", "AADSTS50059"],
            Cause::UnknownAccount,
            "The sign-in and token URLs must contain the tenant's ID.",
        ),
        ErrorRow::new(
            &["consent_required", "AADSTS65001", "AADSTS90094"],
            Cause::NotAllowed,
            "An administrator has not approved the app's permissions.",
        ),
        ErrorRow::new(
            &["access_denied", "admin_policy_enforced", "org_internal", "AADSTS50105", "AADSTS53003"],
            Cause::NotAllowed,
            "A policy of the organisation blocks this app or user.",
        ),
        ErrorRow::new(
            &["invalid_scope", "AADSTS70011", "AADSTS1002012"],
            Cause::NotAllowed,
            "The scope is unknown, or the client may not ask for it.",
        ),
        ErrorRow::new(
            &["unauthorized_client", "unsupported_grant_type"],
            Cause::NotAllowed,
            "The client may not use this grant type.",
        ),
        ErrorRow::new(
            &["rate_limit_exceeded", "AADSTS50196", "AADSTS90055"],
            Cause::ProviderBusy,
            "Too many tokens were requested.",
        )
        .pause_ms(THROTTLED_PAUSE_MS),
        ErrorRow::new(
            &["temporarily_unavailable", "server_error", "AADSTS90033"],
            Cause::ProviderDown,
            "The token server has a temporary problem.",
        ),
    ],
};

#[derive(Default, Deserialize)]
#[serde(default)]
struct ErrorBody {
    error: String,
    error_description: String,
    /// Entra's id of the request.
    trace_id: String,
}

impl ErrorBody {
    /// Entra starts its description with a code that is more exact than the standard one.
    fn code(&self) -> &str {
        let first_word = self.error_description.split([':', ' ']).next();
        first_word.filter(|word| word.starts_with("AADSTS")).unwrap_or(&self.error)
    }
}

/// The error of a response that has no token.
pub(super) fn refusal(status: StatusCode, body: &[u8]) -> Fault {
    let refusal: ErrorBody = serde_json::from_slice(body).unwrap_or_default();
    let code = refusal.code();
    let detail = format!("OAuth: {status} {} {}", refusal.error, refusal.error_description);
    let row = ERRORS.find(code).or_else(|| ERRORS.find(&refusal.error));
    let fault = match (status.as_u16(), row) {
        (429, _) => Cause::ProviderBusy.with(detail),
        (408 | 500.., _) => Cause::ProviderDown.with(detail),
        (_, Some(row)) => row.fault(code, detail),
        (400 | 401 | 403, None) => Cause::Credentials.with(detail),
        (_, None) => Cause::BadAddress.with(detail),
    };
    fault.traced(Trace::of_status(status.as_u16()).with_code(code).with_request_id(&refusal.trace_id))
}

/// Whether the server may have overlooked the client's secret because of where it was sent.
pub(super) fn may_need_basic(Fault { trace, .. }: &Fault) -> bool {
    match trace.status {
        Some(401) => true,
        Some(400 | 403) => matches!(trace.code.as_str(), "" | "invalid_client" | "invalid_request"),
        _ => false,
    }
}
