//! A mailbox without servers, for the example company. Its e-mails are real MIME, written and read as any others.

use super::events::{self, FetchedMail};
use super::read::{self, Mail};
use super::settings::{self, Settings};
use super::{CAPABILITIES, compose, file_types, header_text};
use crate::incoming::Event;
use crate::{Channel, Connector, Outgoing, Provider, Setup, Transport};
use async_trait::async_trait;
use mail_builder::MessageBuilder;
use outside::form::{self, Control, Field, Values};
use outside::{Cause, Fault};
use std::collections::VecDeque;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The simulated customer.
pub const CUSTOMER: &str = "marta@customer.example";
/// E-mail to this address is rejected, which shows a failed reply.
const UNKNOWN_RECIPIENT: &str = "nobody@customer.example";
const CUSTOMER_NAME: &str = "Marta Vidal";
/// The customer's mailbox keeps the last e-mails, in memory.
const KEPT_MAX: usize = 30;

static MAILBOX: Mutex<VecDeque<Mail>> = Mutex::new(VecDeque::new());

/// The example company's mailbox.
pub static CONNECTOR: Connector = Connector {
    name: "email_simulated",
    channel: Channel::Email,
    capabilities: CAPABILITIES,
    form: &[
        Field::new("address", "mail.address", Control::Text).required(),
        Field::new("name", "mail.name", Control::Text).hint("mail.name_hint"),
        Field::new("signature", "mail.signature", Control::Rich),
        Field::new("auto_reply", "mail.auto_reply", Control::Rich).hint("mail.auto_reply_hint"),
    ],
    transport: Transport::Provider(open),
    hook: None,
    is_offered: false,
    file_types: file_types::DEFAULT,
    sender_identity: settings::sender_identity,
    check: |values| Ok(form::write(&form::read::<Settings>(values)?.checked_message_settings()?)),
    ..Connector::PLAIN
};

struct Simulated(Settings);

fn open(setup: Setup) -> store::Result<Box<dyn Provider>> {
    Ok(Box::new(Simulated(form::read(&setup.settings)?)))
}

#[async_trait]
impl Provider for Simulated {
    async fn send(&self, message: Outgoing) -> Result<Vec<String>, Fault> {
        let email = compose::reply(&self.0, message);
        if email.recipients.iter().any(|recipient| recipient == UNKNOWN_RECIPIENT) {
            return Err(Cause::NoRecipient.with(format!("550 5.1.1 {UNKNOWN_RECIPIENT}: user unknown")));
        }
        if email.recipients.iter().any(|recipient| recipient == CUSTOMER) {
            keep(&email.bytes);
        }
        Ok(Vec::new())
    }

    async fn check(&self, checklist: &mut outside::Checklist) -> Result<(), Fault> {
        checklist.not_verified("mail.simulated");
        Ok(())
    }
}

fn mailbox() -> MutexGuard<'static, VecDeque<Mail>> {
    MAILBOX.lock().unwrap_or_else(PoisonError::into_inner)
}

fn keep(raw: &[u8]) {
    let mut mail = read::read(raw);
    mail.attachments.iter_mut().for_each(|file| file.bytes = Vec::new());
    let mut mailbox = mailbox();
    mailbox.push_front(mail);
    mailbox.truncate(KEPT_MAX);
}

/// The customer's sent and received e-mails, newest first, without the bytes of their files.
#[must_use]
pub fn mails() -> Vec<Mail> {
    mailbox().iter().cloned().collect()
}

/// Writes an e-mail of the customer, optionally in reply to one with this id, and returns its events for the
/// touchpoint.
pub fn write(
    settings: &Values,
    subject: &str,
    text: &str,
    answers: &str,
    now: i64,
) -> store::Result<Vec<Event>> {
    let Settings { address, .. } = form::read(settings)?;
    let mut mail = MessageBuilder::new()
        .header("Return-Path", mail_builder::headers::raw::Raw::new(format!("<{CUSTOMER}>")))
        .from((CUSTOMER_NAME, CUSTOMER))
        .to(address)
        .message_id(format!("{}@customer.example", store::new_id()))
        .header("Subject", header_text::subject(subject))
        .text_body(text);
    if let Some(parent) = mails().into_iter().find(|mail| mail.message_id == answers) {
        let references = [parent.references, vec![parent.message_id.clone()]].concat();
        mail = mail.in_reply_to(parent.message_id).references(references);
    }
    let raw = mail.write_to_vec().expect("memory does not fail");
    keep(&raw);
    receive(settings, raw, now)
}

/// The events of an e-mail from any sender, as if a mailbox with these settings had just received it.
pub fn receive(settings: &Values, raw: Vec<u8>, now: i64) -> store::Result<Vec<Event>> {
    Ok(events::of(
        &form::read(settings)?,
        FetchedMail { raw, arrived_at: now, is_cut: false, is_backlog: false },
    ))
}
