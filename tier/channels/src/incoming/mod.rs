//! A provider's events, in words that all channels share. Nothing here needs to fit a limit: `ingest` cuts and marks.

pub mod update;
pub(crate) mod webhook;

use crate::AddressKind;
use outside::Fault;
use serde::{Deserialize, Serialize};

/// An event of a provider.
#[derive(Debug, Clone, PartialEq)]
pub enum Event {
    /// A customer has written.
    Message(Box<Message>),
    /// A withheld message has arrived after all, so the placeholder with this id is no longer needed.
    Recovered(String),
    /// An answer has come further, or has failed.
    Status(Report),
    /// All answers that had left for a customer by a time have come this far.
    Watermark {
        /// The customer.
        to: Sender,
        /// That time.
        until: i64,
        /// Their state.
        status: Status,
    },
    /// A customer has forbidden or allowed messages, at all of the account's touchpoints of this channel.
    Consent {
        /// An optional id, for a provider that gives no time.
        id: String,
        /// The customer.
        from: Sender,
        /// The time of that wish: a late repeat must not undo a newer one.
        at: i64,
        /// Whether messages are allowed.
        is_allowed: bool,
    },
    /// A customer has another number or id.
    NewAddress {
        /// An id, which a repeat shares.
        id: String,
        /// The customer until now.
        former: Box<Sender>,
        /// The same from now on.
        new: Box<Sender>,
    },
    /// The provider reports trouble with the account.
    Alert {
        /// An optional id, which a repeat shares.
        id: String,
        /// The trouble.
        fault: Fault,
    },
}

impl Event {
    /// The status of an answer that one id names.
    #[must_use]
    pub fn status(id: String, status: Status) -> Self {
        Self::Status(Report { id, own_id: String::new(), to: None, status })
    }
}

/// The status of one answer.
#[derive(Debug, Clone, PartialEq)]
pub struct Report {
    /// An id that [`crate::Provider::send`] has returned.
    pub id: String,
    /// Our id, if the provider hands it back. It names an answer whose send got no reply.
    pub own_id: String,
    /// Its recipient as the provider knows it, which may differ from the number that was typed.
    pub to: Option<Sender>,
    /// Its state.
    pub status: Status,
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
    /// The time at which a mailbox received it. Unlike a mail's date, the sender cannot choose it.
    pub received_at: Option<i64>,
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
    /// The reason why it goes to the list of messages that were set aside, and not to a thread.
    pub set_aside: Option<SetAsideReason>,
    /// The id of the connection that it seems to come from, or whose mail a program answers with it; optional.
    pub echo_of: String,
    /// Whether no program may answer it: it is a list's, a machine's, or older than its touchpoint.
    pub takes_no_replies: bool,
    /// The answer that it gets at once, if it begins a conversation.
    pub auto_reply: Option<AutoReply>,
    /// Its contents that are neither text nor file.
    pub cards: Vec<Card>,
    /// The provider's id of the message that it quotes or amends; optional.
    pub about: String,
    /// Its effect on that message.
    pub amendment: Option<Amendment>,
    /// The wish that it is as a whole.
    pub keyword: Option<Keyword>,
}

words! {
    /// The reason why a message was offered to no agent.
    #[derive(ts_rs::TS)]
    pub enum SetAsideReason {
        /// It is an absence note, a receipt or a report of a delay.
        Automatic = "automatic",
        Bounce = "bounce",
        Blocked = "blocked",
        /// It is our own mail, or a program's answer to the mail of a rule.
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

/// A content with a structure.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "MessageCard")]
pub struct Card {
    /// Its kind.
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
    /// One without its empty lines, and without a link.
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
pub struct Keyword {
    /// Its meaning.
    pub wish: Wish,
    /// Its answer; empty if the provider has sent its own.
    pub reply: String,
    /// Whether it is only the company's word. Carriers and providers act on the others.
    pub is_own: bool,
}

/// The meaning of a keyword.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Wish {
    /// No more messages.
    Stop,
    /// Messages again. From a customer who has not stopped them, it is an ordinary word.
    Start,
    /// An explanation.
    Help,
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
        /// The customer passes on another's message.
        Forwarded = "forwarded",
        /// It was written in a group, and an answer goes to its sender alone.
        Group = "group",
        /// The company wrote it in another program.
        Elsewhere = "elsewhere",
        /// It is the automatic answer to a keyword, which an opt-out does not stop.
        Keyword = "keyword",
        /// With it, the customer has forbidden messages.
        Stop = "stop",
        /// With it, the customer has allowed them again.
        Start = "start",
    }
}

/// The sender of a message.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Sender {
    /// The kind of the address.
    pub kind: AddressKind,
    /// The address that answers go to.
    pub address: String,
    /// An optional name.
    pub name: String,
    /// Whether the channel proves the address. Only then do flows and rules see its contact.
    #[serde(rename = "is_proven")]
    pub is_verified: bool,
    /// Beside a number, the sender's address of the kind [`AddressKind::User`]; optional.
    pub user: String,
}

impl Sender {
    /// A number that the provider proves.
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

/// The way to a message's thread.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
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
