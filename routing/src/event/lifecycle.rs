//! Event fields for waiting places, assignments, and the reasons why offers and conversations end.

use crate::command::By;
use crate::{AgentId, ConversationId, OfferId, QueueId};
use serde::{Deserialize, Serialize};

/// Where a conversation waits.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Place {
    /// For an offer to an agent of these queues.
    Queues(Vec<QueueId>),
    /// In the inbox of these queues' agents.
    Inbox(Vec<QueueId>),
    /// For this agent alone.
    Dedicated(AgentId),
}

/// How an agent came to own a conversation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum How {
    /// By an offer.
    Offer(OfferId),
    /// Pulled from the inbox.
    Pull,
    /// It was consulted about it, by this enquiry.
    Enquiry(ConversationId),
}

/// How an offer ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum OfferEnd {
    /// The agent took it.
    Accepted,
    /// The agent declined.
    Rejected {
        /// Its reason.
        reason: String,
    },
    /// Not answered in time.
    TimedOut,
    /// Withdrawn.
    Revoked(Revoked),
    /// Accepted, and then agent and customer were not connected.
    NotConnected {
        /// What the desk said; empty: nothing in time.
        reason: String,
    },
    /// It was a consultation, and is over; nobody missed anything.
    ConsultOver {
        /// Who ended it; the system at its deadline.
        by: By,
    },
}

/// Why an offer was withdrawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Revoked {
    /// The customer left.
    Abandoned,
    /// The conversation was closed.
    Closed,
    /// The conversation was moved.
    Transferred,
    /// The agent left available.
    Unavailable,
    /// The agent's lease was lost or its session closed.
    LeaseLost,
    /// The queue was paused or deleted, or the agent left it.
    QueueGone,
    /// The wait or transfer ended by a deadline.
    Expired,
    /// The customer is to be called back, and may have hung up.
    CalledBack,
    /// Another agent accepted it first.
    Taken,
}

/// Why a conversation waits again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Requeued {
    /// Its offer was rejected.
    Rejected,
    /// Its offer timed out.
    TimedOut,
    /// Its offer was withdrawn from the agent.
    Revoked,
    /// Its owner's lease was lost and the grace time passed.
    LeaseLost,
    /// Its owner was deleted or logged out.
    OwnerGone,
    /// It was transferred here.
    Transferred,
    /// A transfer failed and this was the fallback.
    Fallback,
    /// The dedicated agent did not come in time.
    DedicatedFallback,
    /// A rule of a queue's policy moved it here.
    Overflow,
    /// Its offer was accepted, and then agent and customer were not connected.
    NotConnected,
}

/// How a conversation ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ending {
    /// The contact ended and wrap-up, if any, is done.
    Completed {
        /// The outcome chosen.
        disposition: Option<String>,
    },
    /// The customer left before assignment.
    Abandoned,
    /// Closed explicitly.
    Closed {
        /// Why.
        reason: String,
        /// Who.
        by: By,
    },
    /// Waited longer than allowed, or its waiting place is gone.
    Expired,
    /// Its owner was lost and the channel's rule closes.
    OwnerLost,
    /// It is in another domain now.
    Moved {
        /// As this conversation.
        to: ConversationId,
    },
}

/// Why a transfer failed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransferFailure {
    /// The offer to the other agent ended like this.
    Offer(OfferEnd),
    /// The other domain refused it.
    Refused(crate::outcome::NotTaken),
    /// The other domain did not answer in time.
    Unanswered,
}
