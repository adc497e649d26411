//! The trait of an outside service that carries messages.

use crate::incoming::{Envelope, Event};
use crate::profile::{Account, Profile};
use crate::templates::{Filled, Template};
use crate::{Arrival, Webhook, media_types};
use access::http::Client;
use async_trait::async_trait;
use futures::future::BoxFuture;
use outside::form::{Credentials, Values};
use outside::{Cause, Checklist, Download, Fault, Vault, oauth};
use std::sync::Arc;

/// An outside service, as one touchpoint uses it. It is made anew for each use, and keeps no state beyond it.
#[async_trait]
pub trait Provider: Send + Sync {
    /// Checks a webhook's signature. It makes no request.
    fn verify(&self, _: &Webhook<'_>) -> Result<(), Fault> {
        Err(Cause::Unreadable.with("this touchpoint has no webhook"))
    }

    /// Reads the events of a webhook that are for this touchpoint. It makes no request.
    fn read(&self, _: &Arrival) -> Result<Vec<Event>, Fault> {
        Ok(Vec::new())
    }

    /// Reads on from a cursor, which is empty at first, until something fails. One instance at a time does so.
    async fn listen(&self, _cursor: &str, _: &dyn Sink) -> Fault {
        std::future::pending().await
    }

    /// Begins to download a file of a message.
    async fn fetch(&self, _reference: &str) -> Result<Download, Fault> {
        Err(Cause::Rejected.with("this provider keeps no files"))
    }

    /// The way in which an administrator signs in for it, if it has one.
    fn sign_in(&self) -> Option<Box<dyn oauth::SignIn>> {
        None
    }

    /// Sends an answer, and returns the provider's ids for it. The fault's [cause](Cause::retry) decides on a retry;
    /// [`outside::Cause::NoAnswer`] is for a request that may have arrived.
    async fn send(&self, message: Outgoing) -> Result<Vec<String>, Fault>;

    /// The part of a send that may be repeated, such as connecting. A crash counts as *perhaps sent* only in the rest.
    async fn prepare<'a>(&'a self, message: Outgoing) -> Result<PendingSend<'a>, Fault> {
        Ok(self.send(message))
    }

    /// The work that is left after the send that has just succeeded. Its outcome does not affect the message.
    fn take_follow_up(&self) -> Option<FollowUp> {
        None
    }

    /// Tries the settings and credentials, and lists what that shows. It changes nothing at the provider.
    async fn check(&self, checklist: &mut Checklist) -> Result<(), Fault>;

    /// Subscribes to the account's webhooks, unless a subscription exists.
    async fn subscribe(&self) -> Result<(), Fault> {
        Ok(())
    }

    /// Tells a customer that the message with this id, and those before it, were read.
    async fn mark_read(&self, _customer: &str, _id: &str) -> Result<(), Fault> {
        Ok(())
    }

    /// A customer's name; empty if the provider does not give it.
    async fn name_of(&self, _customer: &str) -> Result<String, Fault> {
        Ok(String::new())
    }

    /// The approved templates. Providers limit these reads, so callers cache the list.
    async fn templates(&self) -> Result<Vec<Template>, Fault> {
        Ok(Vec::new())
    }

    /// The company as the provider shows it.
    async fn account(&self) -> Result<Account, Fault> {
        Err(Cause::Rejected.with("this provider keeps no profile"))
    }

    /// Replaces the company's profile, and optionally its picture.
    async fn save_profile(&self, _: &Profile, _picture: Option<Vec<u8>>) -> Result<(), Fault> {
        Err(Cause::Rejected.with("this provider keeps no profile"))
    }
}

/// The rest of a send, from the moment at which the message may arrive.
pub type PendingSend<'a> = BoxFuture<'a, Result<Vec<String>, Fault>>;

/// Work that follows a send, such as saving a copy in the Sent folder.
pub struct FollowUp {
    /// The memory that it holds.
    pub bytes: usize,
    /// The work.
    pub work: BoxFuture<'static, Result<(), Fault>>,
}

/// Takes what a listener has read.
#[async_trait]
pub trait Sink: Send + Sync {
    /// The id of the account whose share of memory the listener uses.
    fn account(&self) -> &str;

    /// Stores events, and then the cursor after them. Without events it notes that the source answers.
    async fn take(&self, events: Vec<Event>, cursor: String) -> Result<(), Fault>;
}

/// The parts that a provider is made from.
pub struct Setup {
    /// The touchpoint's settings.
    pub settings: Values,
    /// Its credentials.
    pub credentials: Credentials,
    /// The place for renewed ones.
    pub vault: Arc<dyn Vault>,
    /// The client for all requests. It refuses private addresses.
    pub http: Arc<Client>,
    /// The public address of the touchpoint's webhook.
    pub hook_address: String,
}

/// An answer to a customer.
#[derive(Debug, Default)]
pub struct Outgoing {
    /// Its recipients, subject and references, and our id, which a retry repeats. That of a letter cannot be guessed, and
    /// leads to its thread.
    pub envelope: Envelope,
    /// Its text.
    pub text: String,
    /// The same as HTML, in which `cid:N` is the file at a position; optional.
    pub html: String,
    /// Its files.
    pub files: Vec<OutgoingFile>,
    /// The message that a letter answers or forwards.
    pub quoted: Option<Quoted>,
    /// The labels of its buttons, within the connector's [limits](crate::Buttons).
    pub buttons: Vec<String>,
    /// Whether a program wrote it.
    pub is_automatic: bool,
    /// The time since the customer's last message.
    pub since_customer_ms: Option<i64>,
    /// The provider's template that its text was made from.
    pub template: Option<Filled>,
}

impl Outgoing {
    /// Its first recipient.
    #[must_use]
    pub fn recipient(&self) -> &str {
        self.envelope.to.first().map_or("", String::as_str)
    }
}

/// A message within another.
#[derive(Debug, Default)]
pub struct Quoted {
    /// Whether it is passed on whole.
    pub is_forward: bool,
    /// Its heading.
    pub envelope: Envelope,
    /// Its time.
    pub written_at: i64,
    /// Its whole text.
    pub text: String,
    /// Of a forward: its HTML, not cleaned; optional.
    pub html: String,
    /// Of a forward: its files.
    pub files: Vec<OutgoingFile>,
}

/// A file of an answer.
#[derive(Debug)]
pub struct OutgoingFile {
    /// Its place in its message, from 0.
    pub position: u8,
    /// Its name.
    pub name: String,
    /// Its type by its first bytes.
    pub media_type: String,
    /// Its bytes.
    pub bytes: Vec<u8>,
    /// A secret address at which a provider can fetch it for a while.
    pub link: String,
}

impl OutgoingFile {
    /// Its type by its first bytes, or else by its name.
    #[must_use]
    pub fn declared_type(&self) -> &str {
        if self.media_type == media_types::UNKNOWN {
            media_types::of_name(&self.name)
        } else {
            &self.media_type
        }
    }
}
