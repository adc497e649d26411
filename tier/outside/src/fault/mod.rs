//! The error of a request to an outside service, and the redaction of private data from it.

mod cause;
mod table;
mod trace;

pub use cause::{Cause, Retry, Scope};
pub use table::{ErrorRow, ErrorTable};
pub use trace::Trace;

use crate::form::Credentials;
use base64::prelude::{BASE64_STANDARD, Engine};
use store::jobs::JobError;

const DETAIL_MAX: usize = 300;
/// A word with this many digits may be a phone number.
const DIGITS_OF_NUMBER: usize = 7;
/// This many bytes of a secret are enough to recognise it in base64.
const RECOGNISED_BYTES: usize = 9;

impl Cause {
    /// An error with this cause.
    pub fn with(self, detail: impl std::fmt::Display) -> Fault {
        let detail = format!("{:.DETAIL_MAX$}", detail.to_string());
        Fault { cause: self, detail, wait_ms: 0, trace: Trace::default() }
    }
}

/// A failed request to or from an outside service.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Fault {
    pub cause: Cause,
    /// The service's status and message, or our own description.
    pub detail: String,
    /// The pause that the outside party has asked for.
    pub wait_ms: i64,
    /// The identifiers of the request, for diagnostics.
    pub trace: Trace,
}

impl Fault {
    /// Adds the identifiers of the request.
    #[must_use]
    pub fn traced(self, trace: Trace) -> Self {
        Self { trace, ..self }
    }

    /// Converts it to the form that a job stores.
    #[must_use]
    pub fn job_error(&self) -> JobError {
        JobError { cause: self.cause.word().to_owned(), detail: self.detail.clone() }
    }

    /// Reclassifies a lost response as an outage, for a request that is safe to repeat.
    #[must_use]
    pub fn repeatable(self) -> Self {
        if self.cause == Cause::NoAnswer { Self { cause: Cause::ProviderDown, ..self } } else { self }
    }

    /// Removes credentials, which providers often quote in their errors.
    #[must_use]
    pub fn redacted(mut self, credentials: &Credentials) -> Self {
        for secret in credentials.values() {
            self.detail = self.detail.replace(secret, "…");
            self.trace.forget(secret);
        }
        // The detail may have been cut within a secret.
        let mut prefixes: Vec<String> = credentials.values().map(|secret| format!("{secret:.12}")).collect();
        prefixes.extend(credentials.values().flat_map(|secret| base64_prefixes(secret)));
        self.without(|word| prefixes.iter().any(|prefix| word.contains(prefix)))
    }

    /// Removes e-mail addresses and phone numbers, for places that erasure does not reach.
    #[must_use]
    pub fn anonymous(&self) -> Self {
        let is_number = |word: &str| {
            word.chars().filter(char::is_ascii_digit).count() >= DIGITS_OF_NUMBER
                && word.matches('.').count() != 3
        };
        self.clone().without(|word| word.contains('@') || is_number(word))
    }

    /// Keeps only the codes of a service's response, because its text may quote a customer's name or message.
    #[must_use]
    pub fn codes_only(&self) -> Self {
        if self.cause.has_internal_detail() {
            return self.anonymous();
        }
        Self { detail: codes(&self.detail).join(" "), ..self.clone() }
    }

    fn without(mut self, is_private: impl Fn(&str) -> bool) -> Self {
        let words = self.detail.split_whitespace().map(|word| if is_private(word) { "…" } else { word });
        self.detail = words.collect::<Vec<_>>().join(" ");
        self
    }
}

/// How a secret starts within a base64 text, as in Basic authentication and SASL. There are three forms, depending on
/// the length of the user name before it.
fn base64_prefixes(secret: &str) -> impl Iterator<Item = String> {
    (0..3).filter_map(move |skipped| {
        let rest = secret.as_bytes().get(skipped..)?;
        let length = rest.len().min(RECOGNISED_BYTES) / 3 * 3;
        (length > 0).then(|| BASE64_STANDARD.encode(&rest[..length]))
    })
}

/// A leading HTTP status or provider's code, an SMTP reply code, and an enhanced mail status such as 5.1.1.
fn codes(detail: &str) -> Vec<&str> {
    let is_code = |word: &&str| {
        (1..DIGITS_OF_NUMBER).contains(&word.len()) && word.bytes().all(|byte| byte.is_ascii_digit())
    };
    let is_mail_status = |word: &&str| {
        let parts: Vec<&str> = word.split('.').collect();
        matches!(parts[..], ["4" | "5", subject, item] if subject.len() == 1 && item.len() <= 3)
            && parts.iter().all(is_code)
    };
    let leading = detail.split([' ', ':']).next().filter(is_code);
    let reply = detail.split_once(" error (").and_then(|(_, rest)| rest.split(')').next()).filter(is_code);
    let mail_status = detail.split(' ').find(is_mail_status);
    [leading.or(reply), mail_status].into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn credentials_and_addresses_are_redacted() {
        let token = "abcdefghijklmnopqrstuvwxyz";
        let credentials = [("token".into(), token.into()), ("password".into(), "two words".into())].into();
        let cut = format!("{} {token}", "x".repeat(280));
        for (detail, expected) in [
            ("400: code 131047", "400: code 131047"),
            ("no number +34600111222 or <ana@example.com>", "no number … or …"),
            (&format!("bad token={token}; two words"), "bad token=…; …"),
            (&cut, &format!("{} …", "x".repeat(280))),
        ] {
            assert_eq!(Cause::Rejected.with(detail).redacted(&credentials).anonymous().detail, expected);
        }
    }
}
