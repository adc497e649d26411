//! Threads: all messages of one customer at one touchpoint, across conversations.

pub use crate::conversations::thread_details::Details;

use crate::base::signals::Topic;
use crate::customers::contacts;
use crate::encryption::{self, Key};
use crate::{ContactId, ConversationId, Db, Error, Result, ThreadId, Tx, Write, new_id};

record! {
    /// A thread, with its contact's key.
    pub struct Thread {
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
        details: Vec<u8>,
        wrapped_key: Vec<u8>,
    }
}

const SELECT: &str =
    "SELECT id, handle, touchpoint, contact, last_number, delivered_number, read_number, conversation, open,
    last_change, customer_at, address, details, (SELECT wrapped_key FROM contact WHERE contact.id = thread.contact) FROM thread";

impl Thread {
    pub(crate) fn key(&self, db: &Db) -> Result<Key> {
        db.keys.unwrap_key(&self.contact, &self.wrapped_key)
    }

    /// Its context.
    pub fn details(&self, db: &Db) -> Result<Details> {
        self.key(db)?.decrypt_json(&self.id, self.details.clone())
    }

    /// Replaces its context, and that of its open conversation.
    pub async fn set_details(&mut self, tx: &mut Tx, details: &Details) -> Result {
        if self.details(tx)? == *details {
            return Ok(());
        }
        self.details = details.encrypted(&self.key(tx)?, &self.id)?;
        self.wake(tx);
        if self.open {
            let sql = "UPDATE conversation SET details = $2, is_indexed = 0 WHERE id = $1";
            tx.run(sql, args![self.conversation, self.details]).await?;
        }
        tx.run("UPDATE thread SET details = $2 WHERE id = $1", args![self.id, self.details]).await
    }

    /// Whether a conversation is the one that takes the customer's messages.
    #[must_use]
    pub fn is_open_for(&self, conversation: &ConversationId) -> bool {
        self.open && self.conversation == *conversation
    }

    pub(crate) fn wake(&self, tx: &mut Tx) {
        tx.wake(Topic::Thread(&self.id));
        tx.wake(Topic::Thread(&self.handle));
    }
}

/// The handle of a thread, from the kind and value of the customer's name for it.
#[must_use]
pub fn handle(touchpoint: &str, kind: &str, name: &str) -> String {
    encryption::hash(format!("{touchpoint} {kind} {name}"))
}

/// A thread by its id.
pub async fn get(db: &Db, id: &ThreadId) -> Result<Thread> {
    db.one(&format!("{SELECT} WHERE id = $1"), args![id]).await?.ok_or(Error::Unknown("thread"))
}

/// A thread by its handle.
pub async fn find(db: &Db, handle: &str) -> Result<Option<Thread>> {
    db.one(&format!("{SELECT} WHERE handle = $1"), args![handle]).await
}

/// Locks a thread by its id.
pub async fn lock(tx: &Tx, id: &ThreadId) -> Result<Thread> {
    let sql = format!("{SELECT} WHERE id = $1 {}", tx.dialect.locking("FOR UPDATE"));
    tx.one(&sql, args![id]).await?.ok_or(Error::Unknown("thread"))
}

/// Locks a conversation's thread.
pub(crate) async fn lock_of(tx: &Tx, conversation: &ConversationId) -> Result<Option<Thread>> {
    let locking = tx.dialect.locking("FOR UPDATE");
    let sql = format!("{SELECT} WHERE id = (SELECT thread FROM conversation c WHERE c.id = $1) {locking}");
    tx.one(&sql, args![conversation]).await
}

/// Locks a thread by its handle, or the right to create it.
pub async fn lock_handle(tx: &Tx, handle: &str) -> Result<Option<Thread>> {
    let sql = format!("{SELECT} WHERE handle = $1 {}", tx.dialect.locking("FOR UPDATE"));
    if let Some(thread) = tx.one(&sql, args![handle]).await? {
        return Ok(Some(thread));
    }
    tx.exclusively(handle).await?;
    tx.one(&sql, args![handle]).await
}

/// Creates a thread, which is locked.
pub async fn create(
    tx: &Tx,
    handle: &str,
    touchpoint: &str,
    contact: &ContactId,
    details: &Details,
) -> Result<Thread> {
    let id = ThreadId::from(new_id());
    let encrypted = details.encrypted(&contacts::get(tx, contact).await?.key(tx)?, &id)?;
    let row = values![id, handle, touchpoint, contact, details = encrypted];
    Write::insert("thread", row).run(tx).await?;
    get(tx, &id).await
}

/// Records that the customer's side has received, or also read, the messages up to a number.
pub async fn acknowledge(tx: &mut Tx, thread: &Thread, number: i64, read: bool) -> Result {
    let number = number.min(thread.last_number);
    let read = if read { thread.read_number.max(number) } else { thread.read_number };
    thread.wake(tx);
    let sql = "UPDATE thread SET delivered_number = $2, read_number = $3 WHERE id = $1";
    tx.run(sql, args![thread.id, thread.delivered_number.max(number), read]).await
}
