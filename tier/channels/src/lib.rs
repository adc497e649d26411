//! The channels: what each can carry, its settings, and its provider's formats. No SQL and no cluster.
//!
//! A [`Connector`] describes one way to carry a channel's messages, and has a folder of its own. Other code asks its
//! [`Capabilities`], never its name. `docs/contribute/channels.md` has the recipe.

#[macro_use]
extern crate store;

pub mod app;
mod capabilities;
mod channel;
pub mod chat;
mod checklist;
mod connector;
pub mod email;
mod fault;
pub mod form;
pub mod html;
pub mod http;
pub mod incoming;
mod incoming_webhook;
pub mod media_types;
pub mod memory_budget;
pub mod messenger;
mod meta;
pub mod oauth;
mod phone;
pub mod profile;
mod provider;
mod provider_address;
pub mod rate_limits;
pub mod registry;
pub mod send_response;
pub mod sms;
mod split;
pub mod templates;
#[cfg(debug_assertions)]
mod test_channel;
mod tls;
pub mod update;
pub mod voice;
pub mod whatsapp;

pub use capabilities::{
    Buttons, Capabilities, FILE_BYTES_MAX, FILES_MAX, FileKind, STREAMED_BYTES_MAX, TEXT_MAX,
};
pub use channel::{AddressKind, Channel, channel_called};
pub use checklist::{Check, CheckResult, Checklist};
pub use connector::{Connector, SenderIdentity, Transport};
pub use fault::{Cause, ErrorRow, ErrorTable, Fault, Retry, Scope, Trace};
pub use incoming_webhook::{Arrival, Handshake, Hook, SharedHook, Webhook};
pub use provider::{
    Departure, Download, FollowUp, Outgoing, OutgoingFile, Provider, Quoted, Setup, Sink, Vault,
};
pub use provider_address::{Line, Refusals};
pub use split::split;
