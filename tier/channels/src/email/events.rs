//! Converts a received e-mail into events: a message with its sender and thread, or a delivery failure.

use super::read::{self, Automatic, Bounce, Defect, Mail, Mailbox};
use super::settings::{Settings, Trust};
use super::{original_sender, thread_token};
use crate::incoming::{
    AutoReply, Envelope, Event, Mark, Media, Message, Original, Report, Sender, SetAsideReason, Source,
    Status, ThreadKey,
};
use crate::{AddressKind, html};
use outside::Cause;
use std::panic::{AssertUnwindSafe, catch_unwind};
use store::encryption;

/// The most ids that are used to find an e-mail's thread. Each may hold a copy of the sender's address.
const REFERENCES_MAX: usize = 100;

/// An e-mail as it was fetched, before parsing.
pub(super) struct FetchedMail {
    pub(super) raw: Vec<u8>,
    pub(super) arrived_at: i64,
    /// Whether `raw` is truncated.
    pub(super) is_cut: bool,
    /// Whether it came before the mailbox was connected.
    pub(super) is_backlog: bool,
}

pub(super) fn of(settings: &Settings, arrival: FetchedMail) -> Vec<Event> {
    with_reader(settings, arrival, read::read)
}

/// An e-mail that makes the parser panic is set aside. Otherwise it would block the mailbox permanently.
fn with_reader(settings: &Settings, arrival: FetchedMail, read: fn(&[u8]) -> Mail) -> Vec<Event> {
    let attempt = |raw| catch_unwind(AssertUnwindSafe(|| to_events(settings, read(raw), &arrival))).ok();
    let (failure, mut message) = attempt(&arrival.raw).unwrap_or_else(|| {
        let of_header = attempt(header(&arrival.raw)).map(|(_, message)| message);
        (None, super::set_aside::unreadable(&arrival, of_header))
    });
    message.original = (!arrival.is_cut).then_some(Original { name: "message.eml", bytes: arrival.raw });
    failure.into_iter().chain([Event::Message(Box::new(message))]).collect()
}

/// The lines above the first empty one.
fn header(raw: &[u8]) -> &[u8] {
    let lines = raw.split_inclusive(|byte| *byte == b'\n').take_while(|line| !line.trim_ascii().is_empty());
    &raw[..lines.map(<[u8]>::len).sum()]
}

/// Returns the delivery failure that the e-mail reports, if any, and the e-mail itself as a message.
fn to_events(settings: &Settings, mut mail: Mail, arrival: &FetchedMail) -> (Option<Event>, Message) {
    super::set_aside::reject_false_bounce(&mut mail);
    let is_reaction = super::set_aside::take_reaction(&mut mail);
    let set_aside = reason_to_set_aside(settings, &mail);
    let bounce = mail.bounce.as_ref().filter(|bounce| bounce.has_failed && set_aside.is_none());
    let failure = bounce.and_then(|bounce| failure(&mail, bounce));
    let mut message = Message { set_aside, ..message(settings, mail, arrival) };
    message.is_aside |= is_reaction;
    (failure, message)
}

fn reason_to_set_aside(settings: &Settings, mail: &Mail) -> Option<SetAsideReason> {
    if mail.loop_marks.iter().any(|mark| mark.eq_ignore_ascii_case(&settings.address))
        && mail.bounce.is_none()
        && mail.from.iter().any(|from| settings.is_own(&from.address))
    {
        return Some(SetAsideReason::Loop);
    }
    is_blocked(settings, mail).then_some(SetAsideReason::Blocked)
}

fn is_blocked(settings: &Settings, mail: &Mail) -> bool {
    let writer = original_sender::writer(settings, mail);
    mail.from.iter().chain(&writer).any(|sender| settings.blocks(&sender.address))
}

/// The ids that an e-mail refers to, the nearest first.
fn referred(mail: &Mail) -> impl Iterator<Item = &String> {
    let returned = mail.bounce.iter().map(|bounce| &bounce.message_id);
    returned.chain(&mail.in_reply_to).chain(mail.references.iter().rev()).filter(|id| !id.is_empty())
}

/// Our ids in an e-mail, the nearest first.
fn own_ids(mail: &Mail) -> impl Iterator<Item = String> {
    referred(mail).chain([&mail.subject, &mail.text]).flat_map(|text| thread_token::found_in(text))
}

/// Like [`own_ids`], and also the ids that Amazon SES may have given to our e-mails.
fn sent_ids(mail: &Mail) -> impl Iterator<Item = String> {
    let in_headers =
        referred(mail).flat_map(|id| thread_token::found_in(id).chain(thread_token::ses_id_in_reference(id)));
    in_headers.chain(thread_token::found_in(&mail.subject)).chain(thread_token::found_in(&mail.text))
}

/// The connection that sent this e-mail, or sent the one that it automatically replies to.
fn echoed_connection(mail: &Mail) -> Option<&str> {
    let answered = referred(mail).take(1).filter(|_| mail.automatic.is_some());
    let mut marks = mail.loop_marks.iter().chain([&mail.message_id]).chain(answered);
    marks.find_map(|mark| thread_token::marked_connection(mark))
}

fn failure(mail: &Mail, Bounce { recipients, status, reason, .. }: &Bounce) -> Option<Event> {
    let cause = match status.as_str() {
        "5.2.3" | "5.3.4" => Cause::TooLarge,
        // These are about the sender. A customer can forge a bounce, so it never counts against the account.
        "5.1.8" | "5.1.90" | "5.4.5" => Cause::Rejected,
        status if status.starts_with("5.6") || status.starts_with("5.7") => Cause::Rejected,
        _ => Cause::NoRecipient,
    };
    let fault = cause.with(format_args!("{}: {status} {reason}", recipients.join(", ")));
    let id = sent_ids(mail).next()?;
    // If SES is behind another server, we never learn its id.
    let own_id = own_ids(mail).next().filter(|own| *own != id).unwrap_or_default();
    Some(Event::Status(Report { id, own_id, to: None, status: Status::Failed(fault) }))
}

fn sender(settings: &Settings, mail: &Mail) -> Sender {
    if let Some(Mailbox { name, address }) = original_sender::writer(settings, mail) {
        // The receiving server checks only `From`.
        return Sender { kind: AddressKind::Email, address, name, ..Sender::default() };
    }
    let is_verified = match settings.trust {
        Trust::Never => false,
        Trust::Header => mail
            .authentication
            .as_ref()
            .is_some_and(|result| result.verifies_sender && result.server == settings.checker),
        Trust::Always => mail.from.len() == 1,
    };
    let Mailbox { name, address } = mail.from.first().cloned().unwrap_or_default();
    Sender { kind: AddressKind::Email, address, name, is_verified, ..Sender::default() }
}

/// Ids from other systems can be guessed, so an unverified e-mail is threaded only with unverified e-mails from the
/// same customer.
fn alias(from: &Sender, id: &str) -> String {
    if from.is_verified {
        format!("proven {id}")
    } else {
        format!("unproven {} {id}", from.address.to_lowercase())
    }
}

/// Zendesk does not tell an import the ids of its notifications. Each begins with a code that also makes its ticket's id.
fn zendesk_ticket_id(notification: &str) -> Option<String> {
    let (code, _) = notification.strip_suffix("_sprut@zendesk.com")?.split_once('_')?;
    Some(format!("{code}@zendesk.com"))
}

/// The aliases by which a reply finds an e-mail that another system has sent or received: that of a verified sender, and
/// those of its participants.
#[must_use]
pub fn aliases_of_imported(id: &str, participants: &[&String]) -> Vec<String> {
    let unverified =
        participants.iter().map(|address| Sender { address: (*address).clone(), ..Sender::default() });
    let verified = Sender { is_verified: true, ..Sender::default() };
    unverified.chain([verified]).map(|from| alias(&from, id)).collect()
}

/// A key for detecting duplicates, which ignores the headers that servers add on the way. `Message-ID` alone is not
/// enough, because some programs reuse it.
fn identity(mail: &Mail, raw: &[u8]) -> String {
    if mail.message_id.is_empty() || !mail.defects.is_empty() {
        return encryption::hash(raw);
    }
    let files: Vec<String> =
        mail.attachments.iter().map(|file| file.file_name() + &encryption::hash(&file.bytes)).collect();
    let Mail { message_id, from, subject, date, text, .. } = mail;
    let senders: Vec<&String> = from.iter().map(|from| &from.address).collect();
    encryption::hash(serde_json::json!([message_id, senders, subject, date, text, files]).to_string())
}

fn marks(mail: &Mail, is_cut: bool) -> Vec<Mark> {
    let of_defect =
        |defect: &Defect| if *defect == Defect::Encrypted { Mark::Encrypted } else { Mark::Unreadable };
    let mut marks = if is_cut { vec![Mark::TooLarge] } else { mail.defects.iter().map(of_defect).collect() };
    if mail.bounce.as_ref().is_some_and(|bounce| bounce.has_failed) {
        marks.push(Mark::Bounce);
    } else if is_aside(mail) {
        marks.push(Mark::Automatic);
    }
    marks
}

fn is_aside(mail: &Mail) -> bool {
    // An e-mail that only looks like an out-of-office reply is treated as a request, unless it replies to one of ours.
    if mail.automatic == Some(Automatic::Reply) && !mail.declares_automatic_reply {
        return own_ids(mail).next().is_some();
    }
    mail.bounce.is_some() || matches!(mail.automatic, Some(Automatic::Reply | Automatic::Report))
}

/// The address to which an automatic reply may be sent.
fn reply_address(settings: &Settings, mail: &Mail) -> Option<String> {
    let to = match original_sender::writer(settings, mail) {
        Some(writer) => {
            Some(writer.address).filter(|to| mail.automatic.is_none() && mail.relay.allows_reply_to(to))
        }
        None => mail.auto_reply_to.clone(),
    };
    to.filter(|to| !settings.is_own(to) && mail.loop_marks.is_empty())
}

fn envelope(mail: &Mail, customer: &Sender) -> Envelope {
    let from = mail.from.first().cloned().unwrap_or_default();
    let names_customer = mail.from.iter().chain(&mail.reply_to).any(|one| one.address == customer.address);
    let is_rewritten = !names_customer && !customer.address.is_empty();
    let addresses = |list: &[Mailbox]| list.iter().map(|one| one.address.clone()).collect();
    Envelope {
        subject: mail.subject.clone(),
        from: from.address,
        from_name: from.name,
        reply_to: if is_rewritten { vec![customer.address.clone()] } else { addresses(&mail.reply_to) },
        to: addresses(&mail.to),
        cc: addresses(&mail.cc),
        bcc: Vec::new(),
        id: mail.message_id.clone(),
        references: if mail.references.is_empty() { &mail.in_reply_to } else { &mail.references }.clone(),
    }
}

fn message(settings: &Settings, mut mail: Mail, arrival: &FetchedMail) -> Message {
    let from = sender(settings, &mail);
    let id = identity(&mail, &arrival.raw);
    if arrival.is_cut {
        // The last file is incomplete.
        mail.attachments.pop();
    }
    let ticket_id = referred(&mail).find_map(|id| zendesk_ticket_id(id));
    let aliases = referred(&mail).chain(&ticket_id).map(|id| alias(&from, id));
    let references = sent_ids(&mail).chain(aliases).take(REFERENCES_MAX).collect();
    let (text, quote) = mail.text.split_at_checked(mail.fold_at).unwrap_or((&mail.text, ""));
    let reply_to = reply_address(settings, &mail).filter(|_| !arrival.is_backlog);
    Message {
        id,
        alias: if mail.message_id.is_empty() { String::new() } else { alias(&from, &mail.message_id) },
        thread: ThreadKey::References(references),
        written_at: Some(mail.date.map_or(arrival.arrived_at, |date| date.min(arrival.arrived_at))),
        received_at: Some(arrival.arrived_at),
        envelope: envelope(&mail, &from),
        text: text.to_owned(),
        quote: quote.to_owned(),
        marks: marks(&mail, arrival.is_cut),
        is_aside: is_aside(&mail),
        echo_of: echoed_connection(&mail).unwrap_or_default().to_owned(),
        takes_no_replies: reply_to.is_none(),
        auto_reply: (reply_to.filter(|_| !settings.auto_reply.is_empty()))
            .map(|to| AutoReply { to, text: html::to_text(&settings.auto_reply) }),
        media: mail
            .attachments
            .into_iter()
            .map(|file| Media { name: file.file_name(), source: Source::Bytes(file.bytes) })
            .collect(),
        html: mail.html,
        from,
        ..Message::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The message of an e-mail, by a reader that panics at a word.
    fn message_of(raw: &str) -> Message {
        let arrival = FetchedMail { raw: raw.into(), arrived_at: 7, is_cut: false, is_backlog: false };
        let events = with_reader(&Settings::default(), arrival, |raw| {
            assert!(!String::from_utf8_lossy(raw).contains("boom"));
            read::read(raw)
        });
        let [Event::Message(message)] = &events[..] else { panic!("{events:?}") };
        (**message).clone()
    }

    #[test]
    fn a_mail_at_which_the_reader_panics_is_set_aside_with_its_bytes() {
        let mut ids = std::collections::BTreeSet::new();
        for (raw, sender) in [
            ("From: ana@a.test\r\nMessage-ID: <1>\r\n\r\nboom", "ana@a.test"),
            ("From: ana@a.test\r\nMessage-ID: <1>\r\n\r\nboom again", "ana@a.test"),
            ("From: ana@a.test\r\nSubject: boom\r\n\r\nHello", ""),
        ] {
            let message = message_of(raw);
            assert_eq!(message.set_aside, Some(SetAsideReason::Unreadable));
            assert_eq!((message.from.address.as_str(), message.received_at), (sender, Some(7)));
            assert_eq!(message.original.unwrap().bytes, raw.as_bytes());
            assert_eq!(message.id, message_of(raw).id);
            assert!(ids.insert(message.id));
        }
        assert_eq!(message_of("From: ana@a.test\r\n\r\nHello").set_aside, None);
    }
}
