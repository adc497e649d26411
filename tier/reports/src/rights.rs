//! The part of a domain's facts that a reader may see.

use serde::{Deserialize, Serialize};

/// A reader's rights. Both limits hold where both are given.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "a plain record")]
pub struct Rights {
    pub domain: String,
    /// Only the facts of these queues, and the time of the agents who belong to one of them now.
    pub queues: Option<Vec<String>>,
    /// Only this agent's facts. An empty ID matches nothing.
    pub agent: Option<String>,
}

impl Rights {
    /// Access to all of a domain's data.
    #[must_use]
    pub fn whole(domain: &str) -> Self {
        Self { domain: domain.to_owned(), queues: None, agent: None }
    }
}
