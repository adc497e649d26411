//! Zendesk: a conversation's ticket, and a contact's user.

mod api;
mod audits;
mod body;
mod cache;
mod change;
mod directory;
mod errors;
mod html;
mod references;
mod requester;
mod settings;
mod setup;
mod tickets;
mod users;

pub(crate) use change::{Change, prepare};
pub(crate) use directory::names;
pub use directory::{ZendeskList, ZendeskName};
pub(crate) use errors::ERRORS;
pub(crate) use settings::{FORM, check};
pub(crate) use setup::test;
pub(crate) use tickets::{Saved, perform};
pub(crate) use users::find;
