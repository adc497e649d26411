//! The encrypted part of a message.

use crate::content::uploads::File;
use crate::encryption::Key;
use crate::{Result, ThreadId};
use channels::cards::RichCard;
use channels::incoming::{Amendment, Card, Envelope, Mark};
use channels::templates::FilledTemplate;
use serde::{Deserialize, Serialize};

const PREVIEW_CHARS: usize = 120;

/// The context that a message's encrypted body is bound to.
#[must_use]
pub fn place(thread: &ThreadId, number: i64) -> String {
    format!("{thread}/{number}")
}

/// The encrypted part of a message.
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
    /// The id of the user or the API key that wrote it, where that is known. Customers never get it.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(skip)]
    pub author_id: String,
    /// An event's type, such as `joined`.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(as = "Option<String>", optional)]
    pub event: String,
    /// The id of the agent that the notice `joined` is about. The widget finds the agent's picture by it.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(as = "Option<String>", optional)]
    pub agent: String,
    /// Whether that agent owned the case already, so that staff need not see the notice.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub is_same_owner: bool,
    /// The number of the message that an event is about, or that this one quotes or amends.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub about: Option<i64>,
    /// The thread of that message, if an e-mail quotes one from another thread of its case.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub about_thread: Option<ThreadId>,
    /// Whether it asks for a rating, or thanks for one.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub is_survey: bool,
    /// The score of the event `rated`, from 1 to 5.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub rating: Option<u8>,
    /// Whether the notice `ended` is that of a Close. Its text is then the one for the customer.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub is_closed: bool,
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
    /// The message as it came, such as an e-mail with its headers. It is stored like a file.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub original: Option<File>,
    /// Whether an e-mail passes on the message that it quotes, with its files.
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
    /// Its contents that are neither text nor file.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<Card>>", optional)]
    pub cards: Vec<Card>,
    /// Its effect on the message that it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub amendment: Option<Amendment>,
    /// The start of that message, which may be in a previous conversation.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(as = "Option<String>", optional)]
    pub excerpt: String,
    /// The provider's template that its text was made from.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub template: Option<FilledTemplate>,
    /// The labels of its buttons. One that is pressed comes back as a text.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub buttons: Vec<String>,
    /// A flow's pictures and cards. They are shown instead of the text, which is their plain version.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<RichCard>>", optional)]
    pub rich_cards: Vec<RichCard>,
    /// Whether no program may answer it, as for a mailing list's.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub takes_no_replies: bool,
    /// Whether it is a note that began as a model's summary of the earlier messages.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub is_summary: bool,
    /// Set if its text was transcribed from a recording.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub transcript: Option<TranscriptLine>,
    /// The name of the user who has removed some or all of its content.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(as = "Option<String>", optional)]
    pub redacted_by: String,
    /// The provider's id, where a receipt needs it.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(as = "Option<String>", optional)]
    pub receipt_id: String,
}

/// The place in a recording at which a text was spoken.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
pub struct TranscriptLine {
    /// The time from the start of the recording.
    pub start_ms: i64,
    /// Whether the recording is the conversation's voicemail, rather than its call.
    pub is_voicemail: bool,
}

impl Body {
    /// The sender's time, where the provider gives it. That of an e-mail is only the sender's claim.
    #[must_use]
    pub fn written_time(&self) -> Option<i64> {
        self.written_at.filter(|_| self.envelope.is_none())
    }

    /// The start of [`Self::preview_text`], as lists show it.
    pub(crate) fn preview(&self) -> String {
        self.preview_text().chars().take(PREVIEW_CHARS).collect()
    }

    /// Its text; or else the name of its first file, the first line of its first card, or the kind that cannot be shown.
    #[must_use]
    pub fn preview_text(&self) -> &str {
        let files = self.files.iter().map(|file| &file.name);
        let cards = self
            .cards
            .iter()
            .flat_map(|card| [&card.title].into_iter().chain(&card.lines).chain([&card.link]));
        [&self.text]
            .into_iter()
            .chain(files)
            .chain(cards)
            .chain([&self.unsupported])
            .find(|text| !text.is_empty())
            .map_or("", String::as_str)
    }

    /// Decrypts a stored body, which has either `file` or `files`.
    pub(crate) fn open(key: &Key, thread: &ThreadId, number: i64, encrypted: Vec<u8>) -> Result<Self> {
        let mut body: Self = key.decrypt_json(&place(thread, number), encrypted)?;
        body.files.extend(body.file.take());
        body.file = body.files.first().cloned();
        Ok(body)
    }
}
