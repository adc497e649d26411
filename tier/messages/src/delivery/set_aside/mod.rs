//! The list of incoming messages that were offered to no agent, such as absence notes and blocked senders' e-mail.
//!
//! An entry either holds the only copy of its message, or points to the message in an ended conversation. In the second
//! case the content is always read from the conversation, so a redaction there applies here too.

mod add;
mod entry;
mod list;
mod metrics;
mod remove;

pub use channels::incoming::SetAsideReason as Reason;
pub use list::{Filter, Listed, Opened, PAGE, count, file, of_contact, open, page};
pub use remove::{delete, expire};

pub(crate) use add::{add, add_link};
pub(crate) use entry::Entry;
pub(crate) use metrics::{Action, start_counting};
pub(crate) use remove::{erase, remove_one, remove_recovered};
