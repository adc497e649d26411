//! The services that rules and flows act on: Zendesk, Salesforce, Slack, e-mail and HTTP endpoints. This crate stores
//! nothing.
//!
//! [`prepare`] fills in an action's placeholders and returns a [`Request`], which the caller stores. [`perform`] makes
//! one attempt to send it, and the [`Outcome`] says whether a retry is safe. Each service has its own module.

#[macro_use]
extern crate store;

mod attempt;
mod connection;
mod crm_record;
mod http;
mod http_client;
mod mail;
mod rate_headers;
mod rate_limits;
mod request;
mod salesforce;
mod services;
mod settings_input;
mod slack;
mod text;
mod zendesk;

pub use attempt::{
    Attempt, AttemptResult, Gate, Link, LoggedRequest, Outcome, RequestContext, ShownRequest,
    VerifiedAddresses,
};
pub use connection::{Connection, Environment, Service, TestSuccess};
pub use crm_record::{Found, OpenItem, Record, RecordField};
pub use http::{
    Authorization, SIGNING_SECRET, WebhookEvent, authorize, joined, new_signing_secret, occurrence,
};
pub use mail::sign_in;
pub use request::{Request, perform, prepare};
pub use services::{find_record, test, zendesk_names};
pub use slack::lacks_channel;
pub use zendesk::{ZendeskList, ZendeskName};

/// The error tables of the services. Those of mail servers are in `channels`, and that of token servers is in
/// `outside`.
pub static ERROR_TABLES: [&outside::ErrorTable; 4] =
    [&zendesk::ERRORS, &salesforce::ERRORS, &slack::ERRORS, &http::ERRORS];
