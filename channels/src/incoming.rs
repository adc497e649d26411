//! A provider's events, in words that all channels share. Nothing here needs to fit a limit: `ingest` cuts and marks.

use crate::{AddressKind, Fault};
use serde::{Deserialize, Serialize};

/// An event of a provider.
#[derive(Debug, Clone, PartialEq)]
pub enum Event {
    /// A customer has written.
    Message(Box<Message>),
    /// Something was left alone on purpose. The touchpoint's log gets the reason.
    Skipped(Fault),
    /// An answer has come further, or has failed.
    Status {
        /// An id that [`crate::Provider::send`] has returned.
        id: String,
        /// Its state.
        status: Status,
    },
    /// A customer has forbidden or allowed messages, at all of the account's touchpoints of this channel.
    Consent {
        /// The customer.
        from: Sender,
        /// The time of that wish: a late repeat must not undo a newer one.
        at: i64,
        /// Whether messages are allowed.
        is_allowed: bool,
    },
}

/// A provider's word on an answer.
#[derive(Debug, Clone, PartialEq)]
pub enum Status {
    /// It has left the provider.
    Sent,
    /// It has reached the customer's device.
    Delivered,
    /// The customer has opened it.
    Read,
    /// It will not arrive.
    Failed(Fault),
}

/// A customer's message.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Message {
    /// The provider's id. A repeat has the same.
    pub id: String,
    /// The id by which other messages refer to it, if that is another.
    pub alias: String,
    /// Its sender.
    pub from: Sender,
    /// The way to its thread.
    pub thread: ThreadKey,
    /// The sender's time.
    pub written_at: Option<i64>,
    /// Its subject and recipients.
    pub envelope: Envelope,
    /// Its plain text.
    pub text: String,
    /// The rest of that text, which repeats older messages; optional.
    pub quote: String,
    /// The same as HTML, not cleaned; optional.
    pub html: String,
    /// Its files.
    pub media: Vec<Media>,
    /// The provider's name for a content that cannot be shown; optional.
    pub unsupported: String,
    /// Its bytes as they came, for a download; optional.
    pub original: Option<Original>,
    /// Remarks for staff.
    pub marks: Vec<Mark>,
    /// Whether it only joins a known thread, and neither begins nor wakes a conversation.
    pub is_aside: bool,
    /// The answer that it gets at once, if it begins a conversation.
    pub auto_reply: Option<AutoReply>,
}

/// A message in its provider's own format.
#[derive(Debug, Clone, PartialEq)]
pub struct Original {
    /// A name for its file.
    pub name: &'static str,
    /// Its bytes.
    pub bytes: Vec<u8>,
}

/// An automatic reply.
#[derive(Debug, Clone, PartialEq)]
pub struct AutoReply {
    /// Its recipient.
    pub to: String,
    /// Its plain text.
    pub text: String,
}

words! {
    /// A remark on a message.
    #[derive(ts_rs::TS)]
    pub enum Mark {
        /// The channel does not prove its sender.
        Unverified = "unverified",
        /// Its text or HTML is above a limit, and is attached whole.
        Long = "long",
        /// It had more files or recipients than are kept.
        Crowded = "crowded",
        /// Only its beginning was fetched.
        TooLarge = "too_large",
        /// A part of it cannot be read.
        Unreadable = "unreadable",
        Encrypted = "encrypted",
        /// A program wrote it, in answer to another message.
        Automatic = "automatic",
        /// It reports that an answer has not arrived.
        Bounce = "bounce",
        /// An agent sent it to others than the customer.
        Forward = "forward",
        /// It answers such a message.
        ThirdParty = "third_party",
    }
}

/// The sender of a message.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Sender {
    /// The kind of the address.
    pub kind: AddressKind,
    /// The address that answers go to.
    pub address: String,
    /// An optional name.
    pub name: String,
    /// Whether the channel proves the address. Only then does it name a contact.
    pub is_proven: bool,
}

/// The way to a message's thread.
#[derive(Debug, Clone, Default, PartialEq)]
pub enum ThreadKey {
    /// A sender has one thread at a touchpoint.
    #[default]
    Sender,
    /// That of the first known message among these ids, which strangers must be unable to guess; or else a new one.
    References(Vec<String>),
}

/// The heading of a message, where its channel has one.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct Envelope {
    /// Its subject.
    pub subject: String,
    /// Its sender, as the message names it.
    pub from: String,
    /// The sender's name.
    pub from_name: String,
    /// The addresses that answers should go to instead.
    pub reply_to: Vec<String>,
    /// Its recipients.
    pub to: Vec<String>,
    /// Those who get a copy.
    pub cc: Vec<String>,
    /// Those who get a blind copy.
    pub bcc: Vec<String>,
    /// Its id, as answers name it.
    pub id: String,
    /// The ids of the messages before it, oldest first.
    pub references: Vec<String>,
}

/// A file of a message.
#[derive(Debug, Clone, PartialEq)]
pub struct Media {
    /// Its name.
    pub name: String,
    /// The place of its bytes.
    pub source: Source,
}

/// The place of a file's bytes.
#[derive(Debug, Clone, PartialEq)]
pub enum Source {
    /// They came with the message.
    Bytes(Vec<u8>),
    /// A job passes this to [`crate::Provider::fetch`], after the message is stored.
    Reference(String),
}
