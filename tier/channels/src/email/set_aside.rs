//! The e-mails that start no conversation, and placeholders for those whose content is not available.

use super::events::{self, FetchedMail};
use super::read::{Automatic, Mail};
use super::settings::Settings;
use crate::AddressKind;
use crate::incoming::{Event, Mark, Message, Sender, SetAsideReason, ThreadKey};
use store::encryption;

const GMAIL_REACTION: &str = "text/vnd.google.email-reaction+json";

/// Whether an e-mail is an emoji reaction from Gmail. Removes the part that says so, which is no file of its sender.
pub(super) fn take_reaction(mail: &mut Mail) -> bool {
    let is_reaction = !mail.in_reply_to.is_empty()
        && matches!(&mail.attachments[..], [part] if part.media_type == GMAIL_REACTION);
    if is_reaction {
        mail.attachments.clear();
    }
    is_reaction
}

/// Treats an e-mail as a request if only its subject makes it a bounce, such as a web form's "Parcel not delivered".
pub(super) fn reject_false_bounce(mail: &mut Mail) {
    let sender = mail.from.first().map(|from| from.address.to_lowercase()).unwrap_or_default();
    let is_mail_system = matches!(sender.split('@').next(), Some("" | "mailer-daemon" | "postmaster"));
    let has_no_evidence =
        mail.bounce.as_ref().is_some_and(|bounce| bounce.status.is_empty() && bounce.message_id.is_empty());
    if has_no_evidence && !is_mail_system && super::thread_token::found_in(&mail.text).next().is_none() {
        mail.bounce = None;
        mail.automatic = Some(Automatic::Generated);
    }
}

/// A placeholder for an e-mail that the server withholds, with the sender and subject from its `headers`, which may be
/// empty.
pub(super) fn placeholder(settings: &Settings, id: String, headers: Vec<u8>, arrived_at: i64) -> Event {
    let arrival = FetchedMail { raw: headers, arrived_at, is_cut: true, is_backlog: true };
    let known = match events::of(settings, arrival).pop() {
        Some(Event::Message(message)) => *message,
        _ => without_sender(),
    };
    let set_aside = Some(SetAsideReason::Withheld);
    Event::Message(Box::new(Message { id, marks: vec![Mark::Unreadable], set_aside, ..known }))
}

/// A placeholder for an e-mail that could not be parsed, with the sender and subject if its header was readable.
pub(super) fn unreadable(arrival: &FetchedMail, of_header: Option<Message>) -> Message {
    Message {
        id: encryption::hash(&arrival.raw),
        received_at: Some(arrival.arrived_at),
        marks: vec![Mark::Unreadable],
        set_aside: Some(SetAsideReason::Unreadable),
        ..of_header.unwrap_or_else(without_sender)
    }
}

fn without_sender() -> Message {
    Message {
        from: Sender { kind: AddressKind::Email, ..Sender::default() },
        thread: ThreadKey::References(Vec::new()),
        ..Message::default()
    }
}
