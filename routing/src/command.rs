//! The commands of the routing core. Each is implemented by a file in `commands/`.

mod level;
mod transfer;

pub use transfer::{Crossing, Incoming, MovePart, Recall, TransferFallback, TransferTarget};

use crate::criteria::{Criteria, Skill};
use crate::settings::{
    AcceptMode, AgentSettings, DomainSetting, DomainSettings, QueueSetting, QueueSettings, TouchpointSettings,
};
use crate::{
    AccountId, AgentId, ConversationId, Epoch, OfferId, Points, Priority, QueueId, Span, TouchpointId,
};
use serde::{Deserialize, Serialize};

/// One desk: an agent and the epoch of its session.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Desk {
    /// The agent.
    pub agent: AgentId,
    /// The session's epoch; an older one than the agent's present is refused.
    pub epoch: Epoch,
}

/// The author of an action.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum By {
    /// The core itself: a deadline, a rule.
    System,
    /// The customer.
    Customer,
    /// An agent at a desk.
    Agent(Desk),
    /// A supervisor or administrator, by name as authenticated.
    Supervisor(String),
}

/// An agent's intent.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Intent {
    /// Takes offers.
    Available,
    /// Takes none, for this reason.
    Unavailable {
        /// The reason, for people and statistics.
        reason: String,
    },
    /// Takes no more; when the last work is done, `Unavailable` with this reason.
    Draining {
        /// The reason after.
        next: String,
    },
}

/// Why an agent declined.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decline {
    /// For people and statistics; and the domain may say for how long it excludes.
    pub reason: String,
}

/// A customer's conversation as it arrives.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrival {
    /// The touchpoint reached.
    pub touchpoint: TouchpointId,
    /// The customer, in the caller's own terms (number, address, id).
    pub customer: String,
    /// The caller's own reference for this conversation; may be empty.
    pub reference: String,
    /// Overrides the touchpoint's priority.
    pub priority: Option<Priority>,
    /// The closed conversation this one continues, if any. If the customer left that one a moment ago, this one has its
    /// place: see [`crate::callback::CallbackSettings::resume_within`].
    pub continues: Option<ConversationId>,
    /// Overrides the touchpoint's criteria; without steps it has none.
    pub criteria: Option<Criteria>,
    /// Overrides the channel's weight, within the domain's bounds.
    pub weight: Option<Points>,
    /// Overrides the touchpoint's queues or its dedicated agent, unless empty.
    pub queues: Vec<QueueId>,
    /// Overrides the touchpoint's accept mode. At an inbox touchpoint the conversation is offered instead.
    pub accept: Option<AcceptMode>,
    /// The agent that starts it, and owns it at once. Its queues count for the wrap-up, and if that agent is lost.
    pub owner: Option<Desk>,
    /// While its contact lasts, a lost lease does not take it from its owner. Whoever starts it watches the owner's own
    /// connection to the customer, such as a phone, and moves it if that fails.
    pub stays_with_agent: bool,
    /// Its owner gets it whatever that agent's channels, load and other work are, as a call for help needs.
    pub ignores_capacity: bool,
}

impl Arrival {
    /// A customer at a touchpoint, routed by that touchpoint's settings.
    #[must_use]
    pub fn new(touchpoint: TouchpointId, customer: String) -> Self {
        Self {
            touchpoint,
            customer,
            reference: String::new(),
            priority: None,
            continues: None,
            criteria: None,
            weight: None,
            queues: Vec::new(),
            accept: None,
            owner: None,
            stays_with_agent: false,
            ignores_capacity: false,
        }
    }
}

/// Everything that can be asked of a shard. Variants only grow at the end: they are in logs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Command {
    // ----- of the shard; `Request::domain` is `DomainId::SHARD` -----
    /// Expires what is due, in every domain. Proposed by the leader at `next_deadline`.
    Tick,
    /// Goes on with work a former entry left over.
    Continue,
    /// Raises the apply level. Lowering it is refused.
    SetLevel {
        /// The new level.
        level: u32,
    },

    // ----- configuration -----
    /// Makes `Request::domain`, whose id the meta group minted. Again with the same content: done.
    CreateDomain {
        /// Whose it is.
        account: AccountId,
        /// How it works.
        settings: DomainSettings,
    },
    /// Changes some settings of a domain, all or none of them. By a supervisor.
    ChangeDomain {
        /// The new values, each setting once.
        settings: Vec<DomainSetting>,
        /// Who did it.
        by: By,
    },
    /// Replaces a domain's [basic](DomainSetting::is_basic) settings; the others stay.
    UpdateDomain {
        /// The complete new settings.
        settings: DomainSettings,
    },
    /// Makes a queue.
    CreateQueue {
        /// How it works.
        settings: QueueSettings,
    },
    /// Changes some settings of a queue, all or none of them. By a supervisor.
    ChangeQueue {
        /// Which.
        queue: QueueId,
        /// The new values, each setting once.
        settings: Vec<QueueSetting>,
        /// Who did it.
        by: By,
    },
    /// Replaces a queue's [basic](QueueSetting::is_basic) settings; the others stay.
    UpdateQueue {
        /// Which.
        queue: QueueId,
        /// The complete new settings.
        settings: QueueSettings,
    },
    /// Stops offers from a queue, or lets them go on.
    PauseQueue {
        /// Which.
        queue: QueueId,
        /// Whether it is paused from now on.
        paused: bool,
        /// Who did it.
        by: By,
    },
    /// Deletes a queue. What waits in no other queue is closed as expired; agents leave it.
    /// Refused while a touchpoint routes to it.
    DeleteQueue {
        /// Which.
        queue: QueueId,
    },
    /// Makes an agent, unavailable and without a session.
    CreateAgent {
        /// How it works.
        settings: AgentSettings,
    },
    /// Replaces an agent's settings. Work in hand stays.
    UpdateAgent {
        /// Which.
        agent: AgentId,
        /// The complete new settings.
        settings: AgentSettings,
    },
    /// Deletes an agent; its work waits again in its queues at its original age. Refused while a
    /// touchpoint is dedicated to it.
    DeleteAgent {
        /// Which.
        agent: AgentId,
    },
    /// Makes a touchpoint.
    CreateTouchpoint {
        /// How it works.
        settings: TouchpointSettings,
    },
    /// Replaces a touchpoint's settings; conversations under way keep what they started with.
    UpdateTouchpoint {
        /// Which.
        touchpoint: TouchpointId,
        /// The complete new settings; the channel must stay.
        settings: TouchpointSettings,
    },
    /// Deletes a touchpoint; conversations under way go on.
    DeleteTouchpoint {
        /// Which.
        touchpoint: TouchpointId,
    },

    // ----- sessions and presence -----
    /// A desk connects: raises the epoch, makes the lease live. Work in hand and live offers stay,
    /// and belong to the new epoch.
    OpenSession {
        /// Which agent.
        agent: AgentId,
    },
    /// A desk disconnects on purpose: unavailable, offers revoked, lease lost with its grace.
    CloseSession {
        /// The desk.
        desk: Desk,
    },
    /// The leader heard nothing from the desk for the lease time. A newer epoch makes it stale.
    LoseLease {
        /// The desk.
        desk: Desk,
    },
    /// Sets an agent's intent. `by` is the agent's own desk or a supervisor.
    SetPresence {
        /// Which agent.
        agent: AgentId,
        /// The new intent.
        intent: Intent,
        /// Who did it.
        by: By,
    },
    /// A supervisor ends an agent's session; its work waits again at its original age.
    LogOut {
        /// Which agent.
        agent: AgentId,
        /// Who did it.
        by: By,
    },

    // ----- conversations -----
    /// A conversation arrives.
    Start(Arrival),
    /// The customer left before assignment: terminal. After assignment the contact ends instead.
    Abandon {
        /// Which.
        conversation: ConversationId,
    },
    /// The agent takes an offer.
    Accept {
        /// The desk.
        desk: Desk,
        /// The offer.
        offer: OfferId,
    },
    /// The agent declines an offer.
    Reject {
        /// The desk.
        desk: Desk,
        /// The offer.
        offer: OfferId,
        /// Why.
        decline: Decline,
    },
    /// The agent pulls from the inbox. First wins, the others get `Taken`.
    Assign {
        /// The desk.
        desk: Desk,
        /// Which.
        conversation: ConversationId,
    },
    /// The contact is over; wrap-up starts, or the conversation closes where there is none.
    EndContact {
        /// Which.
        conversation: ConversationId,
        /// The owner's desk, the customer or a supervisor.
        by: By,
    },
    /// Ends the wrap-up.
    Complete {
        /// The owner's desk.
        desk: Desk,
        /// Which.
        conversation: ConversationId,
        /// Outcome from the queue's list, or free text where the list is empty.
        disposition: Option<String>,
        /// Free text.
        notes: String,
    },
    /// Moves a conversation inside the domain, or to another of the account. By its owner or a supervisor.
    Transfer {
        /// Which.
        conversation: ConversationId,
        /// Where to.
        target: TransferTarget,
        /// For targets that can refuse.
        fallback: TransferFallback,
        /// Who did it.
        by: By,
        /// Replaces its criteria; without steps it has none from now on.
        criteria: Option<Criteria>,
    },
    /// Closes a conversation in any live state. Its owner may do so; while it has no owner, any caller except an agent
    /// may.
    Close {
        /// Which.
        conversation: ConversationId,
        /// Why.
        reason: String,
        /// Who did it.
        by: By,
    },
    /// A supervisor closes a conversation; always succeeds on a live one.
    ForceClose {
        /// Which.
        conversation: ConversationId,
        /// Why.
        reason: String,
        /// Who did it.
        by: By,
    },
    /// Changes the priority of a waiting conversation in place; its age stays.
    Reprioritise {
        /// Which.
        conversation: ConversationId,
        /// The new priority.
        priority: Priority,
        /// Who did it.
        by: By,
    },

    // ----- for tests of the fault path; nodes refuse it unless started to allow it -----
    /// Panics while applying, to show that only this domain is quarantined.
    Panic {
        /// The message.
        message: String,
    },

    // ----- between domains; made by the cluster, never by callers -----
    /// A conversation comes from another domain. Again: the answer of the first time.
    Arrive(Box<Incoming>),
    /// A transfer is called back: what has not arrived never will; what has, ends as the recall says.
    Withdraw {
        /// Which transfer.
        crossing: Crossing,
        /// Why.
        recall: Recall,
    },
    /// What became of a transfer to another domain.
    Settle {
        /// The conversation that was to leave.
        conversation: ConversationId,
        /// The transfer's number.
        number: u64,
        /// The recall that was sent, if any.
        recall: Option<Recall>,
        /// What the other domain answered.
        landing: crate::outcome::Landing,
    },
    /// A step of a domain's move from one shard to another; to the shard, not to the domain.
    Move(Box<MovePart>),

    // ----- skills and criteria -----
    /// Replaces what an agent can. Names that are new become known in the domain. By a supervisor.
    SetSkills {
        /// Which.
        agent: AgentId,
        /// Its skills, at most 64, each once.
        skills: Vec<Skill>,
        /// Who did it.
        by: By,
    },
    /// Replaces what conversations that arrive at a touchpoint ask for, where they bring nothing of their
    /// own. Those under way keep what they started with. By a supervisor.
    SetCriteria {
        /// Which.
        touchpoint: TouchpointId,
        /// What they ask for.
        criteria: Criteria,
        /// Who did it.
        by: By,
    },
    /// Replaces the criteria of a waiting conversation in place, to start with their first step; its age stays. By a
    /// supervisor.
    ChangeCriteria {
        /// Which.
        conversation: ConversationId,
        /// What it asks for from now on.
        criteria: Criteria,
        /// Who did it.
        by: By,
    },

    // ----- handling -----
    /// The second step of an accept: agent and customer are connected, and the conversation is the agent's.
    Connected {
        /// The desk.
        desk: Desk,
        /// The offer that was accepted.
        offer: OfferId,
    },
    /// The connection was not made: a miss of the agent's, and the conversation waits again.
    ConnectFailed {
        /// The desk.
        desk: Desk,
        /// The offer that was accepted.
        offer: OfferId,
        /// Why, up to 256 bytes.
        reason: String,
    },
    /// An assigned conversation waits on its customer from now on, or no longer does. By its owner or a supervisor;
    /// a customer only wakes it. Again: done.
    SetIdle {
        /// Which.
        conversation: ConversationId,
        /// Whether it waits on its customer.
        idle: bool,
        /// Who did it.
        by: By,
    },
    /// A wrap-up lasts longer, by its owner or a supervisor.
    ExtendWrapUp {
        /// Which.
        conversation: ConversationId,
        /// By how much, 1 s up to what the domain's handling leaves.
        longer: Span,
        /// Who did it.
        by: By,
    },

    // ----- callbacks -----
    /// A conversation that waits in line, or rings, is to be called back: it keeps its place, and its customer may
    /// hang up.
    RequestCallback {
        /// Which.
        conversation: ConversationId,
        /// Where the customer is to be reached, in the caller's own terms, at most 64 bytes; empty: as it came.
        contact: String,
        /// Nobody is offered it for so long, less than the domain's `expires_after`.
        not_before: Option<Span>,
    },
    /// The customer is not to be called back any more: it ends, as abandoned.
    CancelCallback {
        /// Which.
        conversation: ConversationId,
    },

    // ----- consultations -----
    /// The owner asks another agent before it transfers the conversation, or instead. The agent is offered a part in
    /// it; who owns it stays. By the owner or a supervisor.
    Consult {
        /// Which; it is assigned.
        conversation: ConversationId,
        /// Who is asked.
        agent: AgentId,
        /// How long that may last once the agent has accepted, 1 s to 4 h.
        lasts: Span,
        /// Who did it.
        by: By,
    },
    /// The consultation is over, or is not to start; the owner keeps the conversation. By the owner, a supervisor, or
    /// the agent who was asked and has accepted.
    EndConsult {
        /// Which.
        conversation: ConversationId,
        /// Who did it.
        by: By,
    },
    /// The agent who is consulted has the conversation from now on: it is a transfer. By the owner or a supervisor.
    CompleteConsult {
        /// Which.
        conversation: ConversationId,
        /// Who did it.
        by: By,
    },

    // ----- weights of conversations' own -----
    /// A conversation has another weight from now on: what its owner holds for it follows at once, a live offer stays as
    /// it was made. By its owner or a supervisor.
    ChangeWeight {
        /// Which; it waits, or is assigned.
        conversation: ConversationId,
        /// Within the domain's bounds for its channel; `None`: its channel's.
        weight: Option<Points>,
        /// Who did it.
        by: By,
    },

    // ----- presence -----
    /// Reports user activity at the desk.
    NoteActivity {
        /// The desk.
        desk: Desk,
    },
    /// As `SetPresence` by a supervisor, and the agent's desk may set nothing else until that is said by one.
    ForcePresence {
        /// Whose.
        agent: AgentId,
        /// What it means to do from now on.
        intent: Intent,
        /// Who did it.
        by: By,
    },

    // ----- who configures -----
    /// A change of configuration with who makes it, for the event right before that of the change. By a supervisor.
    Configure {
        /// Makes, changes or deletes a queue, an agent or a touchpoint, or changes the domain.
        change: Box<Command>,
        /// The author. It is not part of the request's content, so a retry may name another author.
        by: By,
    },

    // ----- enquiries -----
    /// The owner consults a queue: its next available agent is offered an enquiry, a conversation of its own that waits
    /// there like any other and ends with this one. [`Command::EndConsult`] ends it; once an agent has it,
    /// [`Command::CompleteConsult`] gives that agent this conversation. By the owner or a supervisor.
    ConsultQueue {
        /// Which; it is assigned, and no enquiry itself.
        conversation: ConversationId,
        /// Who is asked.
        queue: QueueId,
        /// Who did it.
        by: By,
    },
}

impl Command {
    /// Whether it makes, changes or deletes a queue, an agent or a touchpoint, or changes the domain's settings.
    #[must_use]
    pub fn is_configuration(&self) -> bool {
        matches!(
            self,
            Self::UpdateDomain { .. }
                | Self::CreateQueue { .. }
                | Self::UpdateQueue { .. }
                | Self::DeleteQueue { .. }
                | Self::CreateAgent { .. }
                | Self::UpdateAgent { .. }
                | Self::DeleteAgent { .. }
                | Self::CreateTouchpoint { .. }
                | Self::UpdateTouchpoint { .. }
                | Self::DeleteTouchpoint { .. }
        )
    }
}
