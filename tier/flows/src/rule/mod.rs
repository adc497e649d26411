//! Rules: a trigger, a condition and actions, in the language of flows.

mod check;
mod evaluation;
mod renaming;

pub use crate::action::Needs;
pub use crate::context::{Agent, Context, Conversation, Deadline, Event, Queue, Rating, Record};
pub use crate::rule_variables::{TERMS, Term, TermKind};
pub use check::{Known, RuleProblem, check};
pub use renaming::{QUEUE_NAMES, TOUCHPOINT_NAMES};

use crate::action::Action;
use crate::expression::Expression;
use crate::format::{choice, part};
use serde::{Deserialize, Serialize};

part! {
    /// A rule.
    pub struct Rule {
        name: String,
        /// When the rule is evaluated.
        trigger: Trigger,
        /// A CEL expression; empty: always.
        condition: String,
        /// In their order.
        actions: Vec<Action>,
    }
}

/// When a rule is evaluated.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(tag = "kind", rename_all = "snake_case", deny_unknown_fields)]
#[ts(rename = "RuleTrigger")]
pub enum Trigger {
    /// A conversation starts.
    #[default]
    Started,
    /// An agent takes it.
    Assigned,
    /// It goes to another agent or queue.
    Transferred,
    /// It ends.
    Ended,
    /// Its customer rates it.
    Rated,
    /// Its customer has waited for a reply.
    Overdue {
        /// That wait.
        #[serde(default)]
        after_s: u32,
    },
    /// A message does not reach its customer.
    DeliveryFailed,
    /// A queue passes a threshold.
    Queue {
        /// Their ids; none: all.
        #[serde(default)]
        queues: Vec<String>,
        /// The statistic that is watched.
        #[serde(default)]
        measure: Measure,
        /// The threshold.
        #[serde(default)]
        above: u32,
    },
    /// Only when an agent runs it.
    Manual,
    /// A customer's message arrives.
    Message,
    /// A case is created, by a first message or by a split.
    CaseCreated,
    /// A case enters a state.
    StateChanged {
        /// One of [`CASE_STATES`](crate::action::CASE_STATES); empty: any.
        #[serde(default)]
        state: String,
    },
    /// A field of a case changes.
    FieldChanged {
        /// A field's name, or `priority`, `owner`, `queue`, `company` or `subject`; empty: any.
        #[serde(default)]
        field: String,
    },
    /// A case's deadline is near.
    Deadline {
        /// Whether the rule waits until the deadline is missed.
        #[serde(default)]
        is_missed: bool,
    },
    /// A case has stayed in one state for a time.
    TimePassed {
        /// Any state but `closed`.
        #[serde(default)]
        state: String,
        /// That time.
        #[serde(default)]
        after_s: u32,
    },
}

choice! {
    /// A statistic of a queue.
    #[ts(rename = "RuleMeasure")]
    pub enum Measure {
        /// Its waiting conversations.
        Waiting,
        /// The wait of the oldest.
        LongestWaitS,
    }
}

impl Trigger {
    /// The event that it waits for.
    #[must_use]
    pub fn event(&self) -> Event {
        match self {
            Self::Started => Event::Started,
            Self::Assigned => Event::Assigned,
            Self::Transferred => Event::Transferred,
            Self::Ended => Event::Ended,
            Self::Rated => Event::Rated,
            Self::Overdue { .. } => Event::Overdue,
            Self::DeliveryFailed => Event::DeliveryFailed,
            Self::Queue { .. } => Event::Queue,
            Self::Manual => Event::Manual,
            Self::Message => Event::Message,
            Self::CaseCreated => Event::CaseCreated,
            Self::StateChanged { .. } => Event::StateChanged,
            Self::FieldChanged { .. } => Event::FieldChanged,
            Self::Deadline { .. } => Event::Deadline,
            Self::TimePassed { .. } => Event::TimePassed,
        }
    }

    /// Its `kind` in JSON.
    #[must_use]
    pub fn word(&self) -> &'static str {
        self.event().word()
    }
}

impl Rule {
    /// The long texts that its condition and its actions name.
    #[must_use]
    pub fn needs(&self) -> Needs {
        self.actions.iter().fold(self.condition_needs(), |needs, action| needs | action.needs())
    }

    /// Those of its condition alone.
    #[must_use]
    pub fn condition_needs(&self) -> Needs {
        Expression::read(&self.condition).map(|read| Needs::of(&read.dotted_names())).unwrap_or_default()
    }
}
