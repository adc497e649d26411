//! The channels: what each can carry, its settings, and its provider's formats. No SQL and no cluster.
//!
//! A [`Connector`] describes one way to carry a channel's messages, and has a folder of its own. Other code asks its
//! [`Capabilities`], never its name. `docs/contribute/channels.md` has the recipe.

#[macro_use]
extern crate store;

pub mod app;
mod channel;
pub mod chat;
mod connector;
pub mod email;
pub mod html;
pub mod incoming;
pub mod media_types;
pub mod memory_budget;
pub mod messenger;
mod meta;
pub mod profile;
pub mod registry;
pub mod send_response;
pub mod sms;
mod split;
pub mod templates;
#[cfg(debug_assertions)]
mod test_channel;
pub mod voice;
pub mod whatsapp;

pub use channel::{AddressKind, Channel, channel_called};
pub use connector::capabilities::{
    Buttons, Capabilities, FILE_BYTES_MAX, FILES_MAX, FileKind, STREAMED_BYTES_MAX, TEXT_MAX,
};
pub use connector::line::{Line, Refusals};
pub use connector::provider::{FollowUp, Outgoing, OutgoingFile, PendingSend, Provider, Quoted, Setup, Sink};
pub use connector::{Connector, SenderIdentity, Transport};
pub use incoming::webhook::{Arrival, Handshake, Hook, SharedHook, Webhook};
pub use outside::{
    Cause, Check, CheckResult, Checklist, Download, ErrorRow, ErrorTable, Fault, Retry, Scope, Trace, Vault,
    form, http, oauth, rate_limits, signed_webhook,
};
pub use split::split;
