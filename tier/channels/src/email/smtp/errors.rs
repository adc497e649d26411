//! Maps SMTP errors to causes.
//!
//! Sources: RFC 5321 and 3463; Google, "Gmail SMTP errors and codes"; Microsoft, "Message storage and concurrent
//! connection throttling" and "Continuous error throttling for SMTP AUTH"; Amazon, "Amazon SES SMTP issues".

use crate::email::compose::ComposedEmail;
use crate::email::error_lookup::{self, MINUTE_MS};
use outside::{Cause, ErrorRow, ErrorTable, Fault, Retry, Trace};

const SES_UNVERIFIED: &str = "Email address is not verified";
const MAILBOX_FULL: &str = "554 5.2.2 mailbox full";
const RELAY_DENIED: &str = "Relay access denied";

/// The first row that matches counts, so the general codes come last.
pub static ERRORS: ErrorTable = ErrorTable {
    provider: "Sending mail (SMTP)",
    rows: &[
        ErrorRow::new(
            &["5.4.5", "Daily SMTP relay", "SubmissionQuotaExceeded", "5.1.90", "Daily message quota exceeded"],
            Cause::QuotaUsed,
            "The daily sending limit of Google, Microsoft 365 or SES is reached.",
        )
        .pause_ms(5 * MINUTE_MS),
        ErrorRow::new(
            &[MAILBOX_FULL, "5.2.251"],
            Cause::MailboxFull,
            "Microsoft 365 sends nothing from a full mailbox.",
        )
        .pause_ms(5 * MINUTE_MS),
        ErrorRow::new(
            &["SendAsDenied", "5.2.252", "5.7.60"],
            Cause::UnverifiedSender,
            "The user lacks Microsoft's Send As permission. If that concerns an alias, only the message fails.",
        )
        .pause_ms(MINUTE_MS),
        ErrorRow::new(
            &[SES_UNVERIFIED],
            Cause::UnverifiedSender,
            "SES has not verified the sender. If it names only recipients, the account is in the sandbox and \
             the message fails.",
        )
        .pause_ms(MINUTE_MS),
        ErrorRow::new(
            &["Sender address rejected", "Sender verify failed", "Mail relay denied", "Mail sending denied"],
            Cause::UnverifiedSender,
            "The server or Google's relay does not accept the sender's address.",
        ),
        ErrorRow::new(
            &["ses:SendRawEmail", "Invalid credentials for relay", "Client host rejected"],
            Cause::NotAllowed,
            "The relay does not allow this user or IP address to send.",
        ),
        ErrorRow::new(
            &[RELAY_DENIED],
            Cause::NotAllowed,
            "The relay does not know our IP address. After a sign-in, this concerns only the recipient.",
        ),
        ErrorRow::new(
            &["bad outbound sender", "Sending paused", "Sending suspended"],
            Cause::Restricted,
            "Microsoft 365 or SES has blocked the account from sending.",
        )
        .pause_ms(5 * MINUTE_MS),
        ErrorRow::new(
            &["5.2.253", "InvalidLicenseException"],
            Cause::PaymentRequired,
            "The Microsoft 365 user has no valid licence.",
        )
        .pause_ms(5 * MINUTE_MS),
        ErrorRow::new(
            &["5.2.254", "5.2.255", "Peak SMTP relay limit", "Too many login attempts", "Too many sign-in attempts"],
            Cause::ProviderBusy,
            "Google or Microsoft 365 throttles the account for some time.",
        )
        .pause_ms(5 * MINUTE_MS),
        ErrorRow::new(
            &["432 4.3.2 Concurrent", "thread limit exceeded", "Too many concurrent", "Maximum sending rate exceeded"],
            Cause::ProviderBusy,
            "There are too many connections, or too many e-mails per second.",
        )
        .pause_ms(2_000),
        ErrorRow::new(
            &["submission rate for this client"],
            Cause::ProviderBusy,
            "Exchange's limit of e-mails per minute is reached.",
        )
        .pause_ms(MINUTE_MS),
        ErrorRow::new(
            &[
                "SmtpClientAuthentication is disabled",
                "Basic authentication is",
                "security defaults policy",
                "Application-specific password required",
            ],
            Cause::ProtocolDisabled,
            "Authenticated SMTP is turned off, or the account's ordinary password is not allowed.",
        ),
        ErrorRow::new(&["Must issue a STARTTLS", "STARTTLS is required", "538"], Cause::Encryption, "The server requires TLS."),
        ErrorRow::new(&["530", "534", "535"], Cause::Credentials, "The sign-in is missing or was rejected."),
        ErrorRow::new(
            &["potential security issue", "illegal attachment"],
            Cause::Rejected,
            "Google blocks this attachment or link.",
        ),
        ErrorRow::new(&["5.1.1", "5.1.2", "5.1.3", "5.1.10", "5.2.1", "5.2.2"], Cause::NoRecipient, "A recipient's mailbox does not exist, or is disabled or full."),
        ErrorRow::new(&["5.2.3", "5.3.4", "552"], Cause::TooLarge, "The e-mail is too large."),
        ErrorRow::new(&["421", "4.3.1", "4.3.2", "4.3.5"], Cause::ProviderDown, "The server accepts no e-mail at the moment."),
        ErrorRow::new(
            &["4.2.1", "4.2.2"],
            Cause::RecipientDeferred,
            "A recipient cannot accept e-mail yet. Any other 4xx reply to a recipient counts the same.",
        ),
    ],
};

/// The part of a session that a reply belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::email) enum Step {
    Connecting,
    StartTls,
    SigningIn,
    Sender,
    /// The sender together with the options that this e-mail's non-ASCII addresses need.
    International,
    Recipient,
    Content,
}

impl Step {
    pub(in crate::email) fn name(self) -> &'static str {
        match self {
            Self::Connecting => "connecting",
            Self::StartTls => "STARTTLS",
            Self::SigningIn => "signing in",
            Self::Sender | Self::International => "sending as this address",
            Self::Recipient => "naming a recipient",
            Self::Content => "sending",
        }
    }

    /// The cause of a rejection that is not in the table.
    pub(in crate::email) fn default_cause(self, is_permanent: bool) -> Cause {
        match (self, is_permanent) {
            (Self::Recipient, false) => Cause::RecipientDeferred,
            (Self::Connecting, _) | (_, false) => Cause::ProviderDown,
            (Self::StartTls, true) => Cause::Encryption,
            (Self::SigningIn, true) => Cause::Credentials,
            (Self::Sender, true) => Cause::UnverifiedSender,
            (Self::Recipient, true) => Cause::NoRecipient,
            (Self::International | Self::Content, true) => Cause::Rejected,
        }
    }
}

/// The state of a session when a reply comes.
#[derive(Clone, Copy)]
pub(in crate::email) struct Context<'a> {
    pub(in crate::email) step: Step,
    pub(in crate::email) is_signed_in: bool,
    pub(in crate::email) email: Option<&'a ComposedEmail>,
}

impl Context<'_> {
    /// The error of a negative reply, without a detail.
    pub(in crate::email) fn classify(self, status: u16, text: &str) -> Fault {
        let enhanced = enhanced_status(text);
        let reply_code = status.to_string();
        let numbers = [reply_code.as_str(), enhanced.unwrap_or_default()];
        let found = error_lookup::find(&ERRORS, &numbers, &format!("{status} {}", self.own_words(text)));
        let (cause, wait_ms) = match found {
            // A temporary rejection never fails a message.
            Some((row, _)) if status < 500 && row.cause.retry() == Retry::Never => {
                (self.step.default_cause(false), 0)
            }
            Some((row, code)) => match self.narrower_cause(row.cause, code, text) {
                Some(cause) if status >= 500 => (cause, 0),
                _ => (row.cause, row.pause_ms),
            },
            None => (self.step.default_cause(status >= 500), 0),
        };
        let code = error_lookup::as_code(enhanced.or(found.map(|(_, code)| code)).unwrap_or_default());
        let trace =
            Trace::of_status(status).with_code(&code).with_request_id(session_id(text).unwrap_or_default());
        Fault { wait_ms, trace, ..cause.with("") }
    }

    /// A reply without the parts that a customer can choose, which must not be able to pause the account: the
    /// recipients' addresses, and the quoted reply of their server.
    fn own_words(self, text: &str) -> String {
        let mut text = text.to_lowercase();
        for recipient in self.email.iter().flat_map(|email| &email.recipients) {
            text = text.replace(&recipient.to_lowercase(), "@");
        }
        let own = text.split(" said: ").next().unwrap_or_default();
        own.split_whitespace().filter(|word| !word.contains('@')).collect::<Vec<_>>().join(" ")
    }

    /// The cause where a code concerns only a recipient or an alias.
    fn narrower_cause(self, cause: Cause, code: &str, text: &str) -> Option<Cause> {
        let email = self.email?;
        let names = |address: &String| {
            text.split([' ', ',', '<', '>']).any(|word| word.eq_ignore_ascii_case(address))
        };
        let is_about_recipient =
            matches!(code, MAILBOX_FULL | "552") || code == RELAY_DENIED && self.is_signed_in;
        if self.step == Step::Recipient && is_about_recipient {
            return Some(Cause::NoRecipient);
        }
        if self.step != Step::Content || cause != Cause::UnverifiedSender {
            return None;
        }
        if code == SES_UNVERIFIED && names(&email.sender) {
            return None;
        }
        if code == SES_UNVERIFIED && email.recipients.iter().any(names) {
            return Some(Cause::UnverifiedRecipient);
        }
        email.is_from_alias.then_some(Cause::Rejected)
    }
}

/// The status at the start of a reply's text, such as 5.1.1.
fn enhanced_status(text: &str) -> Option<&str> {
    let word = text.split_whitespace().next()?;
    let is_number = |part: &str| part.len() <= 3 && part.parse::<u16>().is_ok();
    (word.split('.').count() == 3 && word.split('.').all(is_number)).then_some(word)
}

/// The id at the end of a reply of Google (`ID - gsmtp`) or Microsoft (`[HOST TIME ID]`).
fn session_id(text: &str) -> Option<&str> {
    if let Some(rest) = text.strip_suffix(" - gsmtp") {
        return rest.rsplit(' ').next().filter(|id| id.contains(char::is_numeric) && !id.contains('@'));
    }
    text.strip_suffix(']')?.rsplit(' ').next().filter(|id| id.bytes().all(|byte| byte.is_ascii_hexdigit()))
}
