//! The API's errors: a few stable codes, into which all of the tier's problems are sorted.

use super::values::outputs;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use std::fmt::Display;
use tonic::Code;
use web_base::{Problem, http};

/// A kind of error. Its code and its status are released.
#[derive(Clone, Copy)]
pub(super) struct ErrorKind {
    pub(super) code: &'static str,
    pub(super) status: StatusCode,
    pub(super) meaning: &'static str,
}

macro_rules! error_kinds {
    ($($name:ident = $status:ident $code:literal $meaning:literal;)+) => {
        $(pub(super) const $name: ErrorKind =
            ErrorKind { code: $code, status: StatusCode::$status, meaning: $meaning };)+

        pub(super) const KINDS: &[ErrorKind] = &[$($name),+];
    };
}

error_kinds! {
    INVALID_REQUEST = BAD_REQUEST "invalid_request"
        "The body is not JSON, or a field or parameter is unknown, missing or of the wrong type.";
    UNAUTHENTICATED = UNAUTHORIZED "unauthenticated" "The key is missing, wrong, expired or revoked.";
    FORBIDDEN = FORBIDDEN "forbidden" "The key lacks a right, or holds it only for other queues or teams.";
    NOT_FOUND = NOT_FOUND "not_found" "The path names no operation, or nothing that the key can see.";
    METHOD_NOT_ALLOWED = METHOD_NOT_ALLOWED "method_not_allowed" "The path has other methods, which `Allow` lists.";
    CONFLICT = CONFLICT "conflict" "The present state forbids it: a name is taken, or a case is closed.";
    REQUEST_IN_PROGRESS = CONFLICT "request_in_progress"
        "A request with this `Idempotency-Key` is still running. Try again after `Retry-After`.";
    CURSOR_EXPIRED = CONFLICT "cursor_expired"
        "The changes after this cursor are no longer known. Start again without one, and with an empty copy.";
    INVALID_VALUE = UNPROCESSABLE_ENTITY "invalid_value"
        "A value has the right type but cannot be used: a wrong address, an unknown id or cursor, a text that is too long.";
    IDEMPOTENCY_KEY_REUSED = UNPROCESSABLE_ENTITY "idempotency_key_reused"
        "This `Idempotency-Key` was used for a different request.";
    RATE_LIMITED = TOO_MANY_REQUESTS "rate_limited" "There were too many requests. Try again after `Retry-After`.";
    INTERNAL_ERROR = INTERNAL_SERVER_ERROR "internal_error" "The server has a fault, which its log describes.";
    UNAVAILABLE = SERVICE_UNAVAILABLE "unavailable"
        "The store or the cluster does not answer. A change may have been made. Try again.";
}

outputs! {
    /// The body of every response with a status of 400 or above.
    pub(super) struct ErrorResponse {
        error: ErrorDetails,
    }

    struct ErrorDetails {
        /// A stable code for programs, such as `not_found`.
        code: &'static str,
        /// What went wrong and what to do, for people. Its wording may change.
        message: String,
    }
}

impl ErrorKind {
    /// A problem of a kind that only the API has.
    pub(super) fn problem(self, message: impl Display) -> Problem {
        Problem::new(
            Code::InvalidArgument,
            &self.code.to_uppercase(),
            format!("{:.500}", message.to_string()),
        )
    }

    fn of(problem: &Problem) -> Self {
        let own = [
            INVALID_REQUEST,
            METHOD_NOT_ALLOWED,
            REQUEST_IN_PROGRESS,
            CURSOR_EXPIRED,
            IDEMPOTENCY_KEY_REUSED,
        ];
        if let Some(kind) = own.into_iter().find(|kind| kind.code.eq_ignore_ascii_case(&problem.reason)) {
            return kind;
        }
        match problem.code {
            Code::InvalidArgument | Code::OutOfRange => INVALID_VALUE,
            Code::Unauthenticated => UNAUTHENTICATED,
            Code::PermissionDenied => FORBIDDEN,
            Code::NotFound => NOT_FOUND,
            Code::FailedPrecondition | Code::AlreadyExists | Code::Aborted => CONFLICT,
            Code::ResourceExhausted => RATE_LIMITED,
            Code::Internal | Code::DataLoss => INTERNAL_ERROR,
            _ => UNAVAILABLE,
        }
    }
}

/// For an id in a body or a filter. `not_found` is kept for the resource that the path names.
pub(super) fn unknown_reference(problem: impl Into<Problem>) -> Problem {
    let problem = problem.into();
    if problem.code == Code::NotFound { Problem::invalid(problem) } else { problem }
}

pub(super) fn respond(problem: Problem) -> Response {
    let ErrorKind { code, status, .. } = ErrorKind::of(&problem);
    let asks_to_wait = [RATE_LIMITED.code, REQUEST_IN_PROGRESS.code].contains(&code);
    let retry = problem.retry_after_s().or(asks_to_wait.then_some(1));
    let retry = retry.map(|seconds| [(header::RETRY_AFTER, seconds)]);
    let challenge = (code == UNAUTHENTICATED.code).then_some([(header::WWW_AUTHENTICATE, "Bearer")]);
    let body = http::reply(&ErrorResponse { error: ErrorDetails { code, message: problem.to_string() } });
    // The extension is for the metric of refusals.
    (status, retry, challenge, axum::Extension(problem), body).into_response()
}
