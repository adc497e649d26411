//! The sealed part of a message.

use crate::files::File;
use crate::seal::Key;
use crate::{Result, ThreadId};
use channels::incoming::{Envelope, Mark};
use serde::{Deserialize, Serialize};

/// The place that a message's body is sealed for.
#[must_use]
pub fn place(thread: &ThreadId, number: i64) -> String {
    format!("{thread}/{number}")
}

/// The sealed part of a message.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct Body {
    /// The text, or an event's detail.
    pub text: String,
    /// The rest of a customer's text, which repeats older messages.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(as = "Option<String>", optional)]
    pub quote: String,
    /// The author's name, or the name that an event is about.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(as = "Option<String>", optional)]
    pub name: String,
    /// An event's type, such as `joined`.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(as = "Option<String>", optional)]
    pub event: String,
    /// The number of the message that an event is about, or that a letter quotes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub about: Option<i64>,
    /// The first of `files`: release 126654f knew one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub file: Option<File>,
    /// The attached files.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<File>>", optional)]
    pub files: Vec<File>,
    /// The text as HTML. It is stored like a file, so lists and sockets do not carry it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub html: Option<File>,
    /// The message as it came, such as a mail with its headers. It is stored like a file.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub original: Option<File>,
    /// Whether a letter passes on the message that it quotes, with its files.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub is_forward: bool,
    /// Its subject and recipients.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub envelope: Option<Envelope>,
    /// The sender's own time.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub written_at: Option<i64>,
    /// The provider's name for a content that cannot be shown.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(as = "Option<String>", optional)]
    pub unsupported: String,
    /// Remarks for staff.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<Mark>>", optional)]
    pub marks: Vec<Mark>,
}

impl Body {
    /// Unseals a stored body, which has either `file` or `files`.
    pub(crate) fn open(key: &Key, thread: &ThreadId, number: i64, sealed: Vec<u8>) -> Result<Self> {
        let mut body: Self = key.open_json(&place(thread, number), sealed)?;
        body.files.extend(body.file.take());
        body.file = body.files.first().cloned();
        Ok(body)
    }
}
