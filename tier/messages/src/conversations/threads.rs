//! Threads: all messages of one customer at one touchpoint, across conversations.

pub use crate::conversations::thread_details::Details;
pub use crate::conversations::thread_row::Thread;

use crate::base::signals::Topic;
use crate::customers::contacts;
use crate::encryption;
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::{ContactId, Db, Error, Result, ThreadId, Tx, new_id};

impl Thread {
    /// Replaces its context, and that of its open conversation.
    pub async fn set_details(&mut self, tx: &mut Tx, details: &Details) -> Result {
        if self.details(tx)? == *details {
            return Ok(());
        }
        self.details = details.encrypted(&self.key(tx)?, &self.id)?;
        self.wake(tx);
        if self.open {
            thread_cache::change_conversation(tx, &self.conversation, |state| {
                state.row.details.clone_from(&self.details);
                state.has_subject = !details.subject.is_empty();
            })
            .await?;
        }
        change(tx, &self.id, |thread| thread.details.clone_from(&self.details)).await
    }

    pub(crate) fn wake(&self, tx: &Tx) {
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
    thread_cache::thread(db, Key::Id(id)).await?.ok_or(Error::Unknown("thread"))
}

/// A thread by its handle.
pub async fn find(db: &Db, handle: &str) -> Result<Option<Thread>> {
    thread_cache::thread(db, Key::Handle(handle)).await
}

/// Brings a cached thread up to a reader's last message and change. The reader may come from an instance that has
/// failed before it could send its signal, and must not be shown an earlier state.
pub async fn catch_up(db: &Db, id: &ThreadId, number: i64, change: i64) -> Result {
    let cached = thread_cache::at_hand(db, Key::Id(id)).await?;
    if cached.is_some_and(|state| state.thread.last_number < number || state.thread.last_change < change) {
        thread_cache::get_current(db, Key::Id(id)).await?;
    }
    Ok(())
}

/// Locks a thread by its id.
pub async fn lock(tx: &Tx, id: &ThreadId) -> Result<Thread> {
    let state = thread_cache::lock(tx, Key::Id(id)).await?;
    state.map(|state| state.thread.clone()).ok_or(Error::Unknown("thread"))
}

/// Locks a thread by its handle, or the right to create it. Before a planned transaction, [`find`] the thread with cached
/// rows: it is assumed not to exist unless it is in the cache.
pub async fn lock_handle(tx: &Tx, handle: &str) -> Result<Option<Thread>> {
    Ok(thread_cache::lock_handle(tx, handle).await?.map(|state| state.thread.clone()))
}

/// Changes a thread's row. Copies of it stay as they are.
pub(crate) async fn change<T>(tx: &Tx, id: &ThreadId, change: impl FnOnce(&mut Thread) -> T) -> Result<T> {
    thread_cache::change(tx, id, |state| change(&mut state.thread)).await
}

/// Creates a thread, which is locked.
pub async fn create(
    tx: &Tx,
    handle: &str,
    touchpoint: &str,
    contact: &ContactId,
    details: &Details,
) -> Result<Thread> {
    let mut thread = Thread {
        id: new_id().into(),
        handle: handle.to_owned(),
        touchpoint: touchpoint.to_owned(),
        contact: contact.clone(),
        wrapped_key: contacts::get(tx, contact).await?.wrapped_key,
        ..Thread::default()
    };
    thread.details = details.encrypted(&thread.key(tx)?, &thread.id)?;
    Ok(thread_cache::create(tx, thread))
}

/// Records that the customer's side has received, or also read, the messages up to a number.
pub async fn acknowledge(tx: &mut Tx, thread: &Thread, number: i64, read: bool) -> Result {
    thread.wake(tx);
    change(tx, &thread.id, |thread| {
        let number = number.min(thread.last_number);
        thread.delivered_number = thread.delivered_number.max(number);
        if read {
            thread.read_number = thread.read_number.max(number);
        }
    })
    .await
}
