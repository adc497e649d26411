//! A provider's response to a send request, as `centralita inspect webhook` prints it.

pub use hyper::StatusCode;

use outside::{Cause, Fault, Retry};
use serde::Serialize;

words! {
    /// What becomes of the message.
    pub enum Outcome {
        Accepted = "accepted",
        /// It is tried again.
        Later = "later",
        /// It is retried once an administrator has fixed the credentials or the settings.
        SignIn = "sign_in",
        PerhapsSent = "perhaps_sent",
        WindowClosed = "window_closed",
        OptedOut = "opted_out",
        Failed = "failed",
    }
}

/// What was read from a response.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct SendResponse {
    outcome: Outcome,
    id: Option<String>,
    /// The provider's code.
    error: Option<i64>,
    detail: Option<String>,
}

impl From<Result<String, Fault>> for SendResponse {
    fn from(sent: Result<String, Fault>) -> Self {
        let Fault { cause, detail, .. } = match sent {
            Ok(id) => return Self { id: Some(id), ..Self::default() },
            Err(fault) => fault,
        };
        let outcome = match (cause, cause.retry()) {
            (Cause::NoAnswer, _) => Outcome::PerhapsSent,
            (Cause::WindowClosed, _) => Outcome::WindowClosed,
            (Cause::OptedOut, _) => Outcome::OptedOut,
            (cause, _) if cause.needs_confirmation() => Outcome::Failed,
            (_, Retry::Automatic) => Outcome::Later,
            (_, Retry::AfterFix) => Outcome::SignIn,
            (_, Retry::Never) => Outcome::Failed,
        };
        let error = detail.split_once(':').and_then(|(code, _)| code.parse().ok());
        Self { outcome, id: None, error, detail: Some(detail) }
    }
}

/// Requires a message id. Without one, even a successful response does not confirm the send.
pub(crate) fn require_id(id: String) -> Result<String, Fault> {
    if id.is_empty() { Err(Cause::NoAnswer.with("the response has no message ID")) } else { Ok(id) }
}
