//! The service's webhook: a JSON list of events, with the token's HMAC-SHA256 of its bytes in `x-signature`.

use crate::incoming::{Envelope, Event, Media, Message, Sender, Source, Status, ThreadKey};
use crate::{AddressKind, Webhook};
use base64::prelude::{BASE64_STANDARD, Engine};
use outside::{Cause, Fault};
use ring::hmac;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
enum Entry {
    Message(Box<IncomingMessage>),
    Sent {
        id: String,
    },
    Delivered {
        id: String,
    },
    Read {
        id: String,
    },
    Failed {
        id: String,
        error: String,
    },
    Consent {
        from: String,
        at: i64,
        allowed: bool,
    },
    #[serde(other)]
    Unknown,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct IncomingMessage {
    id: String,
    name: String,
    unverified: bool,
    references: Option<Vec<String>>,
    at: Option<i64>,
    #[serde(flatten)]
    envelope: Envelope,
    text: String,
    html: String,
    files: Vec<File>,
    unsupported: String,
}

#[derive(Deserialize)]
struct File {
    name: String,
    id: String,
}

pub(super) fn verify(token: &str, webhook: &Webhook<'_>) -> Result<(), Fault> {
    let signature = webhook.head.headers.get("x-signature");
    let signature = signature.and_then(|value| BASE64_STANDARD.decode(value).ok()).unwrap_or_default();
    hmac::verify(&hmac::Key::new(hmac::HMAC_SHA256, token.as_bytes()), webhook.body, &signature)
        .map_err(|_| Cause::Signature.with("x-signature is missing or wrong"))
}

pub(super) fn events(body: &[u8]) -> Result<Vec<Event>, Fault> {
    // The parser's message would quote the customer's text.
    let unreadable = |error: serde_json::Error| {
        Cause::Unreadable.with(format!("no list of events, at column {}", error.column()))
    };
    let entries: Vec<Entry> = serde_json::from_slice(body).map_err(unreadable)?;
    Ok(entries.into_iter().filter_map(event).collect())
}

fn event(entry: Entry) -> Option<Event> {
    Some(match entry {
        Entry::Message(written) => Event::Message(Box::new(message(*written))),
        Entry::Sent { id } => Event::status(id, Status::Sent),
        Entry::Delivered { id } => Event::status(id, Status::Delivered),
        Entry::Read { id } => Event::status(id, Status::Read),
        Entry::Failed { id, error } => Event::status(id, Status::Failed(Cause::NoRecipient.with(error))),
        Entry::Consent { from, at, allowed } => {
            Event::Consent { id: String::new(), from: sender(from), at, is_allowed: allowed }
        }
        Entry::Unknown => return None,
    })
}

fn sender(address: String) -> Sender {
    Sender { kind: AddressKind::Email, address, is_verified: true, ..Sender::default() }
}

fn message(written: IncomingMessage) -> Message {
    let media = |File { name, id }| Media { name, source: Source::Reference(id) };
    Message {
        id: written.id,
        from: Sender {
            name: written.name,
            is_verified: !written.unverified,
            ..sender(written.envelope.from.clone())
        },
        thread: written.references.map_or(ThreadKey::Sender, ThreadKey::References),
        written_at: written.at,
        envelope: written.envelope,
        text: written.text,
        html: written.html,
        media: written.files.into_iter().map(media).collect(),
        unsupported: written.unsupported,
        ..Message::default()
    }
}
