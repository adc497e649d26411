//! The variables that rules can use, with their types and the events at which they have values.

use crate::context::{Context, Event};
use crate::facts::Value;
use Event::{
    Assigned, CaseCreated, Deadline, DeliveryFailed, Ended, FieldChanged, Flow, Manual, Message, Overdue,
    Queue, Rated, Started, StateChanged, TimePassed, Transferred,
};
use serde::Serialize;

/// A name that conditions and placeholders can use.
#[derive(Debug, Clone, Copy, Serialize, ts_rs::TS)]
#[ts(rename = "RuleTerm")]
pub struct Term {
    /// Such as `agent.name`.
    pub name: &'static str,
    /// The type of its value.
    pub kind: TermKind,
    /// The events at which it can have a value.
    pub events: &'static [Event],
    /// Absent for a name that all steps of flows know.
    #[serde(skip)]
    read: Option<fn(&Context) -> Option<Value>>,
}

/// The type of a name's value.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "RuleTermKind")]
#[allow(missing_docs)]
pub enum TermKind {
    Text,
    /// A whole number.
    Number,
    /// Texts: a list in a condition, and joined by commas in a placeholder.
    List,
    /// Entries whose names follow after a dot.
    Map,
}

pub(crate) const TAGS: &str = "conversation.tags";
pub(crate) const NOTES: &str = "notes";
pub(crate) const TRANSCRIPT: &str = "transcript";

const ALWAYS: &[Event] = &Event::ALL;
const CONVERSATION: &[Event] = &[
    Started,
    Assigned,
    Transferred,
    Ended,
    Rated,
    Overdue,
    DeliveryFailed,
    Manual,
    Flow,
    Message,
    StateChanged,
    FieldChanged,
    Deadline,
    TimePassed,
    CaseCreated,
];
const UNDER_WAY: &[Event] = &[
    Assigned,
    Transferred,
    Ended,
    Rated,
    Overdue,
    DeliveryFailed,
    Manual,
    Message,
    StateChanged,
    FieldChanged,
    Deadline,
    TimePassed,
];
const OVER: &[Event] = &[Ended, Rated, Manual];
const RATED: &[Event] = &[Rated, Manual];

/// A term with the field of the [`Context`] that has its value.
macro_rules! term {
    ($name:expr, $kind:ident, $events:expr, $($field:ident).+) => {
        Term {
            name: $name,
            kind: TermKind::$kind,
            events: $events,
            read: Some(|context| context.$($field).+.as_value()),
        }
    };
}

const fn of_flows(name: &'static str, kind: TermKind) -> Term {
    Term { name, kind, events: CONVERSATION, read: None }
}

/// All names, in the order in which pages offer them.
pub static TERMS: &[Term] = &[
    of_flows("contact.name", TermKind::Text),
    of_flows("contact.email", TermKind::Text),
    of_flows("contact.phone", TermKind::Text),
    of_flows("contact.id", TermKind::Text),
    of_flows("contact.properties", TermKind::Map),
    of_flows("case.number", TermKind::Text),
    of_flows("case.state", TermKind::Text),
    of_flows("case.fields", TermKind::Map),
    of_flows("company.name", TermKind::Text),
    of_flows("company.fields", TermKind::Map),
    of_flows("channel", TermKind::Text),
    of_flows("touchpoint", TermKind::Text),
    of_flows("subject", TermKind::Text),
    of_flows("message", TermKind::Text),
    of_flows("page", TermKind::Text),
    of_flows("form", TermKind::Map),
    of_flows("data", TermKind::Map),
    of_flows("vars", TermKind::Map),
    term!("conversation.id", Text, CONVERSATION, conversation.id),
    term!("conversation.queue", Text, CONVERSATION, conversation.queue),
    term!("conversation.priority", Number, CONVERSATION, conversation.priority),
    term!("conversation.direction", Text, CONVERSATION, conversation.direction),
    term!(TAGS, List, CONVERSATION, conversation.tags),
    term!("conversation.started_at", Text, CONVERSATION, conversation.started_at),
    term!("conversation.wait_s", Number, UNDER_WAY, conversation.wait_s),
    term!("conversation.duration_s", Number, UNDER_WAY, conversation.duration_s),
    term!("conversation.ending", Text, OVER, conversation.ending),
    term!("agent.name", Text, UNDER_WAY, agent.name),
    term!("agent.email", Text, UNDER_WAY, agent.email),
    term!("disposition", Text, OVER, disposition),
    term!(NOTES, Text, CONVERSATION, notes),
    term!(TRANSCRIPT, Text, CONVERSATION, transcript),
    term!("link", Text, ALWAYS, link),
    term!("rating.score", Number, RATED, rating.score),
    term!("rating.comment", Text, RATED, rating.comment),
    term!("failure", Text, &[DeliveryFailed], failure),
    term!("deadline.target", Text, &[Deadline], deadline.target),
    term!("deadline.due_at", Text, &[Deadline], deadline.due_at),
    term!("queue.name", Text, &[Queue], queue.name),
    term!("queue.waiting", Number, &[Queue], queue.waiting),
    term!("queue.longest_wait_s", Number, &[Queue], queue.longest_wait_s),
    term!("queue.available", Number, &[Queue], queue.available),
    term!("ticket.id", Text, CONVERSATION, ticket.id),
    term!("ticket.url", Text, CONVERSATION, ticket.url),
    term!("case.id", Text, CONVERSATION, case.id),
    term!("case.url", Text, CONVERSATION, case.url),
    term!("event", Text, ALWAYS, event),
];

impl Term {
    /// The term with a name, or the map that has it as an entry.
    pub(crate) fn of(dotted: &str) -> Option<&'static Self> {
        TERMS.iter().find(|term| match dotted.strip_prefix(term.name) {
            Some(rest) => rest.is_empty() || (term.kind == TermKind::Map && rest.starts_with('.')),
            None => false,
        })
    }

    /// The term with a name that only rules and actions know.
    pub(crate) fn of_rules(dotted: &str) -> Option<&'static Self> {
        Self::of(dotted).filter(|term| term.read.is_some())
    }

    pub(crate) fn value(&self, context: &Context) -> Option<Value> {
        self.read?(context)
    }
}

trait AsValue {
    fn as_value(&self) -> Option<Value>;
}

impl AsValue for String {
    fn as_value(&self) -> Option<Value> {
        Some(Value::Text(self.clone()))
    }
}

impl AsValue for i64 {
    fn as_value(&self) -> Option<Value> {
        Some(Value::Whole(*self))
    }
}

impl AsValue for Option<i64> {
    fn as_value(&self) -> Option<Value> {
        self.map(Value::Whole)
    }
}

impl AsValue for Vec<String> {
    fn as_value(&self) -> Option<Value> {
        Some(Value::Text(self.join(", ")))
    }
}

impl AsValue for Event {
    fn as_value(&self) -> Option<Value> {
        Some(Value::Text(self.word().to_owned()))
    }
}
