//! Maps HTTP statuses to causes. The other services use this for responses without an error code.

use hyper::StatusCode;
use outside::{Cause, ErrorRow, ErrorTable};

/// Any other status fails its action alone.
pub static ERRORS: ErrorTable = ErrorTable {
    provider: "HTTP connections",
    rows: &[
        ErrorRow::new(
            &["3xx"],
            Cause::BadAddress,
            "The URL redirects. A 302 or 303 fails only this webhook, which may have been handled.",
        ),
        ErrorRow::new(&["401"], Cause::Credentials, "The server rejects the credentials."),
        ErrorRow::new(&["403"], Cause::NotAllowed, "The credentials lack a permission."),
        ErrorRow::new(&["408", "5xx"], Cause::ProviderDown, "The server has a temporary problem."),
        ErrorRow::new(&["429"], Cause::ProviderBusy, "The server's rate limit is reached."),
    ],
};

pub(crate) fn cause_of(status: StatusCode) -> Cause {
    let class = format!("{}xx", status.as_u16() / 100);
    let row = ERRORS.find(status.as_str()).or_else(|| ERRORS.find(&class));
    row.map_or(Cause::Declined, |row| row.cause)
}
