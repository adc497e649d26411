//! The causes for which an exchange with the outside fails.

use crate::form::Credentials;
use base64::prelude::{BASE64_STANDARD, Engine};
use store::jobs::Setback;

const DETAIL_MAX: usize = 300;
/// A word with so many digits may be a phone number.
const DIGITS_OF_NUMBER: usize = 7;
/// So many bytes of a secret are enough to recognise it in base64.
const RECOGNISED_BYTES: usize = 9;

words! {
    /// The cause of a failed attempt. Pages have its texts as `cause.WORD` and `remedy.WORD`.
    #[derive(ts_rs::TS)]
    pub enum Cause {
        Cluster = "cluster",
        /// The cluster refuses a conversation, as when its queue is full.
        NotRouted = "not_routed",
        Store = "store",
        /// An app cannot be reached.
        Unreachable = "unreachable",
        /// An app answers 5xx.
        AppFailed = "app_failed",
        /// An app answers 429.
        Throttled = "throttled",
        /// An app answers another 4xx.
        Refused = "refused",
        /// An app answers 410.
        Gone = "gone",
        /// An app answers 3xx.
        Redirected = "redirected",
        PrivateAddress = "private_address",
        BadAddress = "bad_address",
        ProviderDown = "provider_down",
        ProviderBusy = "provider_busy",
        Credentials = "credentials",
        /// TLS cannot be set up.
        Encryption = "encryption",
        /// A provider's webhook has a wrong signature.
        Signature = "signature",
        /// A provider's webhook has an unknown form.
        Unreadable = "unreadable",
        /// A request has left, and no answer came.
        NoAnswer = "no_answer",
        /// The provider refuses this message.
        Rejected = "rejected",
        TooLarge = "too_large",
        /// The provider no longer has a file.
        FileGone = "file_gone",
        /// A message of a blocked sender was left alone.
        Blocked = "blocked",
        /// An automatic message without a thread, or our own, was left alone.
        Ignored = "ignored",
        NoRecipient = "no_recipient",
        OptedOut = "opted_out",
        WindowClosed = "window_closed",
        /// A carrier has taken the message for spam.
        Filtered = "filtered",
        /// The touchpoint does not send to the customer's country.
        BlockedCountry = "blocked_country",
        /// One of the two numbers is in a country without MMS.
        NoMms = "no_mms",
        /// US carriers take no messages from the number until it is verified or registered.
        Unregistered = "unregistered",
        /// The provider has blocked or limited the account.
        Restricted = "restricted",
        /// Webhooks that should come do not.
        Silent = "silent",
        /// A connection's user or token lacks a right.
        NotAllowed = "not_allowed",
        /// The answer is not one of the connection's service.
        OtherService = "other_service",
        /// Salesforce gives tokens only at the company's own domain.
        NotMyDomain = "not_my_domain",
        /// Salesforce's app has no client credentials flow, or no user to run as.
        NoRunAsUser = "no_run_as_user",
        /// Salesforce's cases lack the field for a conversation's id.
        NoExternalId = "no_external_id",
        /// A record has no such field, or the connection's user may not use it.
        UnknownField = "unknown_field",
        /// Several cases have one conversation's id.
        SeveralCases = "several_cases",
        /// Somebody else is changing the ticket or case.
        RecordBusy = "record_busy",
        /// The account's requests for the day are used up.
        QuotaUsed = "quota_used",
        /// Slack's channel is unknown, archived, or closed to the bot.
        NoChannel = "no_channel",
        /// A service refuses an action's request.
        Declined = "declined",
        /// An action makes no request, as when its text is empty.
        Unsendable = "unsendable",
        /// A telephone exchange does not answer.
        ExchangeDown = "exchange_down",
        /// A telephone exchange refuses the account for another reason than its password.
        ExchangeRefuses = "exchange_refuses",
        /// Our port for SIP cannot be opened.
        PortTaken = "port_taken",
        /// An agent has no phone, or one that the touchpoint may not dial.
        NoPhone = "no_phone",
        /// It may have left before the store was restored, so only staff send it again.
        Restored = "restored",
    }
}

/// What a cause means for the next attempt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Class {
    /// It may pass by itself.
    Passing,
    /// It lasts until an administrator acts.
    Setup,
    /// It is about one message, and the touchpoint works.
    Message,
    /// The message fails, and others may too until an administrator has settled it with the provider.
    Standing,
}

impl Class {
    /// Whether another attempt cannot help.
    #[must_use]
    pub fn is_final(self) -> bool {
        matches!(self, Self::Message | Self::Standing)
    }
}

impl Cause {
    /// A fault with this cause.
    pub fn with(self, detail: impl std::fmt::Display) -> Fault {
        Fault { cause: self, detail: format!("{:.DETAIL_MAX$}", detail.to_string()), wait_ms: 0 }
    }

    /// Its class.
    #[must_use]
    pub fn class(self) -> Class {
        match self {
            Self::Gone | Self::Redirected | Self::PrivateAddress | Self::BadAddress => Class::Setup,
            Self::Credentials | Self::Encryption | Self::Silent => Class::Setup,
            Self::NotAllowed | Self::OtherService | Self::ExchangeRefuses => Class::Setup,
            Self::NotMyDomain | Self::NoRunAsUser | Self::NoExternalId => Class::Setup,
            Self::UnknownField | Self::SeveralCases | Self::NoChannel => Class::Message,
            Self::Declined | Self::Unsendable | Self::Restored => Class::Message,
            Self::Unregistered | Self::Restricted => Class::Standing,
            Self::Filtered | Self::BlockedCountry | Self::NoMms => Class::Message,
            Self::TooLarge | Self::FileGone | Self::Blocked | Self::Ignored | Self::NoPhone => Class::Message,
            Self::Rejected | Self::NoRecipient | Self::OptedOut | Self::WindowClosed => Class::Message,
            _ => Class::Passing,
        }
    }

    /// Whether its details are always our own words, and never quote an outside party.
    fn has_own_words(self) -> bool {
        let is_internal = matches!(self, Self::Cluster | Self::NotRouted | Self::Store);
        let is_of_connection = matches!(self, Self::Unreachable | Self::PrivateAddress | Self::Encryption);
        let is_of_app =
            matches!(self, Self::AppFailed | Self::Throttled | Self::Refused | Self::Gone | Self::Redirected);
        is_internal || is_of_connection || is_of_app
    }

    /// The remedy in English.
    #[must_use]
    pub fn remedy(self) -> &'static str {
        match self {
            Self::Cluster => "check the routing cluster with `centralita doctor`",
            Self::NotRouted => "make room in the touchpoint's queues, or give it others",
            Self::Store => "check the message store, and the tier's log",
            Self::Unreachable => "check that the app runs, and its address and certificate",
            Self::AppFailed => "look for the error in the app's log",
            Self::Throttled => "raise the app's limit for webhooks",
            Self::Refused => "check the webhook's address and the signing secret",
            Self::Gone => "correct the webhook's address, or remove it",
            Self::Redirected => "give the address that the redirect leads to",
            Self::PrivateAddress => "give a public address, or list this one in --webhook-networks",
            Self::BadAddress => "correct the address, which must begin with https://",
            Self::ProviderDown => "check the provider's address and its status page",
            Self::ProviderBusy => "ask the provider for a higher rate",
            Self::Credentials => "give the touchpoint valid credentials",
            Self::Encryption => "check the server's name, port, kind of TLS and certificate",
            Self::FileGone => "ask the customer to send the file again",
            Self::TooLarge => "send smaller files",
            Self::Blocked | Self::Ignored => "open or release the message under History, Set aside",
            Self::Signature => "give the touchpoint the secret that the provider signs with",
            Self::Unreadable => "check the format and version that the provider is set to",
            Self::NoAnswer => "look in the provider's log whether it arrived",
            Self::Restored => "check whether it arrived before the restore, and dismiss it if it did",
            Self::Rejected => "change the message, and send it again",
            Self::NoRecipient => "check the recipients, or reach the customer in another way",
            Self::OptedOut => "wait until the customer allows messages again",
            Self::WindowClosed => "wait until the customer writes again",
            Self::Filtered => {
                "change the text: carriers filter shortened links and texts that look like spam"
            }
            Self::BlockedCountry => "reach the customer on another channel",
            Self::NoMms => "send a link to the file, or use another channel",
            Self::Unregistered => {
                "1. In the provider's console, submit the toll-free verification; for a local US number, register \
                 the brand and an A2P 10DLC campaign, and add the number to it. 2. Wait for the approval, which \
                 takes days. 3. Press Settled under the touchpoint's Health, and have the failed messages sent again"
            }
            Self::Restricted => {
                "read the reason in the provider's console and settle it, then press Settled under the touchpoint's Health"
            }
            Self::Silent => {
                "check at the provider that the webhook's address is set, subscribed and reachable"
            }
            Self::NotAllowed => "give the connection's user or token the right that the answer names",
            Self::OtherService => "check the connection's address",
            Self::NotMyDomain => "give the company's My Domain, such as acme.my.salesforce.com",
            Self::NoRunAsUser => "enable the app's client credentials flow, and choose a user to run as",
            Self::NoExternalId => {
                "add a text field to Case with External ID and Unique, and let the app's user edit it"
            }
            Self::UnknownField => "correct the field's name, or let the connection's user see and edit it",
            Self::SeveralCases => "empty the External ID field of all cases but one, and make it Unique",
            Self::RecordBusy => "wait: it is tried again",
            Self::QuotaUsed => "wait, or ask the service for more requests a day",
            Self::NoChannel => "check the channel's name, and invite the app to it",
            Self::Declined => "read the answer, correct the action, and retry",
            Self::Unsendable => "correct the action, or give its blanks a default",
            Self::ExchangeDown => {
                "check the exchange's address, port and transport, and the firewall between"
            }
            Self::ExchangeRefuses => {
                "check the user and the domain, and that the exchange allows our address"
            }
            Self::NoPhone => "give the agent a phone, and allow its prefix",
            Self::PortTaken => "give the touchpoint another port, or none, and check --sip-listen",
        }
    }
}

/// A failed exchange.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fault {
    /// Its cause.
    pub cause: Cause,
    /// The outside party's status, or the system's words.
    pub detail: String,
    /// The pause that the outside party has asked for.
    pub wait_ms: i64,
}

impl Fault {
    /// The same as a job stores it.
    #[must_use]
    pub fn setback(&self) -> Setback {
        Setback { cause: self.cause.word().to_owned(), detail: self.detail.clone() }
    }

    /// The same for a request that carried no message, so that a lost answer does no harm.
    #[must_use]
    pub fn repeatable(self) -> Self {
        if self.cause == Cause::NoAnswer { Self { cause: Cause::ProviderDown, ..self } } else { self }
    }

    /// The same without credentials, which providers like to quote.
    #[must_use]
    pub fn redacted(mut self, credentials: &Credentials) -> Self {
        for secret in credentials.values() {
            self.detail = self.detail.replace(secret, "…");
        }
        // The detail may have been cut within a secret.
        let mut beginnings: Vec<String> =
            credentials.values().map(|secret| format!("{secret:.12}")).collect();
        beginnings.extend(credentials.values().flat_map(|secret| base64_beginnings(secret)));
        self.without(|word| beginnings.iter().any(|beginning| word.contains(beginning)))
    }

    /// The same without e-mail addresses and phone numbers, for places that erasure does not reach.
    #[must_use]
    pub fn anonymous(&self) -> Self {
        let is_number = |word: &str| {
            word.chars().filter(char::is_ascii_digit).count() >= DIGITS_OF_NUMBER
                && word.matches('.').count() != 3
        };
        self.clone().without(|word| word.contains('@') || is_number(word))
    }

    /// The same with only the codes of an outside party's answer. Its words may quote a customer's name or message.
    #[must_use]
    pub fn codes_only(&self) -> Self {
        if self.cause.has_own_words() {
            return self.anonymous();
        }
        Self { detail: codes(&self.detail).join(" "), ..*self }
    }

    fn without(mut self, is_private: impl Fn(&str) -> bool) -> Self {
        let words = self.detail.split_whitespace().map(|word| if is_private(word) { "…" } else { word });
        self.detail = words.collect::<Vec<_>>().join(" ");
        self
    }
}

/// How a secret begins within a base64 text, as in Basic authentication and SASL. There are three forms, depending on
/// the length of the user name before it.
fn base64_beginnings(secret: &str) -> impl Iterator<Item = String> {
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
