//! The trait of an outside service that carries messages.

use crate::form::{Credentials, Values};
use crate::incoming::{Envelope, Event};
use crate::{Cause, Fault, oauth};
use access::http::Client;
use async_trait::async_trait;
use bytes::Bytes;
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use hyper::http::request::Parts;
use std::sync::Arc;

/// An outside service, as one touchpoint uses it. It is made anew for each use, and keeps no state.
#[async_trait]
pub trait Provider: Send + Sync {
    /// Checks a webhook's signature, and reads it. It makes no request.
    fn receive(&self, _: &Webhook<'_>) -> Result<Received, Fault> {
        Err(Cause::Unreadable.with("this touchpoint has no webhook"))
    }

    /// Reads on from a cursor, which is empty at first, until something fails. One instance at a time does so.
    async fn listen(&self, _cursor: &str, _: &dyn Sink) -> Fault {
        std::future::pending().await
    }

    /// Begins to download a file of a message.
    async fn fetch(&self, _reference: &str) -> Result<Download, Fault> {
        Err(Cause::Rejected.with("this provider keeps no files"))
    }

    /// The client by which an administrator signs in for it, if it has one.
    fn oauth(&self) -> Option<oauth::Client> {
        None
    }

    /// Sends an answer, and returns the provider's ids for it. The fault's [class](crate::Class) decides on a retry;
    /// [`crate::Cause::NoAnswer`] is for a request that may have arrived.
    async fn send(&self, message: Outgoing) -> Result<Vec<String>, Fault>;

    /// The part of a send that may be repeated, such as connecting. A crash counts as *perhaps sent* only in the rest.
    async fn prepare<'a>(&'a self, message: Outgoing) -> Result<Departure<'a>, Fault> {
        Ok(self.send(message))
    }

    /// Tries the settings and credentials, without a message to a customer.
    async fn check(&self) -> Result<(), Fault>;
}

/// The rest of a send, from the moment at which the message may arrive.
pub type Departure<'a> = BoxFuture<'a, Result<Vec<String>, Fault>>;

/// Takes what a listener has read.
#[async_trait]
pub trait Sink: Send + Sync {
    /// Stores events, and then the cursor after them. Without events it notes that the source answers.
    async fn take(&self, events: Vec<Event>, cursor: String) -> Result<(), Fault>;
}

/// Keeps a touchpoint's credentials.
#[async_trait]
pub trait Vault: Send + Sync {
    /// Replaces one, unless it has changed meanwhile.
    async fn replace(&self, name: &str, former: &str, new: &str) -> Result<(), Fault>;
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
}

/// A request to a touchpoint's webhook.
pub struct Webhook<'a> {
    /// Its method, path and headers.
    pub head: &'a Parts,
    /// Its bytes as they came.
    pub body: &'a [u8],
}

/// The meaning of a webhook.
#[derive(Debug, Default, PartialEq)]
pub struct Received {
    /// Its events.
    pub events: Vec<Event>,
    /// The plain text of its answer, once they are stored.
    pub reply: String,
}

/// A file's bytes as they come.
pub type Download = BoxStream<'static, Result<Bytes, Fault>>;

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
    /// Whether it is an automatic reply.
    pub is_automatic: bool,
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
    /// Its type.
    pub media_type: String,
    /// Its bytes.
    pub bytes: Vec<u8>,
}
