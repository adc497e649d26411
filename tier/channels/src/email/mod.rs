//! The e-mail connector, which receives by IMAP and sends by SMTP.

mod check;
mod compose;
mod error_lookup;
mod events;
mod file_types;
mod form;
mod header_text;
pub mod imap;
mod login;
mod original_sender;
mod rate_limits;
pub mod read;
mod server;
mod set_aside;
mod settings;
pub mod simulated;
pub mod smtp;
mod thread_token;

pub use events::aliases_of_imported;
pub use rate_limits::throttle;
pub use smtp::system_mailer::{AttachedFile, PendingEmail, RichMail, SystemMailer};

use crate::{
    AddressKind, Capabilities, Channel, Connector, FollowUp, Line, Outgoing, PendingSend, Provider,
    STREAMED_BYTES_MAX, Setup, Sink, Transport,
};
use access::http::Client;
use async_trait::async_trait;
use imap::sent_copy::SentMail;
use login::Account;
use outside::form::Credentials;
use outside::{Cause, Checklist, Fault, Vault, oauth};
use settings::Settings;
use std::sync::{Arc, Mutex, PoisonError};

/// The connector for mailboxes.
pub static CONNECTOR: Connector = Connector {
    name: "email",
    channel: Channel::Email,
    capabilities: CAPABILITIES,
    form: form::FORM,
    transport: Transport::Provider(open),
    hook: None,
    is_offered: true,
    file_types: file_types::DEFAULT,
    line: |values| Line { throttle: Some(throttle(values)), ..Line::default() },
    sender_identity: settings::sender_identity,
    check: settings::check,
    ..Connector::PLAIN
};

const CAPABILITIES: Capabilities = Capabilities {
    file_bytes_default: STREAMED_BYTES_MAX,
    has_letters: true,
    agent_may_begin: true,
    address_kind: AddressKind::Email,
    ..Capabilities::PLAIN
};

#[derive(Clone)]
struct Mailbox {
    settings: Settings,
    credentials: Credentials,
    vault: Arc<dyn Vault>,
    client: Arc<Client>,
    /// The e-mail that was just sent, if the Sent folder needs a copy.
    to_copy: Arc<Mutex<Option<SentMail>>>,
}

fn open(Setup { settings, credentials, vault, http, .. }: Setup) -> store::Result<Box<dyn Provider>> {
    Ok(Box::new(Mailbox {
        settings: outside::form::read(&settings)?,
        credentials,
        vault,
        client: http,
        to_copy: Arc::default(),
    }))
}

impl Mailbox {
    fn account(&self) -> Account<'_> {
        let Self { settings, credentials, vault, client, .. } = self;
        Account { settings, credentials, vault: vault.as_ref(), client }
    }
}

#[async_trait]
impl Provider for Mailbox {
    async fn listen(&self, cursor: &str, sink: &dyn Sink) -> Fault {
        let run =
            async { imap::listen::run(self.account().inbox().await?, &self.settings, cursor, sink).await };
        let Err(fault) = run.await;
        fault
    }

    fn sign_in(&self) -> Option<Box<dyn oauth::SignIn>> {
        Some(Box::new(self.settings.sign_in_page(&self.credentials)?))
    }

    async fn send(&self, message: Outgoing) -> Result<Vec<String>, Fault> {
        self.prepare(message).await?.await
    }

    async fn prepare<'a>(&'a self, message: Outgoing) -> Result<PendingSend<'a>, Fault> {
        let mut session = self.account().submission().await?;
        let settings = self.settings.clone();
        let message_id = thread_token::message_id(&message.envelope.id, &settings.address);
        let email = tokio::task::spawn_blocking(move || compose::reply(&settings, message)).await;
        let email = email.map_err(|error| Cause::Rejected.with(error))?;
        session.announce(&email).await?;
        Ok(Box::pin(async move {
            let new_id = session.transfer(&email).await?;
            let copy = self.settings.needs_sent_copy().then_some(SentMail { message_id, bytes: email.bytes });
            *self.to_copy.lock().unwrap_or_else(PoisonError::into_inner) = copy;
            Ok(Vec::from_iter(new_id))
        }))
    }

    fn take_follow_up(&self) -> Option<FollowUp> {
        let mail = self.to_copy.lock().unwrap_or_else(PoisonError::into_inner).take()?;
        let mailbox = self.clone();
        Some(FollowUp {
            bytes: mail.bytes.len(),
            work: Box::pin(async move { imap::sent_copy::save(mailbox.account(), &mail).await }),
        })
    }

    async fn check(&self, checklist: &mut Checklist) -> Result<(), Fault> {
        check::mailbox(self.account(), checklist).await
    }
}
