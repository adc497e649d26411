//! Maps Meta's error codes to causes. They are more specific than its HTTP statuses and messages.

use super::Lenient;
use outside::{Cause, ErrorRow, ErrorTable, Fault, Trace};
use serde_json::Value;

/// The first pause that Meta asks for after a limit.
const LIMIT_PAUSE_MS: i64 = 4_000;
/// WhatsApp takes one message to the same customer in this time.
const RECIPIENT_PAUSE_MS: i64 = 6_000;
/// Leaves room for the subcode in an error's detail.
const WORDS_MAX: usize = 260;

/// The limit on reading templates and numbers. Sending has its own.
pub(super) const MANAGEMENT_LIMIT: &str = "80008";
const PERMISSION_CODES: &str = "200-299";
const NOT_REVIEWED: &str = "*/2018028";
const WRONG_PROOF: &str = "100 (appsecret_proof)";

/// The error codes of WhatsApp and Messenger, as `CODE` or `CODE/SUBCODE`. `*` stands for any code.
pub static ERRORS: ErrorTable = ErrorTable {
    provider: "Meta (WhatsApp and Messenger)",
    rows: &[
        ErrorRow::new(
            &["0", "102", "190"],
            Cause::Credentials,
            "The token is wrong, has expired or was revoked.",
        ),
        ErrorRow::new(
            &["101", WRONG_PROOF],
            Cause::Credentials,
            "The app's ID or secret is wrong, or the token is another app's.",
        ),
        ErrorRow::new(
            &["3", "10", PERMISSION_CODES, "131005"],
            Cause::NotAllowed,
            "The token lacks a permission.",
        ),
        ErrorRow::new(
            &[NOT_REVIEWED],
            Cause::AppNotReviewed,
            "The app has not passed App Review, or is not live.",
        ),
        ErrorRow::new(
            &["100/33", "803"],
            Cause::UnknownAccount,
            "No object has this ID, or the token has no access to it.",
        ),
        ErrorRow::new(
            &["131037", "131045", "133010"],
            Cause::UnverifiedSender,
            "The number is not registered, or its display name is not approved.",
        ),
        ErrorRow::new(
            &["368", "2022", "10/1893063", "131031"],
            Cause::Restricted,
            "The account or Page is blocked for a policy violation.",
        ),
        ErrorRow::new(&["131042"], Cause::Restricted, "The account has no working payment method."),
        ErrorRow::new(
            &["131048", "131064"],
            Cause::Restricted,
            "The number is limited because of spam reports or misclassified templates.",
        ),
        ErrorRow::new(
            &["4", "17", "32", "613", "80001", "80006", "80007"],
            Cause::ProviderBusy,
            "The app, account or Page has made too many requests.",
        )
        .pause_ms(LIMIT_PAUSE_MS),
        ErrorRow::new(&["130429"], Cause::ProviderBusy, "The number sends too many messages per second.")
            .pause_ms(LIMIT_PAUSE_MS),
        ErrorRow::new(
            &[MANAGEMENT_LIMIT],
            Cause::ProviderBusy,
            "Templates and numbers were read too often. Sending goes on.",
        ),
        ErrorRow::new(
            &["1", "2", "1200", "131000", "131016", "131057", "133004"],
            Cause::ProviderDown,
            "Meta has a temporary failure.",
        ),
        ErrorRow::new(
            &["131047", "*/2018065", "*/2018278", "*/2534022"],
            Cause::WindowClosed,
            "The reply window has closed.",
        ),
        ErrorRow::new(&["*/2018300"], Cause::ThreadTaken, "Another app controls this conversation."),
        ErrorRow::new(
            &["131056"],
            Cause::RecipientBusy,
            "This customer was sent too many messages in a short time.",
        )
        .pause_ms(RECIPIENT_PAUSE_MS),
        ErrorRow::new(
            &["131030"],
            Cause::UnverifiedRecipient,
            "A test number can send only to its list of recipients.",
        ),
        ErrorRow::new(
            &["131026"],
            Cause::NoRecipient,
            "The number is not on WhatsApp, or its app is too old.",
        ),
        ErrorRow::new(
            &["551", "131021", "131062", "*/1545041", "*/2018001", "*/2018108"],
            Cause::NoRecipient,
            "This person cannot receive the message.",
        ),
        ErrorRow::new(&["130497"], Cause::BlockedCountry, "The account may not send to this country."),
        ErrorRow::new(
            &["131049", "131050"],
            Cause::TemplateRefused,
            "This customer gets no marketing templates at present.",
        ),
        ErrorRow::new(
            &["132000", "132005", "132012", "132018"],
            Cause::TemplateRefused,
            "The values do not fit the template.",
        ),
        ErrorRow::new(
            &["132001", "132007", "132015", "132016", "132068"],
            Cause::TemplateRefused,
            "The template or its Flow is missing, paused or disabled.",
        ),
        ErrorRow::new(
            &["131051", "131052", "131053"],
            Cause::Rejected,
            "The type of the message or its file is not supported.",
        ),
    ],
};

/// The error of an error in a webhook.
pub(crate) fn fault_of(error: &Value) -> Fault {
    fault_or(error, Cause::Rejected)
}

/// The error of an error, with the cause for a code that the table lacks.
pub(super) fn fault_or(error: &Value, if_unknown: Cause) -> Fault {
    let mut words = error["error_data"]["details"].text();
    if words.is_empty() {
        words = error.first_of(&["details", "message", "title"]);
    }
    let trace = Trace::default().with_request_id(&error["fbtrace_id"].short_text());
    let Some(code) = error["code"].number::<i64>() else { return if_unknown.with(words).traced(trace) };
    let subcode = error["error_subcode"].number::<i64>().filter(|subcode| *subcode != 0);
    let row = find_row(code, subcode, &words);
    // For 131026, Meta says no more than "undeliverable".
    if let Some(row) = row.filter(|_| words.is_empty() || code == 131_026) {
        row.meaning.clone_into(&mut words);
    }
    let (full_code, detail) = match subcode {
        Some(subcode) => {
            (format!("{code}/{subcode}"), format!("{code}: {words:.WORDS_MAX$} (subcode {subcode})"))
        }
        None => (code.to_string(), format!("{code}: {words}")),
    };
    let fault = match row {
        Some(row) => row.fault(&full_code, detail),
        None => if_unknown.with(detail),
    };
    fault.traced(trace.with_code(&full_code))
}

fn find_row(code: i64, subcode: Option<i64>, words: &str) -> Option<&'static ErrorRow> {
    let by_subcode = subcode.and_then(|subcode| {
        ERRORS.find(&format!("{code}/{subcode}")).or_else(|| ERRORS.find(&format!("*/{subcode}")))
    });
    by_subcode.or_else(|| match code {
        100 if words.contains("appsecret_proof") => ERRORS.find(WRONG_PROOF),
        10 | 200 if words.contains("permission is reviewed") => ERRORS.find(NOT_REVIEWED),
        // With a subcode, these codes mostly concern one person or one thread.
        10 | 200..300 if subcode.is_some() => None,
        200..300 => ERRORS.find(PERMISSION_CODES),
        _ => ERRORS.find(&code.to_string()),
    })
}

/// Reclassifies the error of a set-up request, which has no message that could have caused it.
pub(crate) fn setup_fault(fault: Fault) -> Fault {
    let code = fault.trace.code.split('/').next().and_then(|code| code.parse::<i64>().ok());
    let cause = match (fault.cause, code) {
        // The id is that of another kind of object, which lacks the requested field.
        (Cause::Rejected, Some(100 | 2_500)) => Cause::UnknownAccount,
        (Cause::Rejected, Some(10 | 200..300)) => Cause::NotAllowed,
        (cause, _) => cause,
    };
    Fault { cause, ..fault }.repeatable()
}
