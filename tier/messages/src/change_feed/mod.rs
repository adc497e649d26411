//! The feed of changes, by which a program keeps a copy of a domain's companies, contacts, cases and conversations.
//!
//! Triggers note each change while a domain has a feed, and readers put the committed ones in order. Decision 0076 gives
//! the reasons.

mod listing;
mod reading;

pub use listing::{Kind, expire};
pub use reading::{Cursor, Page, read};

use crate::{ConversationId, Result, Tx};

/// Lists a conversation whose messages have changed in a way that no trigger sees.
pub(crate) async fn touch(tx: &Tx, conversation: &ConversationId) -> Result {
    tx.run_uncached("UPDATE conversation SET stage = stage WHERE id = $1", args![conversation]).await
}
