//! The data that a rule's condition and placeholders read.

use crate::facts::{Facts, Variables};
use crate::format::choice;

choice! {
    /// The event that triggers actions.
    #[ts(rename = "RuleEvent")]
    pub enum Event {
        /// A conversation has started.
        Started,
        /// An agent has taken it.
        Assigned,
        /// It has gone to another agent or queue.
        Transferred,
        /// It has ended.
        Ended,
        /// Its customer has rated it.
        Rated,
        /// Its customer has waited too long for a reply.
        Overdue,
        /// A message has not reached its customer.
        DeliveryFailed,
        /// A queue has passed a threshold. There is no conversation.
        Queue,
        /// An agent has run the rule.
        Manual,
        /// A flow has reached an action step.
        Flow,
        /// A customer's message has arrived.
        Message,
        /// A case has entered another state.
        StateChanged,
        /// A field of a case has changed, or its priority, owner, queue, company or subject.
        FieldChanged,
        /// A case's deadline is near, or was missed.
        Deadline,
        /// A case has stayed in one state for a time.
        TimePassed,
        /// A case has been created.
        CaseCreated,
    }
}

impl Event {
    /// All events.
    pub const ALL: [Self; 16] = [
        Self::Started,
        Self::Assigned,
        Self::Transferred,
        Self::Ended,
        Self::Rated,
        Self::Overdue,
        Self::DeliveryFailed,
        Self::Queue,
        Self::Manual,
        Self::Flow,
        Self::Message,
        Self::StateChanged,
        Self::FieldChanged,
        Self::Deadline,
        Self::TimePassed,
        Self::CaseCreated,
    ];

    /// Its name in JSON, in conditions and in the store.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Started => "started",
            Self::Assigned => "assigned",
            Self::Transferred => "transferred",
            Self::Ended => "ended",
            Self::Rated => "rated",
            Self::Overdue => "overdue",
            Self::DeliveryFailed => "delivery_failed",
            Self::Queue => "queue",
            Self::Manual => "manual",
            Self::Flow => "flow",
            Self::Message => "message",
            Self::StateChanged => "state_changed",
            Self::FieldChanged => "field_changed",
            Self::Deadline => "deadline",
            Self::TimePassed => "time_passed",
            Self::CaseCreated => "case_created",
        }
    }
}

/// All that a rule can name. An unknown text is empty, and an unknown number is `None`.
#[derive(Debug, Clone, Default, PartialEq)]
#[allow(missing_docs)]
pub struct Context {
    /// The data that flows can read too.
    pub facts: Facts,
    /// The variables of the conversation's run.
    pub vars: Variables,
    /// The customer's last message.
    pub message: String,
    /// The cause.
    pub event: Event,
    pub conversation: Conversation,
    pub agent: Agent,
    /// The name of its disposition.
    pub disposition: String,
    /// Its notes, as text.
    pub notes: String,
    /// Its messages, as text.
    pub transcript: String,
    /// The address of its history; for a queue, that of Live.
    pub link: String,
    pub rating: Rating,
    /// The reason why a delivery has failed.
    pub failure: String,
    /// The queue that has passed a threshold.
    pub queue: Queue,
    /// The conversation's ticket in Zendesk.
    pub ticket: Record,
    /// Its case in Salesforce.
    pub case: Record,
    /// The deadline that is near, or was missed.
    pub deadline: Deadline,
}

/// A deadline of an SLA policy.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Deadline {
    /// `first_reply`, `next_reply` or `resolution`.
    pub target: String,
    /// As in RFC 3339.
    pub due_at: String,
}

/// A conversation at the moment of an event.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Conversation {
    pub id: String,
    /// The name of its queue.
    pub queue: String,
    pub priority: i64,
    /// `inbound`, `outbound` or `external`.
    pub direction: String,
    pub tags: Vec<String>,
    /// Its start, as in RFC 3339.
    pub started_at: String,
    /// Its wait for an agent.
    pub wait_s: Option<i64>,
    /// Its length so far.
    pub duration_s: Option<i64>,
    /// How it has ended, such as `completed`.
    pub ending: String,
}

/// An agent.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Agent {
    pub name: String,
    /// Its e-mail address.
    pub email: String,
}

/// A customer's rating.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Rating {
    /// From 1 to 5.
    pub score: Option<i64>,
    /// The customer's words.
    pub comment: String,
}

/// The statistics of a queue.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Queue {
    pub name: String,
    /// Its waiting conversations.
    pub waiting: i64,
    /// The wait of the oldest.
    pub longest_wait_s: i64,
    /// Its available agents.
    pub available: i64,
}

/// A ticket or a case.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Record {
    /// Its id at its service.
    pub id: String,
    /// The address of its page there.
    pub url: String,
}
