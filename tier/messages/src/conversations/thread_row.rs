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

/// After a restore, message numbers continue from the clock. They have 32 bits, so they count seconds since 2026.
const NUMBERS_BEGIN_S: i64 = 1_767_225_600;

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

    /// The number of its next message. It skips those that a restore may have lost. Changing all threads at the restore
    /// would keep a large store closed for minutes.
    pub(crate) fn next_number(&self, db: &Db) -> i64 {
        let skipped_to = |restored_at: i64| {
            let created = uuid::Uuid::try_parse(&self.id).ok().and_then(|id| id.get_timestamp());
            let is_newer = created.map(|time| time.to_unix()).is_some_and(|(seconds, nanoseconds)| {
                seconds.cast_signed() * 1_000 + i64::from(nanoseconds / 1_000_000) > restored_at
            });
            if is_newer { 0 } else { restored_at / 1_000 - NUMBERS_BEGIN_S }
        };
        self.last_number.max(db.restored_at().map_or(0, skipped_to)) + 1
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
