//! A provider's reply to a send, as `centralita inspect webhook` prints it.

pub use hyper::StatusCode;

use outside::{Cause, Fault, Retry};
use serde::Serialize;

words! {
    /// What becomes of the message.
    pub enum Outcome {
        Accepted = "accepted",
        /// It is tried again.
        Later = "later",
        /// The same, once an administrator has mended the credentials or the settings.
        SignIn = "sign_in",
        PerhapsSent = "perhaps_sent",
        WindowClosed = "window_closed",
        OptedOut = "opted_out",
        Failed = "failed",
    }
}

/// The facts of a reply.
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

/// A success without an id leaves it open whether the message was taken.
pub(crate) fn require_id(id: String) -> Result<String, Fault> {
    if id.is_empty() { Err(Cause::NoAnswer.with("the answer names no message")) } else { Ok(id) }
}
