//! The tier's error type, which becomes a JSON response or a gRPC status.

use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use messages::{Error, Wording, wording};
use outside::{Cause, Fault};
use planning::progress::Stopped;
use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, StatusExt};

/// A refusal or failure of the tier, the store or the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Problem {
    pub code: Code,
    pub reason: String,
    wording: Box<Wording>,
    /// The name or id that the reason is about.
    about: String,
    retry_after_s: Option<u32>,
    /// Whether the audit log has it as the outcome of an entry.
    is_audited: bool,
}

/// The JSON of a problem.
#[derive(serde::Serialize, ts_rs::TS, schemars::JsonSchema)]
pub struct Refusal {
    /// For example INVALID, UNAUTHENTICATED, FORBIDDEN, UNKNOWN or TOO_MANY.
    reason: String,
    /// What went wrong, and how to fix it.
    message: String,
    /// The name or id that the reason is about.
    about: String,
    /// The key of the message, if pages translate it, and the values in it.
    code: &'static str,
    values: BTreeMap<&'static str, String>,
}

impl Problem {
    pub fn new(code: Code, reason: &str, message: impl Display) -> Self {
        Self::worded(code, reason, message.to_string())
    }

    fn worded(code: Code, reason: &str, wording: impl Into<Wording>) -> Self {
        Self {
            code,
            reason: reason.to_owned(),
            wording: Box::new(wording.into()),
            about: String::new(),
            retry_after_s: None,
            is_audited: false,
        }
    }

    /// Adds the value that a page puts into its own message.
    pub fn about(self, about: impl Display) -> Self {
        Self { about: about.to_string(), ..self }
    }

    pub(crate) fn with_reason(self, reason: &str) -> Self {
        Self { reason: reason.to_owned(), ..self }
    }

    /// Marks it as being in the audit log already.
    pub fn audited(self) -> Self {
        Self { is_audited: true, ..self }
    }

    pub(crate) fn is_audited(&self) -> bool {
        self.is_audited
    }

    /// The right whose lack it reports; empty for any other problem.
    pub(crate) fn missing_right(&self) -> &str {
        if self.sentence() == "needs_right" { &self.about } else { "" }
    }

    pub fn invalid(message: impl Display) -> Self {
        Self::new(Code::InvalidArgument, "INVALID", message)
    }

    /// Like [`Self::invalid`], for a user's mistake, with a message that pages translate.
    pub fn wrong(wording: Wording) -> Self {
        Self::worded(Code::InvalidArgument, "INVALID", wording)
    }

    pub fn forbidden(message: impl Into<Wording>) -> Self {
        Self::worded(Code::PermissionDenied, "FORBIDDEN", message)
    }

    pub fn unknown(what: &'static str) -> Self {
        Error::Unknown(what).into()
    }

    pub fn unauthenticated(message: impl Into<Wording>) -> Self {
        Self::worded(Code::Unauthenticated, "UNAUTHENTICATED", message)
    }

    pub fn unavailable(message: impl Display) -> Self {
        Self::new(Code::Unavailable, "UNAVAILABLE", message)
    }

    pub fn too_many(what: &str, wait: Duration) -> Self {
        let seconds = wait.as_secs() as u32 + 1;
        let message = wording!("too_fast", "too many {what}: try again in {seconds} s", seconds);
        Self { retry_after_s: Some(seconds), ..Self::worded(Code::ResourceExhausted, "TOO_MANY", message) }
    }

    /// The refusal of a new conversation beyond the tier's limit.
    pub(crate) fn overloaded() -> Self {
        Self::busy(wording!("overloaded", "too many conversations are beginning: try again in a moment"))
    }

    pub(crate) fn stopping() -> Self {
        Self::unavailable("this instance is stopping: use another")
    }

    fn busy(message: Wording) -> Self {
        Self { retry_after_s: Some(2), ..Self::worded(Code::Unavailable, "BUSY", message) }
    }

    /// The status that a gRPC call would end with.
    #[must_use]
    pub fn status(&self) -> Code {
        self.code
    }

    /// The key of its message, which does not depend on the values in it.
    pub fn sentence(&self) -> &'static str {
        self.wording.code
    }

    pub fn into_wording(self) -> Wording {
        *self.wording
    }

    /// The time after which to try again, if it is known.
    pub fn retry_after_s(&self) -> Option<u32> {
        self.retry_after_s
    }

    /// Whether the same request may succeed later.
    pub fn is_transient(&self) -> bool {
        self.http_status().is_server_error() || self.code == Code::ResourceExhausted
    }

    fn http_status(&self) -> StatusCode {
        match self.code {
            Code::InvalidArgument | Code::OutOfRange => StatusCode::BAD_REQUEST,
            Code::Unauthenticated => StatusCode::UNAUTHORIZED,
            Code::PermissionDenied => StatusCode::FORBIDDEN,
            Code::NotFound => StatusCode::NOT_FOUND,
            Code::FailedPrecondition | Code::AlreadyExists | Code::Aborted => StatusCode::CONFLICT,
            Code::ResourceExhausted => StatusCode::TOO_MANY_REQUESTS,
            Code::Internal | Code::DataLoss => StatusCode::INTERNAL_SERVER_ERROR,
            _ => StatusCode::SERVICE_UNAVAILABLE,
        }
    }

    pub fn refusal(&self) -> Refusal {
        let Wording { code, values, text } = *self.wording.clone();
        Refusal { reason: self.reason.clone(), message: text, about: self.about.clone(), code, values }
    }
}

/// A failure of the store, as a provider passes it back.
pub fn store_fault(error: messages::Error) -> Fault {
    Cause::Store.with(Problem::from(error))
}

impl Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.wording.fmt(f)
    }
}

impl std::error::Error for Problem {}

impl From<Error> for Problem {
    fn from(error: Error) -> Self {
        match &error {
            Error::Invalid(wording) => Self::wrong(wording.clone()),
            Error::Unknown(what) => {
                Self::worded(Code::NotFound, "UNKNOWN", wording!("unknown", "{error}", what))
            }
            Error::Conflict(wording) => Self::worded(Code::FailedPrecondition, "CONFLICT", wording.clone()),
            Error::Refused { reason, about, .. } => {
                Self::new(Code::FailedPrecondition, reason, &error).about(about)
            }
            Error::Busy(wording) => Self::busy(wording.clone()),
            // Only a transaction that is repeated gives this, so no client gets it.
            Error::NeedsLocks => Self::unavailable("the request must be repeated"),
            // The database's error message is for the log, not for customers.
            Error::Database(_) | Error::Interrupted => {
                // Once a second: in an outage every request comes here.
                static LOGGED_S: AtomicI64 = AtomicI64::new(0);
                let second = messages::Clock::system().now() / 1_000;
                if LOGGED_S.swap(second, Ordering::Relaxed) != second {
                    tracing::warn!("{error}");
                }
                let message = wording!("store_away", "the message store is not available: try again");
                Self::worded(Code::Unavailable, "UNAVAILABLE", message)
            }
            Error::Unusable(_) => {
                tracing::error!("{error}");
                Self::new(Code::DataLoss, "DAMAGED", "the message store is damaged: see the server's log")
            }
        }
    }
}

/// No user sees this: a calculation is only stopped when nobody waits for it any more.
impl From<Stopped> for Problem {
    fn from(stopped: Stopped) -> Self {
        Self::unavailable(stopped)
    }
}

impl From<Status> for Problem {
    fn from(status: Status) -> Self {
        match status.get_details_error_info() {
            // This is about the tier's token, not the user's session, so jobs must wait for a fix instead of failing.
            _ if status.code() == Code::Unauthenticated => {
                let message = format!("the cluster refuses the tier's token ({})", status.message());
                Self::new(Code::Unavailable, "TOKEN_REFUSED", message + ": check token_signing_key")
            }
            Some(info) => {
                let wait = status.get_details_retry_info().and_then(|info| info.retry_delay);
                Self {
                    retry_after_s: wait.map(|wait| wait.as_secs() as u32 + 1),
                    ..Self::new(status.code(), &info.reason, status.message())
                }
            }
            None => {
                let cause = status.message();
                let message =
                    wording!("cluster_away", "the routing cluster does not answer ({cause}): try again");
                Self::worded(Code::Unavailable, "UNAVAILABLE", message)
            }
        }
    }
}

impl From<Problem> for Status {
    fn from(problem: Problem) -> Self {
        let mut details = ErrorDetails::with_error_info(problem.reason, "centralita", []);
        if let Some(seconds) = problem.retry_after_s {
            details.set_retry_info(Some(Duration::from_secs(seconds.into())));
        }
        Self::with_error_details(problem.code, problem.wording.text, details)
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let retry = self.retry_after_s.map(|seconds| [(header::RETRY_AFTER, seconds)]);
        let json = serde_json::to_string(&self.refusal()).expect("a refusal has text keys");
        let answer = (self.http_status(), retry, [(header::CONTENT_TYPE, "application/json")], json);
        // For the metric of refusals.
        (axum::Extension(self), answer).into_response()
    }
}
