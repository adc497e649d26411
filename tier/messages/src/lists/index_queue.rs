//! The conversations with new messages that this instance still has to add to the search index.
//!
//! While an agent has a conversation, a message does not update its row, so it cannot mark the row for the index. This
//! queue is in memory only. After a crash, the conversation's next message or routing event makes up for its entry.

use crate::sql::Value;
use crate::{ConversationId, Db, Result, Store, Tx};
use std::collections::{BTreeSet, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use store::cache::{Doubt, Memory};

/// Several times what 5,000 agents have open.
const LENGTH_MAX: usize = 100_000;

#[derive(Default)]
struct Entries {
    oldest_first: VecDeque<ConversationId>,
    members: BTreeSet<ConversationId>,
}

/// An instance's queue. It has each conversation at most once.
#[derive(Default)]
struct IndexQueue(Mutex<Entries>);

impl Memory for IndexQueue {
    const FORGOTTEN_AFTER: Option<Doubt> = None;
}

impl IndexQueue {
    fn of(db: &Db) -> Arc<Self> {
        db.memory()
    }

    fn entries(&self) -> MutexGuard<'_, Entries> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn push(&self, id: ConversationId) {
        let mut entries = self.entries();
        if entries.members.len() < LENGTH_MAX && entries.members.insert(id.clone()) {
            entries.oldest_first.push_back(id);
        }
    }

    fn remove_oldest(&self, count: usize) -> BTreeSet<ConversationId> {
        let mut entries = self.entries();
        let count = count.min(entries.oldest_first.len());
        let taken: BTreeSet<ConversationId> = entries.oldest_first.drain(..count).collect();
        for id in &taken {
            entries.members.remove(id);
        }
        taken
    }
}

/// Entries that are being worked on. Those that remain in `ids` return to the queue, also after an error or a stop.
pub(crate) struct Taken {
    queue: Arc<IndexQueue>,
    pub(crate) ids: BTreeSet<ConversationId>,
}

impl Drop for Taken {
    fn drop(&mut self) {
        for id in std::mem::take(&mut self.ids) {
            self.queue.push(id);
        }
    }
}

/// Takes up to `count` of the oldest entries.
pub(crate) fn take(db: &Db, count: usize) -> Taken {
    let queue = IndexQueue::of(db);
    let ids = queue.remove_oldest(count);
    Taken { queue, ids }
}

/// Marks the rows of all queued conversations before this instance stops, so that any other indexes them.
pub async fn hand_over(store: &Store) -> Result {
    let ids = IndexQueue::of(store).remove_oldest(LENGTH_MAX);
    if ids.is_empty() {
        return Ok(());
    }
    // A wait for one row while it holds many others could deadlock.
    let sql = format!(
        "UPDATE conversation SET is_indexed = 0 WHERE id IN (SELECT id FROM conversation WHERE id {} {})",
        store.dialect.is_in("$1"),
        store.dialect.locking("FOR UPDATE SKIP LOCKED")
    );
    let tx = store.begin().await?;
    tx.run_uncached(&sql, vec![Value::array(ids)]).await?;
    tx.commit().await
}

pub(crate) fn push_after_commit(tx: &Tx, id: ConversationId) {
    let queue = IndexQueue::of(tx);
    tx.after_commit(move || queue.push(id));
}

/// The number of conversations in this instance's queue.
#[must_use]
pub fn length(db: &Db) -> usize {
    IndexQueue::of(db).entries().members.len()
}
