//! The input and the outcome of one attempt to send an action's request.

use crate::http::occurrence::Occurrence;
use async_trait::async_trait;
use outside::{Cause, Fault, Retry, Trace};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// How long to wait when a service asks us to slow down without saying for how long.
const PAUSE_MS: i64 = 10_000;
const PAUSE_MS_MIN: i64 = 1_000;
const PAUSE_MS_MAX: i64 = 3_600_000;

/// A contact's verified addresses. An address from a form, or entered by an agent, is not verified.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[allow(missing_docs)]
pub struct VerifiedAddresses {
    /// Its ids in the company's own systems.
    pub ids: Vec<String>,
    pub emails: Vec<String>,
    /// Its phone numbers, in E.164.
    pub phones: Vec<String>,
}

/// The conversation, action run and contact that a request is made for.
#[derive(Debug, Clone, Copy)]
pub struct RequestContext<'a> {
    /// The conversation's id. Empty if a queue triggered the rule.
    pub conversation: &'a str,
    /// The action run's id, which serves as the idempotency key. A retry of an edited action adds `-1`, `-2` and so on.
    pub action_run: &'a str,
    /// Only these addresses are used to look up a CRM record.
    pub verified: &'a VerifiedAddresses,
    /// An e-mail address that the customer gave but that is not verified. May be empty.
    pub claimed_email: &'a str,
    /// Only the default body of a webhook uses it.
    pub occurrence: &'a Occurrence,
}

/// A conversation's ticket, case or Slack thread at one connection.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Link {
    /// Distinguishes several links of one conversation and connection: the Slack channel, or empty for other services.
    pub place: String,
    /// The service's id for it.
    pub id: String,
    /// The URL at which staff can open it.
    pub url: String,
}

/// What an attempt needs to know about earlier ones.
#[derive(Debug, Clone, Copy, Default)]
pub struct Attempt<'a> {
    /// Whether an earlier attempt may have started, including one that crashed or that an administrator has retried.
    pub is_repeat: bool,
    /// The conversation's links at this connection.
    pub links: &'a [Link],
}

/// A hook that is called before each request that may change something. An attempt may call it more than once.
#[async_trait]
pub trait Gate: Send + Sync {
    /// Called just before the request is sent. If it returns an error, the request is not sent.
    ///
    /// What it records matters only if the attempt crashes. An attempt that ends as [`Outcome::Again`],
    /// [`Outcome::Paused`] or [`Outcome::Refused`] has had no effect.
    async fn pass(&self) -> Result<(), Fault>;
}

/// How an attempt ended.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Outcome {
    /// The service has performed the action.
    Done {
        /// Replaces the conversation's link that has the same [`Link::place`].
        link: Option<Link>,
    },
    /// The service has saved the ticket, but rejected one part of the change. A retry sends only what is missing.
    Partial { link: Link, fault: Fault },
    /// A temporary failure. It is safe to retry.
    Again(Fault),
    /// The whole connection must pause for the error's `wait_ms`, and then the action is retried.
    Paused(Fault),
    /// A permanent failure: an administrator has to change the action or the connection.
    Refused(Fault),
    /// Unconfirmed: the action may have been performed, so a retry could perform it twice.
    Unclear(Fault),
}

impl Outcome {
    /// Classifies the error of an idempotent request.
    #[must_use]
    pub fn of_repeatable(fault: Fault) -> Self {
        match fault.cause {
            Cause::ProviderBusy | Cause::QuotaUsed => {
                let asked_ms = if fault.wait_ms > 0 { fault.wait_ms } else { PAUSE_MS };
                Self::Paused(Fault { wait_ms: asked_ms.clamp(PAUSE_MS_MIN, PAUSE_MS_MAX), ..fault })
            }
            cause if cause.retry() == Retry::Automatic => {
                Self::Again(Fault { wait_ms: fault.wait_ms.clamp(0, PAUSE_MS_MAX), ..fault })
            }
            _ => Self::Refused(fault),
        }
    }

    /// Classifies the error of a request that is not idempotent and has passed its [`Gate`].
    #[must_use]
    pub fn of_unrepeatable(fault: Fault) -> Self {
        if fault.cause == Cause::NoAnswer { Self::Unclear(fault) } else { Self::of_repeatable(fault) }
    }

    /// The error, unless the attempt succeeded completely.
    #[must_use]
    pub fn fault(&self) -> Option<&Fault> {
        match self {
            Self::Done { .. } => None,
            Self::Partial { fault, .. }
            | Self::Again(fault)
            | Self::Paused(fault)
            | Self::Refused(fault)
            | Self::Unclear(fault) => Some(fault),
        }
    }
}

/// An attempt's outcome and its request log.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct AttemptResult {
    pub outcome: Outcome,
    /// The requests in the order in which they were sent, except requests for tokens.
    pub exchanges: Vec<LoggedRequest>,
}

/// A request as it is shown in previews and logs, with secrets replaced by `…`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ShownRequest")]
#[allow(missing_docs)]
pub struct ShownRequest {
    /// In upper case.
    pub method: String,
    /// The full URL.
    pub address: String,
    pub headers: BTreeMap<String, String>,
    pub body: String,
}

/// An entry of the request log: a request and its response.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ServiceRequest")]
#[allow(missing_docs)]
pub struct LoggedRequest {
    pub request: ShownRequest,
    /// 0 if there was no response.
    pub status: u16,
    /// The start of the response with secrets removed, or the reason why there was none.
    pub answer: String,
    /// The status, the service's error code and its id of the request.
    pub trace: Trace,
    /// The time from the request to the end of its response.
    pub duration_ms: i64,
}
