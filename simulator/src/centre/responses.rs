//! The fields of the tier's responses that the generator reads.

use serde::Deserialize;

/// An answer whose content does not matter.
pub(super) type Ignored = serde::de::IgnoredAny;

#[derive(Debug, Clone, Deserialize)]
pub(super) struct Identified {
    pub(super) id: String,
}

/// A conversation in a list.
#[derive(Debug, Clone, Deserialize)]
pub(super) struct Row {
    pub(super) id: String,
    /// The cluster's id; empty while a flow has it.
    pub(super) routing: String,
    pub(super) contact: String,
    /// Release 6142e26c has no cases.
    #[serde(default)]
    pub(super) case_id: String,
    pub(super) queue: String,
    pub(super) stage: String,
    #[serde(default)]
    pub(super) call: Option<Ignored>,
}

#[derive(Debug, Deserialize)]
pub(super) struct Offer {
    pub(super) id: String,
    #[serde(default)]
    pub(super) is_call: bool,
}

/// The part of the directory that names the rest.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Directory {
    /// The hash of the shared part. Releases up to 64c82415 send that part itself.
    pub(super) shared: String,
}

#[derive(Debug, Clone, Deserialize)]
pub(super) struct Page {
    pub(super) rows: Vec<Row>,
    pub(super) next: Option<serde_json::Value>,
}

#[derive(Debug, Deserialize)]
pub(super) struct Live {
    pub(super) conversations: Page,
}

#[derive(Debug, Deserialize)]
pub(super) struct Message {
    pub(super) number: i64,
    pub(super) author: String,
    #[serde(default)]
    pub(super) text: String,
}

/// A frame of any socket. That of a ping is empty.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct News {
    #[serde(rename = "type")]
    pub(super) kind: Kind,
    pub(super) problem: Option<Problem>,
    /// Of a desk.
    pub(super) status: String,
    pub(super) epoch: u64,
    pub(super) presence: String,
    pub(super) offers: Vec<Offer>,
    pub(super) work: Vec<Row>,
    /// Of a directory.
    pub(super) directory: Directory,
    /// Of a thread.
    pub(super) tag: u64,
    pub(super) thread: String,
    pub(super) change: i64,
    pub(super) messages: Vec<Message>,
    /// Of an inbox. Release 6142e26c sends only a hint.
    pub(super) update: Option<InboxUpdate>,
}

/// An inbox, with the rows that the update before it lacked.
#[derive(Debug, Deserialize)]
pub(super) struct InboxUpdate {
    pub(super) oldest: InboxPage,
    pub(super) newest: Option<InboxPage>,
    pub(super) rows: Vec<Row>,
}

#[derive(Debug, Deserialize)]
pub(super) struct InboxPage {
    pub(super) ids: Vec<String>,
    pub(super) next: Option<Ignored>,
}

#[derive(Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Kind {
    #[default]
    Ping,
    Desk,
    Thread,
    Inbox,
    Directory,
    Changes,
    Refused,
    #[serde(other)]
    Other,
}

/// The body of a refusal.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct Problem {
    pub(super) reason: String,
    pub(super) message: String,
}
