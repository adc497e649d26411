//! A thread's row.

use crate::conversations::thread_details::Details;
use crate::encryption::Key;
use crate::{ContactId, ConversationId, Db, Result, ThreadId};

record! {
    /// A thread, with its contact's key.
    pub struct Thread in "thread" {
        pub id: ThreadId,
        pub handle: String,
        pub touchpoint: String,
        pub contact: ContactId,
        pub last_number: i64,
        pub delivered_number: i64,
        pub read_number: i64,
        pub conversation: ConversationId,
        pub open: bool,
        pub last_change: i64,
        pub customer_at: Option<i64>,
        pub(crate) address: String,
        pub(crate) agent_address: String,
        pub(crate) version: i64,
        pub(crate) details: Vec<u8>,
        pub(crate) wrapped_key: Vec<u8>,
    }
}

pub(crate) const SELECT: &str =
    "SELECT id, handle, touchpoint, contact, last_number, delivered_number, read_number, conversation, open,
    last_change, customer_at, address, agent_address, version, details,
    (SELECT wrapped_key FROM contact WHERE contact.id = thread.contact) FROM thread";

impl Thread {
    /// The columns that change in the cache, besides the details.
    pub(crate) const CHANGING: [&str; 10] = [
        "last_number",
        "delivered_number",
        "read_number",
        "conversation",
        "open",
        "last_change",
        "customer_at",
        "address",
        "agent_address",
        "version",
    ];

    pub(crate) fn key(&self, db: &Db) -> Result<Key> {
        db.keys.unwrap_key(&self.contact, &self.wrapped_key)
    }

    /// Its context.
    pub fn details(&self, db: &Db) -> Result<Details> {
        self.key(db)?.decrypt_json(&self.id, self.details.clone())
    }

    /// Whether a conversation is the one that takes the customer's messages.
    #[must_use]
    pub fn is_open_for(&self, conversation: &ConversationId) -> bool {
        self.open && self.conversation == *conversation
    }
}
