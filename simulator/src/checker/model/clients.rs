//! The clients' requests, responses and notices.

use routing::{AgentId, ConversationId, OfferId};

/// What a client asked for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Asked {
    /// A conversation, with the client's own reference.
    Start {
        /// The reference, unique to the intent.
        reference: String,
    },
    /// To take an offer.
    Accept {
        /// Which.
        offer: OfferId,
        /// From whose desk.
        agent: AgentId,
        /// The desk's epoch.
        epoch: u64,
    },
    /// To say that agent and customer are connected.
    Connected {
        /// The offer that was accepted.
        offer: OfferId,
        /// From whose desk.
        agent: AgentId,
        /// The desk's epoch.
        epoch: u64,
    },
    /// To decline an offer.
    Reject {
        /// Which.
        offer: OfferId,
    },
    /// To end a contact.
    EndContact {
        /// Which.
        conversation: ConversationId,
    },
    /// To end a wrap-up.
    Complete {
        /// Which.
        conversation: ConversationId,
    },
    /// To tell that the customer left.
    Abandon {
        /// Which.
        conversation: ConversationId,
    },
    /// To change an agent's intent.
    Presence {
        /// Whose.
        agent: AgentId,
        /// To available.
        available: bool,
    },
}

/// An OK answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Answer {
    /// The domain's event sequence after the call.
    pub sequence: u64,
    /// The conversation named, if any.
    pub conversation: Option<ConversationId>,
    /// The offer named, if any.
    pub offer: Option<OfferId>,
}

/// How one attempt ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    /// Answered OK.
    Done(Answer),
    /// Refused for a reason that is the core's own and therefore the same on every retry.
    Refused(String),
    /// No answer, or one that says nothing about the command (overloaded, unavailable).
    Unknown,
}

/// One attempt of one intent. Retries are calls of their own with the same request id.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Call {
    /// The request id.
    pub request: u128,
    /// What was asked.
    pub asked: Asked,
    /// When it was sent, microseconds of the client's own clock.
    pub sent_us: u64,
    /// When the answer or the failure came.
    pub returned_us: u64,
    /// How it ended.
    pub outcome: Outcome,
}

/// A notice that a desk received.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notice {
    /// Whose desk.
    pub agent: AgentId,
    /// The desk's epoch.
    pub epoch: u64,
    /// Cursor after it.
    pub cursor: u64,
    /// What it said.
    pub said: NoticeKind,
}

/// The content of a notice.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NoticeKind {
    /// Everything before this cursor was shown again.
    Welcome,
    /// An offer.
    Offered(OfferId, ConversationId),
    /// A conversation is this desk's.
    Assigned(ConversationId),
    /// Something else.
    Other,
}
