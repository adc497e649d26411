//! The ways in which a request fails.

use super::PAUSE;
use crate::centre::responses::Problem;
use hyper::StatusCode;
use std::fmt::Display;
use std::time::Duration;

#[derive(Debug, thiserror::Error)]
pub(in crate::centre) enum Fault {
    #[error("{path}: {}", problem.message)]
    Refused { path: String, status: StatusCode, problem: Problem, wait: Duration },
    #[error("{0}")]
    Unreached(String),
    #[error("{0} gave an answer that is not Centralita's, or of another version")]
    Unreadable(String),
}

impl Fault {
    pub(in crate::centre) fn unreached(what: &str, error: impl Display) -> Self {
        Self::Unreached(format!("{what}: {error}"))
    }

    pub(in crate::centre) fn has_reason(&self, reason: &str) -> bool {
        matches!(self, Self::Refused { problem, .. } if problem.reason == reason)
    }

    /// The pause before another attempt, if one may succeed.
    pub(super) fn pause(&self) -> Option<Duration> {
        match self {
            Self::Refused { status, wait, .. } => {
                // A new cluster takes a moment to reach its level.
                let is_early = self.has_reason("LEVEL_TOO_LOW");
                let is_passing =
                    is_early || *status == StatusCode::TOO_MANY_REQUESTS || status.as_u16() > 500;
                is_passing.then_some(PAUSE.max(*wait))
            }
            Self::Unreached(_) => Some(PAUSE),
            Self::Unreadable(_) => None,
        }
    }

    /// Whether the request was wrong for the present state, as when another agent was first.
    pub(in crate::centre) fn is_final(&self) -> bool {
        matches!(self, Self::Refused { .. }) && self.pause().is_none()
    }
}
