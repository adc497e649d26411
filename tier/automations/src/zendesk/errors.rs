//! Maps Zendesk's errors to causes.

use crate::http_client::Response;
use outside::{Cause, ErrorRow, ErrorTable, Fault};
use serde_json::Value;

/// Zendesk tells these two apart from other errors only by their text.
const NO_ACCOUNT: &str = "No help desk";
const TICKET_CLOSED: &str = "closed prevents ticket update";

/// The values of `error`, and the statuses of responses that have none.
pub static ERRORS: ErrorTable = ErrorTable {
    provider: "Zendesk",
    rows: &[
        ErrorRow::new(
            &["invalid_token", "401"],
            Cause::Credentials,
            "Zendesk rejects a token that it has just issued.",
        ),
        ErrorRow::new(
            &["Forbidden", "403"],
            Cause::NotAllowed,
            "The OAuth client's user lacks a permission.",
        ),
        ErrorRow::new(
            &["SupportProductInactive"],
            Cause::PaymentRequired,
            "The account has no active Support plan.",
        ),
        ErrorRow::new(
            &["InvalidEndpoint", NO_ACCOUNT],
            Cause::BadAddress,
            "There is no Zendesk account at this URL.",
        ),
        ErrorRow::new(
            &["APIRateLimitExceeded", "TooManyRequests", "429"],
            Cause::ProviderBusy,
            "A rate limit of the account is reached.",
        ),
        ErrorRow::new(
            &["UpdateConflict", "409"],
            Cause::RecordBusy,
            "The ticket was changed after we read it.",
        ),
        ErrorRow::new(
            &["IdempotentRequestError"],
            Cause::RecordBusy,
            "An earlier attempt created the ticket, and the next one finds it.",
        ),
        ErrorRow::new(
            &[TICKET_CLOSED],
            Cause::RecordBusy,
            "The ticket has just been closed, and the next attempt creates a follow-up.",
        ),
        ErrorRow::new(
            &["RecordInvalid", "InvalidValue", "ParameterMissing"],
            Cause::Declined,
            "A value is missing or not allowed. If only the status is rejected, the rest is saved.",
        ),
        ErrorRow::new(&["RecordNotFound"], Cause::Declined, "The ticket or user has been deleted."),
    ],
};

pub(super) fn refusal(response: &Response) -> Fault {
    let Ok(error) = response.json::<Value>() else { return response.default_fault() };
    let code = error["error"].as_str().or(error["error"]["title"].as_str()).unwrap_or_default();
    let words = words(&error);
    let detail = if code.is_empty() || code == words { words } else { format!("{code}: {words}") };
    let code = match code {
        _ if code.starts_with(NO_ACCOUNT) => NO_ACCOUNT,
        _ if detail.contains(TICKET_CLOSED) => TICKET_CLOSED,
        other => other,
    };
    response.refusal(&ERRORS, code, &detail)
}

/// Whether Zendesk has rejected one of the request's values, and so has saved nothing.
pub(super) fn is_invalid(fault: &Fault) -> bool {
    fault.cause == Cause::Declined && fault.trace.status == Some(422)
}

/// Extracts the most specific message from an error, which has one of several shapes.
fn words(error: &Value) -> String {
    let details = error["details"].as_object().into_iter().flat_map(|fields| fields.values());
    let problems = details.filter_map(Value::as_array).flatten();
    let descriptions: Vec<&str> = problems.filter_map(|problem| problem["description"].as_str()).collect();
    if !descriptions.is_empty() {
        return descriptions.join("; ");
    }
    let others =
        [&error["description"], &error["error_description"], &error["error"]["message"], &error["error"]];
    others.into_iter().find_map(Value::as_str).map_or_else(|| error.to_string(), str::to_owned)
}
