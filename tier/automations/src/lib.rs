//! The services that rules and flows act on: Zendesk, Salesforce, Slack, mail, and any address. Nothing here is stored.
//!
//! [`prepare`] fills an action's blanks into a [`Request`], which the caller stores. [`perform`] makes one attempt at
//! it, and its [`Outcome`] tells whether another is safe. Each service has a folder or file of its own.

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

pub use attempt::{Attempt, Gate, Link, LoggedRequest, Outcome, Performed, Shown, Subject, Verified};
pub use connection::{Connection, Outside, Service, Tested};
pub use crm_record::{Found, OpenItem, Record, RecordField};
pub use http::{Authorization, SIGNING_SECRET, authorize, joined, new_signing_secret};
pub use mail::sign_in;
pub use request::{Request, perform, prepare};
pub use services::{find_record, test, zendesk_names};
pub use slack::lacks_channel;
pub use zendesk::{ZendeskList, ZendeskName};

/// The error tables of the services. Mail and token servers have theirs in `channels`.
pub static ERROR_TABLES: [&outside::ErrorTable; 4] =
    [&zendesk::ERRORS, &salesforce::ERRORS, &slack::ERRORS, &http::ERRORS];
