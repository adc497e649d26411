//! One attempt at a request: what it is given, and how it ends.

use async_trait::async_trait;
use outside::{Cause, Fault, Retry, Trace};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A pause that a service asks for without naming its length.
const PAUSE_MS: i64 = 10_000;
const PAUSE_MS_MIN: i64 = 1_000;
const PAUSE_MS_MAX: i64 = 3_600_000;

/// The addresses that are proven to be a contact's. A form and an agent's word prove none.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Verified {
    /// Its ids in the company's own systems.
    pub ids: Vec<String>,
    /// Its e-mail addresses.
    pub emails: Vec<String>,
    /// Its phone numbers, in E.164.
    pub phones: Vec<String>,
}

/// The occasion of a request.
#[derive(Debug, Clone, Copy)]
pub struct Subject<'a> {
    /// The conversation's id. Empty for a queue's trigger.
    pub conversation: &'a str,
    /// The deed's id, by which a service tells a repeat from a new request. A retry of an edited action adds `-1`, `-2`
    /// and so on.
    pub action_run: &'a str,
    /// The contact's addresses. Only these find a record.
    pub verified: &'a Verified,
    /// An e-mail address that the customer has only claimed; optional.
    pub claimed_email: &'a str,
}

/// A conversation's ticket, case or Slack thread at one connection.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Link {
    /// Tells the links of one conversation and connection apart: a Slack channel, else empty.
    pub place: String,
    /// The service's id for it.
    pub id: String,
    /// Its page, for people.
    pub url: String,
}

/// The past that an attempt must know.
#[derive(Debug, Clone, Copy, Default)]
pub struct Attempt<'a> {
    /// Whether an earlier attempt may have begun, also one that died or that an administrator has retried.
    pub is_repeat: bool,
    /// The conversation's links at this connection.
    pub links: &'a [Link],
}

/// Stands before each request that may change something. An attempt may pass it more than once.
#[async_trait]
pub trait Gate: Send + Sync {
    /// The request is about to leave. After a fault it does not.
    ///
    /// A mark that it stores counts only for an attempt that dies: one that ends as [`Outcome::Again`], [`Outcome::Paused`] or
    /// [`Outcome::Refused`] has had no effect.
    async fn pass(&self) -> Result<(), Fault>;
}

/// The end of an attempt.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    /// The service has done it.
    Done {
        /// Replaces the conversation's link of the same place.
        link: Option<Link>,
    },
    /// The service has saved the ticket, but refused one part of the change. A retry sends only what is missing.
    Partial {
        /// The ticket.
        link: Link,
        /// The refusal.
        fault: Fault,
    },
    /// Another attempt may succeed, and does no harm.
    Again(Fault),
    /// The whole connection must rest for the fault's `wait_ms`. Then it is tried again.
    Paused(Fault),
    /// No attempt succeeds until somebody changes the action or the connection.
    Refused(Fault),
    /// It may have been done, and a repeat could do it twice.
    Unclear(Fault),
}

impl Outcome {
    /// The meaning of a fault for a request that is safe to repeat.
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

    /// The meaning of a fault for a request that has passed its [`Gate`].
    #[must_use]
    pub fn of_unrepeatable(fault: Fault) -> Self {
        if fault.cause == Cause::NoAnswer { Self::Unclear(fault) } else { Self::of_repeatable(fault) }
    }

    /// Its fault, unless it is done.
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

/// An attempt's end, and the way there.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Performed {
    /// Its end.
    pub outcome: Outcome,
    /// Its requests in order, but for those for tokens.
    pub exchanges: Vec<LoggedRequest>,
}

/// A request as people may see it, with `…` for secrets.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ShownRequest")]
pub struct Shown {
    /// In capitals.
    pub method: String,
    /// The whole address.
    pub address: String,
    /// By name.
    pub headers: BTreeMap<String, String>,
    /// As it is sent.
    pub body: String,
}

/// A request with its answer.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ServiceExchange")]
pub struct LoggedRequest {
    /// The request.
    pub request: Shown,
    /// 0 without an answer.
    pub status: u16,
    /// The beginning of the answer without secrets, or the reason that none came.
    pub answer: String,
    /// The status, the service's error code and its id of the request.
    pub trace: Trace,
    /// The time from the request to the end of its answer.
    pub duration_ms: i64,
}
