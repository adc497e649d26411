//! What a source delivers, in our terms. Each `id` is the source's own, and times follow RFC 3339.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The kinds of things that an import counts, in the order in which it brings them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Thing {
    Queue,
    Person,
    Field,
    Tag,
    Macro,
    Article,
    Company,
    Contact,
    Case,
}

impl Thing {
    /// Its word for one, and for several.
    pub(crate) fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::Queue => ("queue", "Queues"),
            Self::Person => ("person", "People"),
            Self::Field => ("field", "Fields"),
            Self::Tag => ("tag", "Listed tags"),
            Self::Macro => ("macro", "Macros"),
            Self::Article => ("article", "Articles"),
            Self::Company => ("company", "Companies"),
            Self::Contact => ("contact", "Contacts"),
            Self::Case => ("case", "Cases"),
        }
    }
}

/// A record that is not imported.
pub(crate) struct LeftOut {
    pub(crate) thing: Thing,
    pub(crate) id: String,
    /// Empty for customers and their cases.
    pub(crate) name: String,
    pub(crate) reason: String,
}

impl LeftOut {
    pub(crate) fn new(thing: Thing, id: impl ToString, name: &str, reason: impl ToString) -> Self {
        Self { thing, id: id.to_string(), name: name.to_owned(), reason: reason.to_string() }
    }
}

/// The small sets, which every run reads whole.
pub(crate) struct Setup {
    pub(crate) groups: Vec<Group>,
    pub(crate) agents: Vec<Agent>,
    pub(crate) fields: Vec<Field>,
    /// The most used first.
    pub(crate) tags: Vec<String>,
    pub(crate) macros: Vec<Macro>,
    pub(crate) left_out: Vec<LeftOut>,
}

/// The sizes of the large sets.
pub(crate) struct Totals {
    pub(crate) companies: u64,
    pub(crate) contacts: u64,
    pub(crate) tickets: u64,
    pub(crate) highest_ticket_number: u64,
    /// What the source's rate limit allows, if it tells.
    pub(crate) tickets_per_minute: Option<u64>,
}

pub(crate) struct Group {
    pub(crate) id: String,
    pub(crate) name: String,
}

pub(crate) struct Agent {
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) email: String,
    pub(crate) group_ids: Vec<String>,
    pub(crate) is_administrator: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Entity {
    Case,
    Contact,
    Company,
}

impl Entity {
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Case => "case",
            Self::Contact => "contact",
            Self::Company => "company",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum FieldKind {
    Text,
    Number,
    Date,
    Choice,
    YesNo,
}

#[derive(Clone)]
pub(crate) struct Field {
    /// Unique among the fields of all entities.
    pub(crate) id: String,
    pub(crate) entity: Entity,
    pub(crate) label: String,
    pub(crate) kind: FieldKind,
    pub(crate) choices: Vec<String>,
    pub(crate) is_active: bool,
}

/// Values as people read them, by their fields' ids. A field without a value has no entry.
pub(crate) type Values = BTreeMap<String, String>;

pub(crate) struct Macro {
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) effect: MacroEffect,
    /// How it differs from the original.
    pub(crate) remarks: Vec<String>,
}

/// Its texts have our placeholders.
#[derive(Default)]
pub(crate) struct MacroEffect {
    pub(crate) text: Option<String>,
    pub(crate) is_note: bool,
    pub(crate) added_tags: Vec<String>,
    pub(crate) removed_tags: Vec<String>,
    /// An empty value clears its field.
    pub(crate) values: Values,
    pub(crate) priority: Option<u8>,
    pub(crate) group_id: Option<String>,
    pub(crate) agent_id: Option<String>,
    pub(crate) state: Option<CaseState>,
}

pub(crate) struct Article {
    /// Its slug here too.
    pub(crate) id: String,
    pub(crate) category: Category,
    pub(crate) is_public: bool,
    /// In Markdown. The original comes first.
    pub(crate) texts: Vec<knowledge::formats::files::FileText>,
    /// Those that the source holds. Each one's name is its address as the texts have it.
    pub(crate) pictures: Vec<File>,
    /// What is left out of it.
    pub(crate) remarks: Vec<String>,
}

#[derive(Clone, Default, Serialize)]
pub(crate) struct Category {
    pub(crate) name: String,
    pub(crate) translations: BTreeMap<String, String>,
}

pub(crate) struct Company {
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) email_domains: Vec<String>,
    pub(crate) values: Values,
}

#[derive(Clone, Default)]
pub(crate) struct Contact {
    pub(crate) id: String,
    pub(crate) name: String,
    /// The main address comes first.
    pub(crate) emails: Vec<String>,
    pub(crate) phones: Vec<String>,
    pub(crate) external_id: Option<String>,
    pub(crate) company_id: Option<String>,
    pub(crate) values: Values,
    /// What is left out of it.
    pub(crate) remarks: Vec<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum CaseState {
    Open,
    Pending,
    OnHold,
    Solved,
    Closed,
}

pub(crate) struct Ticket {
    /// It is its id too.
    pub(crate) number: u64,
    pub(crate) requester: Contact,
    pub(crate) company_id: Option<String>,
    pub(crate) cc: Vec<String>,
    pub(crate) subject: String,
    pub(crate) state: CaseState,
    pub(crate) created_at: String,
    pub(crate) updated_at: String,
    pub(crate) group_id: Option<String>,
    pub(crate) agent_id: Option<String>,
    pub(crate) priority: u8,
    pub(crate) values: Values,
    pub(crate) tags: Vec<String>,
    pub(crate) rating: Option<Rating>,
    pub(crate) linked_numbers: Vec<u64>,
    pub(crate) email_message_ids: Vec<String>,
    /// The oldest comes first.
    pub(crate) messages: Vec<Message>,
}

#[derive(Serialize)]
pub(crate) struct Rating {
    pub(crate) score: u8,
    pub(crate) comment: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum MessageKind {
    Customer,
    Agent,
    Note,
}

/// It is serialised as the REST API takes it.
#[derive(Serialize)]
pub(crate) struct Message {
    #[serde(rename = "external_id")]
    pub(crate) id: String,
    pub(crate) kind: MessageKind,
    pub(crate) author_name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) author_email: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) cc: Vec<String>,
    pub(crate) text: String,
    /// It shows one of its files by `src="ADDRESS"`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) html: Option<String>,
    /// Those that are still to be copied.
    #[serde(skip)]
    pub(crate) files: Vec<File>,
    /// Those that have been uploaded.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) file_ids: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) missing_files: Vec<String>,
    pub(crate) sent_at: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) email_message_id: Option<String>,
}

#[derive(Default)]
pub(crate) struct File {
    pub(crate) name: String,
    pub(crate) address: String,
    pub(crate) size_bytes: Option<usize>,
    /// The reason for not even trying to fetch it.
    pub(crate) obstacle: Option<&'static str>,
}

/// A name with single spaces, as the server stores it.
pub(crate) fn on_one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
