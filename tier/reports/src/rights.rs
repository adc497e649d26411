//! The part of a domain's facts that a reader may see.

use serde::{Deserialize, Serialize};

/// A reader's rights. Both limits hold where both are given.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rights {
    /// The domain.
    pub domain: String,
    /// Only the facts of these queues, and the time of the agents who belong to one of them now.
    pub queues: Option<Vec<String>>,
    /// Only this agent's facts. An empty id has none.
    pub agent: Option<String>,
}

impl Rights {
    /// All of a domain.
    #[must_use]
    pub fn whole(domain: &str) -> Self {
        Self { domain: domain.to_owned(), queues: None, agent: None }
    }
}
