//! Maps IMAP errors to causes: the codes of RFC 5530, and the phrases of Gmail and Microsoft 365.

use crate::email::error_lookup::{self, MINUTE_MS};
use crate::email::server::Server;
use async_imap::error::Error;
use outside::{Cause, ErrorRow, ErrorTable, Fault, Trace};
use std::io::ErrorKind;

const BACKOFF_MAX_MS: i64 = 60 * MINUTE_MS;

/// The first row that matches counts, so the general codes come last.
pub static ERRORS: ErrorTable = ErrorTable {
    provider: "Reading mail (IMAP)",
    rows: &[
        ErrorRow::new(
            &["Request is throttled"],
            Cause::ProviderBusy,
            "Microsoft 365 throttles the mailbox. Its suggested backoff time replaces the pause.",
        )
        .pause_ms(5 * MINUTE_MS),
        ErrorRow::new(
            &["bandwidth limits", "[THROTTLED]"],
            Cause::ProviderBusy,
            "Gmail throttles the mailbox.",
        )
        .pause_ms(5 * MINUTE_MS),
        ErrorRow::new(
            &["Too many simultaneous connections"],
            Cause::ProviderBusy,
            "Too many programs are connected to the Gmail mailbox.",
        )
        .pause_ms(MINUTE_MS),
        ErrorRow::new(
            &[
                "IMAP access is disabled",
                "not enabled for IMAP",
                "Application-specific password required",
                "BasicAuthBlocked",
                "Basic authentication is",
            ],
            Cause::ProtocolDisabled,
            "IMAP is turned off, or the account's ordinary password is not allowed.",
        ),
        ErrorRow::new(
            &["authenticated but not connected", "[AUTHORIZATIONFAILED]", "[NOPERM]"],
            Cause::NotAllowed,
            "The sign-in is valid, but gives no access to this mailbox.",
        ),
        ErrorRow::new(&["[PRIVACYREQUIRED]"], Cause::Encryption, "The server requires TLS."),
        ErrorRow::new(&["[OVERQUOTA]"], Cause::MailboxFull, "The mailbox is full."),
        ErrorRow::new(
            &["[UNAVAILABLE]", "[INUSE]", "[LIMIT]", "[SERVERBUG]", "Server Unavailable"],
            Cause::ProviderDown,
            "The server has a temporary problem.",
        ),
        ErrorRow::new(
            &["[AUTHENTICATIONFAILED]", "[EXPIRED]", "AUTHENTICATE failed", "LOGIN failed"],
            Cause::Credentials,
            "The sign-in was rejected.",
        ),
    ],
};

/// The error of a rejection with this text. One that is not in the table has the `usual` cause.
pub(in crate::email) fn of_text(server: &Server, usual: Cause, step: &str, text: &str) -> Fault {
    let Some((row, code)) = error_lookup::find(&ERRORS, &[], text) else {
        return server.fault(usual, step, text);
    };
    Fault {
        wait_ms: backoff_ms(text).unwrap_or(row.pause_ms),
        trace: Trace::default().with_code(&error_lookup::as_code(code)),
        ..server.fault(row.cause, step, text)
    }
}

/// Like [`of_text`], for an error of the library, which may also be a broken connection.
pub(in crate::email) fn of_error(server: &Server, usual: Cause, step: &str, error: &Error) -> Fault {
    match error {
        // The library quotes the text within its own structure.
        Error::No(text) | Error::Bad(text) => {
            of_text(server, usual, step, text.split('"').nth(1).unwrap_or(text))
        }
        // This is how it reports a rejected IDLE.
        Error::Io(error) if error.kind() == ErrorKind::ConnectionRefused => {
            of_text(server, Cause::ProviderDown, step, &error.to_string())
        }
        _ => server.fault(Cause::ProviderDown, step, error),
    }
}

fn backoff_ms(text: &str) -> Option<i64> {
    let (_, rest) = text.split_once("Suggested Backoff Time:")?;
    let ms: i64 = rest.split_whitespace().next()?.parse().ok()?;
    Some(ms.clamp(1, BACKOFF_MAX_MS))
}
