//! What routing has decided for a call, and the commands that a call gives back. These are plain values.

use super::party_states::Cause;
use std::time::Instant;

/// A live offer.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it all")]
pub struct Offer {
    pub id: String,
    pub agent: String,
    /// The agent has accepted it, but the phones are not connected yet.
    pub is_accepted: bool,
    pub deadline: Instant,
}

/// The agent to whom a call is assigned.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it all")]
pub struct Owner {
    pub agent: String,
    pub since: Instant,
}

/// A call's state at the cluster. The default is a call that it does not have.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs, reason = "the names say it all")]
pub struct Routing {
    pub owner: Option<Owner>,
    pub offers: Vec<Offer>,
    /// Its first queue.
    pub queue: Option<String>,
    /// Whether a transfer to `queue` would withdraw its offers, and leave it where it waits.
    pub may_requeue: bool,
    /// Its customer is to be called back, and has not been reached.
    pub is_callback: bool,
    /// Its contact has ended, and it continues nowhere else.
    pub is_over: bool,
}

impl Routing {
    /// Whether the call is assigned to this agent.
    pub fn is_owner(&self, agent: &str) -> bool {
        self.owner.as_ref().is_some_and(|owner| owner.agent == agent)
    }

    /// The offer with an id, while it is live.
    pub fn offer(&self, id: Option<&String>) -> Option<&Offer> {
        self.offers.iter().find(|offer| Some(&offer.id) == id)
    }
}

/// A command that the switchboard gives in an agent's name. The cluster refuses a repeated one.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it all")]
pub enum AgentCommand {
    Accept {
        offer: String,
    },
    Connected {
        offer: String,
    },
    Reject {
        offer: String,
        cause: Cause,
    },
    ConnectFailed {
        offer: String,
        cause: Cause,
    },
    /// The owner's phone cannot be reached, so the customer waits for another agent.
    GiveBack {
        queue: String,
    },
    EndContact,
}
