//! SCIM's errors (RFC 7644, 3.12), and the form of all its responses.

use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde::Serialize;
use serde_json::Value;
use std::fmt::Display;
use tonic::Code;
use web_base::Problem;

const ERROR_SCHEMA: &str = "urn:ietf:params:scim:api:messages:2.0:Error";
const CONTENT_TYPE: HeaderValue = HeaderValue::from_static("application/scim+json");

pub(super) type Result<T = ()> = std::result::Result<T, Failure>;

/// The kinds of mistakes that the standard names.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum ScimType {
    InvalidFilter,
    InvalidPath,
    InvalidSyntax,
    InvalidValue,
    Mutability,
    NoTarget,
    Uniqueness,
}

impl ScimType {
    /// The detail may quote the request, so it is cut.
    pub(super) fn because(self, detail: impl Display) -> Failure {
        let detail = format!("{:.500}", detail.to_string());
        let problem = match self {
            Self::Uniqueness => Problem::new(Code::AlreadyExists, "CONFLICT", detail),
            _ => Problem::invalid(detail),
        };
        Failure { problem, scim_type: Some(self), status: None }
    }
}

#[derive(Debug)]
pub(super) struct Failure {
    pub(super) problem: Problem,
    pub(super) scim_type: Option<ScimType>,
    /// Replaces the problem's own.
    status: Option<StatusCode>,
}

impl Failure {
    pub(super) fn with_status(status: StatusCode, detail: &str) -> Self {
        Self { problem: Problem::invalid(detail), scim_type: None, status: Some(status) }
    }
}

impl From<Problem> for Failure {
    fn from(problem: Problem) -> Self {
        match problem.sentence() {
            "email_taken" => ScimType::Uniqueness.because(problem),
            // Providers take a 409 for a duplicate.
            "last_administrator" => {
                let detail =
                    "this user is the account's last administrator: appoint another one in Centralita first";
                let problem = Problem::new(Code::InvalidArgument, "LAST_ADMINISTRATOR", detail);
                Self { problem, scim_type: Some(ScimType::Mutability), status: None }
            }
            _ => {
                let scim_type = (problem.code == Code::InvalidArgument).then_some(ScimType::InvalidValue);
                Self { problem, scim_type, status: None }
            }
        }
    }
}

impl From<messages::Error> for Failure {
    fn from(error: messages::Error) -> Self {
        Problem::from(error).into()
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ErrorBody {
    schemas: [&'static str; 1],
    status: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    scim_type: Option<ScimType>,
    detail: String,
}

impl IntoResponse for Failure {
    fn into_response(self) -> Response {
        let detail = self.problem.to_string();
        // The problem's own response has the status, `Retry-After`, and what the metric of refusals reads.
        let (mut head, _) = self.problem.into_response().into_parts();
        head.status = self.status.unwrap_or(head.status);
        head.headers.insert(header::CONTENT_TYPE, CONTENT_TYPE);
        if head.status == StatusCode::UNAUTHORIZED {
            head.headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        let status = head.status.as_str().to_owned();
        let body = ErrorBody { schemas: [ERROR_SCHEMA], status, scim_type: self.scim_type, detail };
        Response::from_parts(head, web_base::http::reply(&body).into_body())
    }
}

pub(super) fn reply(body: &Value) -> Response {
    ([(header::CONTENT_TYPE, CONTENT_TYPE)], body.to_string()).into_response()
}
