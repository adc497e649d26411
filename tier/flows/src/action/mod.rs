//! The actions that rules and flows can run. Every text may contain placeholders.
//!
//! A `connection` is a name in a flow's file, and an id in a stored rule.

pub(crate) mod check;
mod texts;

use crate::facts::Fields;
use crate::format::{choice, part};
use crate::rule_variables::{NOTES, TRANSCRIPT};
use crate::template::Template;
use serde::{Deserialize, Serialize};

/// The kind and settings of an action.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[ts(rename = "RuleAction")]
#[expect(missing_docs, reason = "each variant's type has them")]
pub enum Action {
    Ticket(Ticket),
    Case(Case),
    Slack(Slack),
    Mail(Mail),
    Call(Call),
    Tag(Tag),
    Priority(Priority),
    Note(Note),
    Reply(Reply),
    Assign(Reassign),
    Fields(SetFields),
    State(SetState),
}

part! {
    /// Creates the conversation's ticket in Zendesk, or updates it. An empty setting is left alone.
    #[ts(rename = "TicketAction")]
    pub struct Ticket {
        connection: String,
        /// The subject of a new one.
        subject: String,
        /// Whether an existing one gets that subject too.
        replaces_subject: bool,
        /// A comment that is added.
        comment: String,
        /// Whether the requester sees the comment.
        is_public: bool,
        /// One of [`TICKET_STATUSES`].
        status: String,
        /// One of [`TICKET_PRIORITIES`].
        priority: String,
        /// The Zendesk agent who gets the ticket: a name, an e-mail address or an id.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        assignee: String,
        /// The name or id of its group.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        group: String,
        /// The name or id of its brand.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        brand: String,
        /// The name or id of its ticket form.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        form: String,
        /// The Zendesk agent who submits a new ticket and writes the comment. Empty for the connection's user.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        submitter: String,
        /// Tags that are added.
        tags: Vec<String>,
        /// Custom fields, by their numbers.
        fields: Fields,
    }

    /// Creates the conversation's case in Salesforce, or updates it. An empty setting is left alone.
    #[ts(rename = "CaseAction")]
    pub struct Case {
        connection: String,
        /// The subject of a new one.
        subject: String,
        /// Whether an existing one gets that subject too.
        replaces_subject: bool,
        description: String,
        status: String,
        origin: String,
        /// Further fields, by their API names.
        fields: Fields,
    }

    /// Posts to Slack.
    #[ts(rename = "SlackAction")]
    pub struct Slack {
        connection: String,
        /// Overrides the connection's channel; optional.
        channel: String,
        text: String,
    }

    /// Sends an e-mail.
    #[ts(rename = "MailAction")]
    pub struct Mail {
        connection: String,
        /// One address each.
        to: Vec<String>,
        subject: String,
        text: String,
    }

    /// Sends a webhook.
    #[ts(rename = "CallAction")]
    pub struct Call {
        connection: String,
        method: Method,
        /// The rest after the connection's address; optional.
        path: String,
        /// Further headers.
        headers: Fields,
        /// The fields of its JSON; none: the standard ones.
        body: Fields,
    }

    /// Changes the conversation's tags.
    #[ts(rename = "TagAction")]
    pub struct Tag {
        /// Those that it gets.
        add: Vec<String>,
        /// Those that it loses.
        remove: Vec<String>,
    }

    /// Sets the priority of the case, and of its conversation.
    #[ts(rename = "PriorityAction")]
    pub struct Priority {
        priority: u8,
    }

    /// Adds a note for the staff.
    #[ts(rename = "NoteAction")]
    pub struct Note {
        text: String,
    }

    /// Replies to the customer on the conversation's channel.
    #[ts(rename = "ReplyAction")]
    pub struct Reply {
        text: String,
    }

    /// Gives the case to another queue, another agent, or both.
    #[ts(rename = "AssignAction")]
    pub struct Reassign {
        /// A queue's id or name; optional.
        queue: String,
        /// An agent's id or name; optional.
        agent: String,
    }

    /// Sets fields of the case.
    #[ts(rename = "FieldsAction")]
    pub struct SetFields {
        /// By their names. An empty value removes its field.
        fields: Fields,
    }

    /// Moves the case to a state.
    #[ts(rename = "StateAction")]
    pub struct SetState {
        /// One of [`CASE_STATES`].
        state: String,
        /// For `pending` and `on_hold`: the time after which the case comes back by itself; 0: never.
        reminder_s: u32,
    }
}

choice! {
    /// The method of a call.
    #[ts(rename = "CallMethod")]
    pub enum Method {
        /// POST with JSON.
        Post,
        /// PUT with JSON.
        Put,
        /// PATCH with JSON.
        Patch,
        Get,
        Delete,
    }
}

/// The states of a case.
pub const CASE_STATES: [&str; 5] = ["open", "pending", "on_hold", "solved", "closed"];
/// Zendesk's statuses.
pub const TICKET_STATUSES: [&str; 6] = ["new", "open", "pending", "hold", "solved", "closed"];
/// Zendesk's priorities.
pub const TICKET_PRIORITIES: [&str; 4] = ["low", "normal", "high", "urgent"];

/// The long texts that must be read for a [`Context`](crate::rule::Context).
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Needs {
    /// The conversation's messages.
    pub transcript: bool,
    pub notes: bool,
}

impl Needs {
    /// Both texts.
    pub const ALL: Self = Self { transcript: true, notes: true };

    pub(crate) fn of(names: &[String]) -> Self {
        let has = |wanted| names.iter().any(|name| name == wanted);
        Self { transcript: has(TRANSCRIPT), notes: has(NOTES) }
    }
}

impl std::ops::BitOr for Needs {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self { transcript: self.transcript || other.transcript, notes: self.notes || other.notes }
    }
}

impl Default for Action {
    fn default() -> Self {
        Self::Note(Note::default())
    }
}

impl Action {
    /// Its `kind` in JSON.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Ticket(_) => "ticket",
            Self::Case(_) => "case",
            Self::Slack(_) => "slack",
            Self::Mail(_) => "mail",
            Self::Call(_) => "call",
            Self::Tag(_) => "tag",
            Self::Priority(_) => "priority",
            Self::Note(_) => "note",
            Self::Reply(_) => "reply",
            Self::Assign(_) => "assign",
            Self::Fields(_) => "fields",
            Self::State(_) => "state",
        }
    }

    /// The name of the service that its connection must be of; none if it stays within the product.
    #[must_use]
    pub fn service(&self) -> Option<&'static str> {
        match self {
            Self::Ticket(_) => Some("zendesk"),
            Self::Case(_) => Some("salesforce"),
            Self::Slack(_) => Some("slack"),
            Self::Mail(_) => Some("mail"),
            Self::Call(_) => Some("http"),
            Self::Tag(_) | Self::Priority(_) | Self::Note(_) | Self::Reply(_) => None,
            Self::Assign(_) | Self::Fields(_) | Self::State(_) => None,
        }
    }

    /// Its connection; none if it stays within the product.
    #[must_use]
    pub fn connection(&self) -> Option<&str> {
        match self {
            Self::Ticket(Ticket { connection, .. })
            | Self::Case(Case { connection, .. })
            | Self::Slack(Slack { connection, .. })
            | Self::Mail(Mail { connection, .. })
            | Self::Call(Call { connection, .. }) => Some(connection),
            Self::Tag(_) | Self::Priority(_) | Self::Note(_) | Self::Reply(_) => None,
            Self::Assign(_) | Self::Fields(_) | Self::State(_) => None,
        }
    }

    /// The same, to put an id in place of a name.
    pub fn connection_mut(&mut self) -> Option<&mut String> {
        match self {
            Self::Ticket(Ticket { connection, .. })
            | Self::Case(Case { connection, .. })
            | Self::Slack(Slack { connection, .. })
            | Self::Mail(Mail { connection, .. })
            | Self::Call(Call { connection, .. }) => Some(connection),
            Self::Tag(_) | Self::Priority(_) | Self::Note(_) | Self::Reply(_) => None,
            Self::Assign(_) | Self::Fields(_) | Self::State(_) => None,
        }
    }

    /// The tags that it adds and that must be in the workspace's list, as far as no placeholder names them.
    pub(crate) fn listed_tags(&self) -> impl Iterator<Item = &String> {
        let added = if let Self::Tag(tag) = self { &tag.add[..] } else { &[] };
        added.iter().filter(|name| !name.is_empty() && !check::has_placeholder(name))
    }

    /// The long texts that its placeholders name.
    #[must_use]
    pub fn needs(&self) -> Needs {
        let templates = self.texts().into_iter().filter_map(|(_, text)| Template::read(text).ok());
        let names: Vec<String> = templates.flat_map(|template| template.dotted_names()).collect();
        Needs::of(&names)
    }
}
