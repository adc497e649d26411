//! What a provider reports, in words that all channels share. Nothing here needs to fit a limit: `ingest` cuts and marks.

use crate::{AddressKind, Fault};
use serde::{Deserialize, Serialize};

/// An event of a provider.
#[derive(Debug, Clone, PartialEq)]
pub enum Event {
    /// A customer has written.
    Message(Box<Message>),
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
    /// The same as HTML, not cleaned; optional.
    pub html: String,
    /// Its files.
    pub media: Vec<Media>,
    /// The provider's name for a content that cannot be shown; optional.
    pub unsupported: String,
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
    /// Its recipients.
    pub to: Vec<String>,
    /// Those who get a copy.
    pub cc: Vec<String>,
    /// Those who get a blind copy.
    pub bcc: Vec<String>,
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
