//! The part of a domain's facts that a reader may see.

use serde::{Deserialize, Serialize};

/// A reader's rights. Queues and teams add up, and an agent narrows them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "a plain record")]
pub struct Rights {
    pub domain: String,
    /// Only the facts of these queues, and the time of the agents who belong to one of them now.
    pub queues: Option<Vec<String>>,
    /// Only the facts of the agents who were in these teams at the time.
    #[serde(default)]
    pub teams: Option<Vec<String>>,
    /// With `teams`: also the facts of this agent, who is the reader.
    #[serde(default)]
    pub own_agent: Option<String>,
    /// Only this agent's facts. An empty ID matches nothing.
    pub agent: Option<String>,
}

impl Rights {
    /// Access to all of a domain's data.
    #[must_use]
    pub fn whole(domain: &str) -> Self {
        Self { domain: domain.to_owned(), queues: None, teams: None, own_agent: None, agent: None }
    }
}
