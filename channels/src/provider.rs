//! The trait of an outside service that carries messages.

use crate::Fault;
use crate::form::{Credentials, Values};
use crate::incoming::Event;
use access::http::Client;
use async_trait::async_trait;
use bytes::Bytes;
use futures::stream::BoxStream;
use hyper::http::request::Parts;
use std::sync::Arc;

/// An outside service, as one touchpoint uses it. It is made anew for each use, and keeps no state.
#[async_trait]
pub trait Provider: Send + Sync {
    /// Checks a webhook's signature, and reads it. It makes no request.
    fn receive(&self, webhook: &Webhook<'_>) -> Result<Received, Fault>;

    /// Begins to download a file of a message.
    async fn fetch(&self, reference: &str) -> Result<Download, Fault>;

    /// Sends an answer, and returns the provider's ids for it. The fault's [class](crate::Class) decides on a retry;
    /// [`crate::Cause::NoAnswer`] is for a request that may have arrived.
    async fn send(&self, message: Outgoing) -> Result<Vec<String>, Fault>;

    /// Tries the settings and credentials, without a message to a customer.
    async fn check(&self) -> Result<(), Fault>;
}

/// The parts that a provider is made from.
pub struct Setup {
    /// The touchpoint's settings.
    pub settings: Values,
    /// Its credentials.
    pub credentials: Credentials,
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
#[derive(Debug)]
pub struct Outgoing {
    /// Our id, which a retry repeats.
    pub id: String,
    /// The customer's address.
    pub to: String,
    /// The thread's subject; optional.
    pub subject: String,
    /// Its text.
    pub text: String,
    /// Its files.
    pub files: Vec<OutgoingFile>,
}

/// A file of an answer.
#[derive(Debug)]
pub struct OutgoingFile {
    /// Its name.
    pub name: String,
    /// Its type.
    pub media_type: String,
    /// Its bytes.
    pub bytes: Vec<u8>,
}
