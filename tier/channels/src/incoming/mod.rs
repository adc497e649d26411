//! Incoming events in a form that all channels share. Connectors need not enforce limits: `ingest` truncates and marks
//! what is too long.

pub mod update;
pub(crate) mod webhook;

use crate::AddressKind;
use outside::Fault;
use serde::{Deserialize, Serialize};

/// An event of a provider.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)]
pub enum Event {
    /// A customer has written.
    Message(Box<Message>),
    /// A withheld message has arrived after all, so the placeholder with this id is no longer needed.
    Recovered(String),
    /// The delivery status of a reply has changed.
    Status(Report),
    /// All replies that were sent to a customer up to a time have reached this status.
    Watermark { to: Sender, until: i64, status: Status },
    /// A customer has opted out or in, for all of the account's touchpoints on this channel.
    Consent {
        /// An optional id, for a provider that gives no time.
        id: String,
        from: Sender,
        /// When the customer chose this. A late duplicate must not undo a newer choice.
        at: i64,
        is_allowed: bool,
    },
    /// A customer has another number or id.
    NewAddress {
        /// Identifies duplicates of this event.
        id: String,
        former: Box<Sender>,
        new: Box<Sender>,
    },
    /// The provider reports trouble with the account.
    Alert {
        /// Identifies duplicates of this event. May be empty.
        id: String,
        fault: Fault,
    },
}

impl Event {
    /// A status event for the reply with this provider id.
    #[must_use]
    pub fn status(id: String, status: Status) -> Self {
        Self::Status(Report { id, own_id: String::new(), to: None, status })
    }
}

/// A delivery report for one reply.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)]
pub struct Report {
    /// An id that [`crate::Provider::send`] has returned.
    pub id: String,
    /// Our id, if the provider returns it. It identifies a reply whose send request got no response.
    pub own_id: String,
    /// Its recipient as the provider knows it, which may differ from the number that was typed.
    pub to: Option<Sender>,
    pub status: Status,
}

/// The delivery status that a provider reports.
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
#[allow(missing_docs)]
pub struct Message {
    /// The provider's id, which identifies duplicates.
    pub id: String,
    /// The id by which other messages refer to it, if that is another.
    pub alias: String,
    pub from: Sender,
    pub thread: ThreadKey,
    /// When it was written, according to the sender.
    pub written_at: Option<i64>,
    /// The time at which a mailbox received it. Unlike an e-mail's date, the sender cannot choose it.
    pub received_at: Option<i64>,
    /// Its subject and recipients.
    pub envelope: Envelope,
    /// Its plain text.
    pub text: String,
    /// The rest of that text, which repeats older messages. May be empty.
    pub quote: String,
    /// The HTML version, not yet sanitised. May be empty.
    pub html: String,
    pub media: Vec<Media>,
    /// The provider's name for a content that cannot be shown. May be empty.
    pub unsupported: String,
    /// Its bytes as they came, for a download. May be empty.
    pub original: Option<Original>,
    /// Remarks for staff.
    pub marks: Vec<Mark>,
    /// Whether it only joins an existing thread, and neither starts nor wakes a conversation.
    pub is_aside: bool,
    /// The reason why it goes to the list of messages that were set aside, and not to a thread.
    pub set_aside: Option<SetAsideReason>,
    /// The id of the connection that seems to have sent it, or whose e-mail it automatically replies to. May be empty.
    pub echo_of: String,
    /// Whether it must get no automatic reply: it comes from a list or a program, or is older than its touchpoint.
    pub takes_no_replies: bool,
    /// The automatic reply that it gets if it starts a conversation.
    pub auto_reply: Option<AutoReply>,
    /// Its contents that are neither text nor file.
    pub cards: Vec<Card>,
    /// The provider's id of the message that it quotes or amends. May be empty.
    pub about: String,
    /// Its effect on that message.
    pub amendment: Option<Amendment>,
    /// Set if the whole message is a keyword such as STOP.
    pub keyword: Option<Keyword>,
}

words! {
    /// The reason why a message was offered to no agent.
    #[derive(ts_rs::TS)]
    pub enum SetAsideReason {
        /// It is an out-of-office reply, a receipt or a report of a delay.
        Automatic = "automatic",
        Bounce = "bounce",
        Blocked = "blocked",
        /// It is our own e-mail, or a program's reply to the e-mail of a rule.
        Loop = "loop",
        /// It reacts to a message that is not stored.
        Reaction = "reaction",
        /// It is thanks or a rating, followed by what looks like a signature.
        Thanks = "thanks",
        /// The mail server does not hand over its content.
        Withheld = "withheld",
        /// It could not be read, or could not be stored in a conversation.
        Unreadable = "unreadable",
    }
}

impl SetAsideReason {
    /// All reasons.
    pub const ALL: [Self; 8] = [
        Self::Automatic,
        Self::Bounce,
        Self::Blocked,
        Self::Loop,
        Self::Reaction,
        Self::Thanks,
        Self::Withheld,
        Self::Unreadable,
    ];
}

words! {
    /// The effect of a message on an earlier one.
    #[derive(ts_rs::TS)]
    pub enum Amendment {
        /// Its text is the emoji; without one, the reaction is taken back.
        Reaction = "reaction",
        /// Its text replaces the earlier one.
        Edit = "edit",
        Deletion = "deletion",
    }
}

/// Structured content, such as a location or an order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "MessageCard")]
#[allow(missing_docs)]
pub struct Card {
    pub kind: CardKind,
    /// An optional heading.
    pub title: String,
    /// Its further lines.
    pub lines: Vec<String>,
    /// An optional web page.
    pub link: String,
}

words! {
    /// The kind of a card.
    #[derive(ts_rs::TS)]
    pub enum CardKind {
        Link = "link",
        Location = "location",
        Contact = "contact",
        /// The customer has pressed a button, or chosen from a list.
        Choice = "choice",
        Order = "order",
        Form = "form",
        /// The advertisement, product or link that the customer came by.
        Referral = "referral",
    }
}

impl Card {
    /// Creates a card without a link, and drops empty lines.
    pub(crate) fn new(kind: CardKind, title: String, lines: impl IntoIterator<Item = String>) -> Self {
        let lines = lines.into_iter().filter(|line| !line.is_empty()).collect();
        Self { kind, title, lines, link: String::new() }
    }

    pub(crate) fn location([latitude, longitude]: [f64; 2], name: String, address: String) -> Self {
        Self {
            link: format!("https://www.openstreetmap.org/?mlat={latitude}&mlon={longitude}&zoom=17"),
            ..Self::new(CardKind::Location, name, [address, format!("{latitude:.5}, {longitude:.5}")])
        }
    }
}

/// A word such as STOP, alone in its message.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Keyword {
    pub wish: KeywordIntent,
    /// Its reply; empty if the provider has sent its own.
    pub reply: String,
    /// Whether it is a custom keyword of the company. Carriers and providers also act on the standard ones.
    pub is_own: bool,
}

/// The meaning of a keyword.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KeywordIntent {
    /// Opt out of messages.
    Stop,
    /// Opt in again. From a customer who has not opted out, it is an ordinary word.
    Start,
    /// Ask for help.
    Help,
}

/// A message in its provider's own format.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)]
pub struct Original {
    /// A name for its file.
    pub name: &'static str,
    pub bytes: Vec<u8>,
}

/// An automatic reply.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)]
pub struct AutoReply {
    pub to: String,
    /// Its plain text.
    pub text: String,
}

words! {
    /// A remark on a message.
    #[derive(ts_rs::TS)]
    pub enum Mark {
        /// The channel does not verify its sender.
        Unverified = "unverified",
        /// Its text or HTML is above a limit, and is attached whole.
        Long = "long",
        /// It had more files or recipients than are kept.
        Crowded = "crowded",
        /// Only its start was fetched.
        TooLarge = "too_large",
        /// A part of it cannot be read.
        Unreadable = "unreadable",
        Encrypted = "encrypted",
        /// A program wrote it, in reply to another message.
        Automatic = "automatic",
        /// It reports that a reply has not arrived.
        Bounce = "bounce",
        /// An agent sent it to others than the customer.
        Forward = "forward",
        /// It replies to a forward.
        ThirdParty = "third_party",
        /// The customer passes on another's message.
        Forwarded = "forwarded",
        /// It was written in a group, and a reply goes to its sender alone.
        Group = "group",
        /// The company wrote it in another program.
        Elsewhere = "elsewhere",
        /// It is the automatic reply to a keyword, which an opt-out does not stop.
        Keyword = "keyword",
        /// The customer opted out with this message.
        Stop = "stop",
        /// The customer opted in again with this message.
        Start = "start",
    }
}

/// The sender of a message.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
#[allow(missing_docs)]
pub struct Sender {
    pub kind: AddressKind,
    /// The address that replies go to.
    pub address: String,
    /// An optional name.
    pub name: String,
    /// Whether the channel verifies the address. Only then do flows and rules see its contact.
    #[serde(rename = "is_proven")]
    pub is_verified: bool,
    /// Beside a number, the sender's address of the kind [`AddressKind::User`]. May be empty.
    pub user: String,
}

impl Sender {
    /// A number that the provider verifies.
    pub(crate) fn number(number: &str) -> Self {
        Self { kind: AddressKind::Phone, address: number.to_owned(), is_verified: true, ..Self::default() }
    }

    /// A provider's user without a number.
    pub(crate) fn user(address: String) -> Self {
        Self { kind: AddressKind::User, address, is_verified: true, ..Self::default() }
    }

    /// The address that is least likely to change.
    #[must_use]
    pub fn key(&self) -> &String {
        if self.user.is_empty() { &self.address } else { &self.user }
    }
}

/// How a message's thread is found.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub enum ThreadKey {
    /// A sender has one thread at a touchpoint.
    #[default]
    Sender,
    /// The thread of the first known message among these ids, or else a new one. The ids must be impossible to guess.
    References(Vec<String>),
}

/// The subject, sender and recipients of a message, on channels that have them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs)]
pub struct Envelope {
    pub subject: String,
    /// Its sender, as the message names it.
    pub from: String,
    pub from_name: String,
    /// The addresses that replies should go to instead.
    pub reply_to: Vec<String>,
    pub to: Vec<String>,
    pub cc: Vec<String>,
    pub bcc: Vec<String>,
    /// The id by which replies refer to it.
    pub id: String,
    /// The ids of the messages before it, oldest first.
    pub references: Vec<String>,
}

/// A file of a message.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)]
pub struct Media {
    pub name: String,
    pub source: Source,
}

/// Where a file's content comes from.
#[derive(Debug, Clone, PartialEq)]
pub enum Source {
    /// They came with the message.
    Bytes(Vec<u8>),
    /// A job passes this to [`crate::Provider::fetch`], after the message is stored.
    Reference(String),
}
