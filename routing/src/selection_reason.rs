//! The reason why an agent was selected for an offer, which is stored in the offer's event.

use crate::settings::PickPolicy;
use crate::view::Gate;
use crate::{AgentId, ConversationId, LogTime, Points, Priority};
use serde::{Deserialize, Serialize};

/// Why an agent was offered a conversation, as decided.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Picked {
    /// How the agent came to be the one.
    pub way: Way,
    /// The conversation's priority.
    pub priority: Priority,
    /// When the conversation arrived: with its priority, its rank.
    pub arrived_at: LogTime,
    /// Skills that it prefers and the agent has, counted from the first of its list.
    pub preferred: u8,
    /// Where the agent stood in the queue's order; `None` where no order was asked.
    pub order: Option<Order>,
    /// Agents who stood before it, had room and did not get it: the first [`Picked::SHOWN_MAX`], and why
    /// not. [`Gate::None`]: one passed every gate, but lacks a preferred skill that the winner has.
    pub passed_over: Vec<(AgentId, Gate)>,
    /// Who would have had it next: of the [`Picked::LOOKS_MAX`] with room after it in the order, those who
    /// could have had it too; [`Picked::SHOWN_MAX`] at most. Of those named, the rest of the list is looked at.
    pub next: Vec<Candidate>,
}

impl Picked {
    /// Agents passed over, and agents next in order, that are kept.
    pub const SHOWN_MAX: usize = 2;
    /// Agents looked at for those who are next.
    pub const LOOKS_MAX: usize = 4;

    /// A reason with no other candidates.
    #[must_use]
    pub fn by(way: Way, priority: Priority, arrived_at: LogTime) -> Self {
        let (passed_over, next) = (Vec::new(), Vec::new());
        Self { way, priority, arrived_at, preferred: 0, order: None, passed_over, next }
    }
}

/// The method by which an agent was selected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Way {
    /// The first of the queue's order, of those with the most preferred skills.
    Policy(PickPolicy),
    /// Nobody else could: it gave up the room that it held for this one.
    Held(ConversationId),
    /// The conversation names it, at this place of its list, from 1.
    Named(u8),
    /// The conversation is for it alone.
    Dedicated,
    /// A person chose the agent for a transfer.
    Transfer,
    /// A person chose the agent for a consultation. The conversation keeps its owner.
    Consult,
}

impl Way {
    /// Whether a person chose the agent. A person may override the limits of automatic routing.
    #[must_use]
    pub fn is_by_hand(self) -> bool {
        matches!(self, Self::Transfer | Self::Consult)
    }
}

/// An agent's sort value in a queue. Smaller values go first, except for proficiency.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Order {
    /// Idle since then.
    IdleSince(LogTime),
    /// Points taken, and idle since then.
    Load(u32, LogTime),
    /// The number of its last offer; 0: it had none.
    LastOffer(u64),
    /// Skills that it has, and idle since then.
    Skills(u32, LogTime),
    /// Levels of the skills asked for, in all (the larger, the sooner), and idle since then.
    Proficiency(u32, LogTime),
}

/// An agent who might have had it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Candidate {
    /// Who.
    pub agent: AgentId,
    /// Where it stood; `None` for one that the conversation names.
    pub order: Option<Order>,
}

/// An offer, as its event has it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offered {
    /// Which.
    pub conversation: ConversationId,
    /// The offer.
    pub offer: crate::OfferId,
    /// To whom.
    pub agent: AgentId,
    /// From which queue; `None` for dedicated work and direct transfers.
    pub queue: Option<crate::QueueId>,
    /// Points taken.
    pub weight: Points,
    /// Whether the desk confirms by itself.
    pub automatic: bool,
    /// When it becomes a miss.
    pub deadline: LogTime,
    /// How, for the desk.
    pub channel: crate::Channel,
    /// The customer, for the desk.
    pub customer: String,
}
