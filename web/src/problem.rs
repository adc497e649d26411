//! A refusal or failure, in the same words for JSON and gRPC.

use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use messages::Error;
use serde_json::{Value, json};
use std::fmt::{self, Display};
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, StatusExt};

/// A refusal or failure of the tier, the store or the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Problem {
    pub(crate) code: Code,
    pub(crate) reason: String,
    message: String,
    /// The name or id that the reason is about.
    about: String,
    retry_after_s: Option<u32>,
}

impl Problem {
    pub(crate) fn new(code: Code, reason: &str, message: impl Display) -> Self {
        Self {
            code,
            reason: reason.to_owned(),
            message: message.to_string(),
            about: String::new(),
            retry_after_s: None,
        }
    }

    /// The same with the value that a page puts into its own words.
    pub(crate) fn about(self, about: impl Display) -> Self {
        Self { about: about.to_string(), ..self }
    }

    pub(crate) fn invalid(message: impl Display) -> Self {
        Self::new(Code::InvalidArgument, "INVALID", message)
    }

    pub(crate) fn forbidden(message: &str) -> Self {
        Self::new(Code::PermissionDenied, "FORBIDDEN", message)
    }

    pub(crate) fn unknown(what: &'static str) -> Self {
        Error::Unknown(what).into()
    }

    pub(crate) fn unauthenticated(message: impl Display) -> Self {
        Self::new(Code::Unauthenticated, "UNAUTHENTICATED", message)
    }

    pub(crate) fn unavailable(message: impl Display) -> Self {
        Self::new(Code::Unavailable, "UNAVAILABLE", message)
    }

    pub(crate) fn too_many(what: &str, wait: Duration) -> Self {
        let seconds = wait.as_secs() as u32 + 1;
        let message = format!("too many {what}: try again in {seconds} s");
        Self { retry_after_s: Some(seconds), ..Self::new(Code::ResourceExhausted, "TOO_MANY", message) }
    }

    /// Whether the same request may succeed later.
    pub(crate) fn is_passing(&self) -> bool {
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

    pub(crate) fn json(&self) -> Value {
        json!({ "reason": self.reason, "message": self.message, "about": self.about })
    }
}

impl Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Problem {}

impl From<Error> for Problem {
    fn from(error: Error) -> Self {
        let conflict = |reason, about: &str| Self {
            about: about.to_owned(),
            ..Self::new(Code::FailedPrecondition, reason, &error)
        };
        match &error {
            Error::Invalid(_) => Self::invalid(&error),
            Error::Unknown(_) => Self::new(Code::NotFound, "UNKNOWN", &error),
            Error::Conflict(_) => conflict("CONFLICT", ""),
            Error::Refused { code, about, .. } => conflict(code, about),
            // The database's own words are for the log, not for customers.
            Error::Database(_) => {
                // Once a second: in an outage every request comes here.
                static LOGGED_S: AtomicI64 = AtomicI64::new(0);
                let second = messages::Clock::system().now() / 1_000;
                if LOGGED_S.swap(second, Ordering::Relaxed) != second {
                    tracing::warn!("{error}");
                }
                Self::unavailable("the message store is not available: try again")
            }
            Error::Unusable(_) => {
                tracing::error!("{error}");
                Self::new(Code::DataLoss, "DAMAGED", "the message store is damaged: see the server's log")
            }
        }
    }
}

impl From<Status> for Problem {
    fn from(status: Status) -> Self {
        match status.get_details_error_info() {
            // The tier's token, not the user's session: work must wait for the remedy, and not end.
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
            None => Self::unavailable(format!(
                "the routing cluster does not answer ({}): try again",
                status.message()
            )),
        }
    }
}

impl From<Problem> for Status {
    fn from(problem: Problem) -> Self {
        let mut details = ErrorDetails::with_error_info(problem.reason, "centralita", []);
        if let Some(seconds) = problem.retry_after_s {
            details.set_retry_info(Some(Duration::from_secs(seconds.into())));
        }
        Self::with_error_details(problem.code, problem.message, details)
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let retry = self.retry_after_s.map(|seconds| [(header::RETRY_AFTER, seconds)]);
        (self.http_status(), retry, crate::http::reply(&self.json())).into_response()
    }
}
