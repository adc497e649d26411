//! What all outside services share: classified errors, settings forms, set-up checklists, OAuth, HTTP and TLS.
//!
//! The crates `channels`, `automations` and `bots` build on it. It knows no message format, runs no SQL and never calls
//! the cluster.

#[macro_use]
extern crate store;

mod checklist;
mod fault;
pub mod form;
pub mod http;
pub mod oauth;
pub mod rate_limits;
pub mod signed_webhook;
pub mod tls;
mod vault;

pub use checklist::{Check, CheckResult, Checklist};
pub use fault::{Cause, ErrorRow, ErrorTable, Fault, Retry, Scope, Trace};
pub use http::Download;
pub use vault::Vault;
