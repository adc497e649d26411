//! One parsed entry of a messaging provider's webhook. It is converted to events, or printed by `centralita inspect
//! webhook`.

use crate::incoming::{
    Amendment, Card, Event, Mark, Media, Message, Report, Sender, SetAsideReason, Source, Status, ThreadKey,
};
use crate::media_types;
use outside::{Cause, Fault};
use serde::Serialize;
use serde_json::Value;
use std::collections::BTreeSet;
use store::encryption;

/// Meta sends up to 1,000 at once. The limit matters because an entry of two bytes takes a thousand in memory.
const UPDATES_MAX: usize = 10_000;

words! {
    /// The kind of an update. Those from `Text` to `Unsupported` are a customer's message.
    pub enum Kind {
        /// Nothing of it reaches a conversation.
        Other = "other",
        Text = "text",
        Image = "image",
        Audio = "audio",
        Video = "video",
        Document = "document",
        Sticker = "sticker",
        Link = "link",
        Location = "location",
        Contacts = "contacts",
        Order = "order",
        Product = "product",
        Form = "form",
        /// A button, or an entry of a list.
        Choice = "choice",
        Unsupported = "unsupported",
        Reaction = "reaction",
        Edit = "edit",
        Delete = "delete",
        Status = "status",
        /// A phone call's progress.
        Call = "call",
        NewAddress = "new_address",
        /// The customer has opened the chat by a link or an advertisement.
        Referral = "referral",
        /// The company has written.
        Echo = "echo",
        /// Trouble with the account.
        Alert = "alert",
    }
}

impl Kind {
    /// Whether a customer has written something that an agent should read.
    fn needs_agent(self) -> bool {
        !matches!(
            self,
            Self::Other
                | Self::Reaction
                | Self::Delete
                | Self::Status
                | Self::Call
                | Self::NewAddress
                | Self::Referral
                | Self::Echo
                | Self::Alert
        )
    }
}

/// The fields of an update. An empty string means that the field is absent.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
pub struct Update {
    pub(crate) kind: Kind,
    /// The company's number or Page, by the provider's id.
    pub(crate) line: String,
    pub(crate) id: String,
    pub(crate) sender: String,
    pub(crate) recipient: String,
    pub(crate) user_id: String,
    pub(crate) name: String,
    pub(crate) time_ms: Option<i64>,
    pub(crate) text: String,
    pub(crate) media: Vec<File>,
    pub(crate) cards: Vec<Card>,
    pub(crate) location: Option<[f64; 2]>,
    pub(crate) phones: Vec<String>,
    pub(crate) payload: String,
    pub(crate) emoji: String,
    /// The provider's name for a content that cannot be shown.
    pub(crate) unsupported: String,
    pub(crate) reply_to: String,
    pub(crate) forwarded: bool,
    pub(crate) group: String,
    /// The message that a reaction, an edit, a deletion or a status concerns.
    pub(crate) about: String,
    pub(crate) status: String,
    pub(crate) error: Option<i64>,
    pub(crate) until_ms: Option<i64>,
    /// Our id of a reply.
    pub(crate) callback_data: String,
    pub(crate) new_address: String,
    /// The keyword that the provider has already replied to.
    pub(crate) opt: String,
    /// The sender or recipient, with the addresses that the tier stores.
    #[serde(skip)]
    pub(crate) customer: Sender,
    /// The customer's new addresses, after a change.
    #[serde(skip)]
    pub(crate) new_customer: Sender,
    /// The meaning of `error`.
    #[serde(skip)]
    pub(crate) fault: Option<Fault>,
    /// Of the kind `Other`: a message that names no sender, and is set aside.
    #[serde(skip)]
    pub(crate) unreadable: Option<Box<Update>>,
}

/// A file that is still at its provider.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
pub(crate) struct File {
    pub(crate) id: String,
    pub(crate) url: String,
    #[serde(rename = "type")]
    pub(crate) media_type: String,
    pub(crate) name: String,
}

impl File {
    /// Keeps the file's own name, or makes one with the extension of its media type or URL.
    fn into_media(self, kind: Kind) -> Media {
        let path = self.url.split(['?', '#']).next().unwrap_or_default();
        let last = path.splitn(4, '/').nth(3).and_then(|path| path.rsplit('/').next()).unwrap_or_default();
        let name = match (media_types::ending_for(&self.media_type), media_types::ending(last)) {
            _ if !self.name.is_empty() => self.name,
            (Some(ending), _) => format!("{}.{ending}", kind.word()),
            (None, Some(_)) if kind == Kind::Document => {
                percent_encoding::percent_decode_str(last).decode_utf8_lossy().into_owned()
            }
            (None, Some(ending)) => format!("{}.{ending}", kind.word()),
            (None, None) => kind.word().to_owned(),
        };
        Media { name, source: Source::Reference(if self.id.is_empty() { self.url } else { self.id }) }
    }
}

/// Collects the updates of one body without duplicate messages. Rejects a body with too many.
pub(crate) fn distinct(updates: impl Iterator<Item = Update>) -> Result<Vec<Update>, Fault> {
    let mut updates: Vec<Update> = updates.take(UPDATES_MAX + 1).collect();
    if updates.len() > UPDATES_MAX {
        return Err(Cause::Unreadable.with(format!("the body has more than {UPDATES_MAX} updates")));
    }
    let mut seen = BTreeSet::new();
    updates.retain(|update| update.id.is_empty() || seen.insert((update.line.clone(), update.id.clone())));
    Ok(updates)
}

/// The events of the updates that are for one of these addresses.
pub(crate) fn events_for(lines: &[&String], updates: Vec<Update>, came_at: i64) -> Vec<Event> {
    updates
        .into_iter()
        .filter(|update| lines.contains(&&update.line))
        .flat_map(|update| update.events(came_at))
        .collect()
}

/// Replaces each empty text by null.
fn with_nulls(value: &mut Value) {
    match value {
        Value::Object(fields) => fields.values_mut().for_each(with_nulls),
        Value::Array(entries) => entries.iter_mut().for_each(with_nulls),
        Value::String(text) if text.is_empty() => *value = Value::Null,
        _ => {}
    }
}

impl Update {
    /// Its fields as JSON, with null for absent ones.
    #[must_use]
    pub fn facts(&self) -> Value {
        let mut facts = serde_json::json!(self);
        with_nulls(&mut facts);
        facts
    }

    /// Converts it to the events that all channels share.
    pub(crate) fn events(self, came_at: i64) -> Vec<Event> {
        let id = self.own_id();
        match self.kind {
            Kind::Other => self.unreadable.map(|update| update.set_aside(came_at)).into_iter().collect(),
            Kind::Call => Vec::new(),
            Kind::Status => self.status_events(came_at),
            Kind::Alert => {
                let id = if self.time_ms.is_some() { id } else { String::new() };
                self.fault.map(|fault| Event::Alert { id, fault }).into_iter().collect()
            }
            Kind::NewAddress => {
                vec![Event::NewAddress {
                    id,
                    former: Box::new(self.customer),
                    new: Box::new(self.new_customer),
                }]
            }
            Kind::Echo if !self.callback_data.is_empty() => {
                vec![Event::Status(Report { id, own_id: self.callback_data, to: None, status: Status::Sent })]
            }
            _ => vec![Event::Message(Box::new(self.into_message(id, came_at)))],
        }
    }

    /// What is kept of an update that names no customer.
    pub(crate) fn without_customer(self) -> Self {
        Self { unreadable: self.kind.needs_agent().then(|| Box::new(self)), ..Self::default() }
    }

    fn set_aside(self, came_at: i64) -> Event {
        let id = self.own_id();
        Event::Message(Box::new(Message {
            set_aside: Some(SetAsideReason::Unreadable),
            // Two such messages may be from two customers, so they must not share a thread when they are released.
            thread: ThreadKey::References(Vec::new()),
            ..self.into_message(id, came_at)
        }))
    }

    /// The provider's id, or else a hash that is the same for duplicates.
    fn own_id(&self) -> String {
        if self.id.is_empty() { encryption::hash(self.facts().to_string()) } else { self.id.clone() }
    }

    fn status_events(self, came_at: i64) -> Vec<Event> {
        let status = match (self.status.as_str(), self.fault) {
            (_, Some(fault)) => Status::Failed(fault),
            ("sent", _) => Status::Sent,
            ("delivered", _) => Status::Delivered,
            ("read" | "played", _) => Status::Read,
            _ => return Vec::new(),
        };
        let to = Some(self.customer).filter(|customer| !customer.address.is_empty());
        let mut events = Vec::new();
        if let Some(to) = to.clone() {
            if matches!(&status, Status::Failed(fault) if fault.cause == Cause::OptedOut) {
                events.push(Event::Consent {
                    id: self.about.clone(),
                    from: to,
                    at: came_at,
                    is_allowed: false,
                });
            } else if let Some(until) = self.until_ms {
                events.push(Event::Watermark { to, until, status: status.clone() });
            }
        }
        if !self.about.is_empty() {
            events.push(Event::Status(Report { id: self.about, own_id: self.callback_data, to, status }));
        }
        events
    }

    fn into_message(self, id: String, came_at: i64) -> Message {
        let kind = self.kind;
        let amendment = match kind {
            Kind::Reaction => Some(Amendment::Reaction),
            Kind::Edit => Some(Amendment::Edit),
            Kind::Delete => Some(Amendment::Deletion),
            _ => None,
        };
        let mut marks = Vec::new();
        marks.extend(self.forwarded.then_some(Mark::Forwarded));
        marks.extend((!self.group.is_empty()).then_some(Mark::Group));
        marks.extend((kind == Kind::Echo).then_some(Mark::Elsewhere));
        Message {
            id,
            from: Sender { name: self.name, ..self.customer },
            written_at: Some(self.time_ms.unwrap_or(came_at)),
            text: if kind == Kind::Reaction { self.emoji } else { self.text },
            media: self.media.into_iter().map(|file| file.into_media(kind)).collect(),
            cards: self.cards,
            unsupported: self.unsupported,
            about: if amendment.is_some() { self.about } else { self.reply_to },
            amendment,
            marks,
            is_aside: !kind.needs_agent(),
            ..Message::default()
        }
    }
}
