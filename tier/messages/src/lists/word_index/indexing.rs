//! Adds the words of changed conversations to the search index. Many conversations share a transaction.

use super::new_words::{self, NewWords};
use super::progress;
use crate::base::limits::PAGE;
use crate::lists::index_queue;
use crate::sql::{Dialect, Value};
use crate::{ConversationId, Result, Store, Tx, Write};
use futures::future::try_join_all;

/// Well below the number of the store's connections.
const READS_AT_ONCE: usize = 4;
/// A transaction takes no further conversation once it has this many words, because their messages wait for it.
const WORDS_PER_TRANSACTION: usize = 2_000;

/// Removes a locked conversation's words at once. Those that it still has are written again.
pub(crate) async fn renew(tx: &Tx, id: &ConversationId) -> Result {
    tx.run_uncached("UPDATE conversation SET is_indexed = 0, indexed_number = 0 WHERE id = $1", args![id])
        .await?;
    delete(tx, vec![id]).await
}

/// Indexes a page of the conversations that have changed. True if the next page should follow at once.
pub async fn index_due(store: &Store) -> Result<bool> {
    let mut queued = index_queue::take(store, PAGE);
    let due = progress::due(store, &queued.ids).await?;
    queued.ids.retain(|id| due.iter().any(|progress| progress.conversation == *id));
    let mut batch: Vec<NewWords> = Vec::new();
    let mut has_more = false;
    let mut chunks = due.chunks(READS_AT_ONCE).peekable();
    while let Some(chunk) = chunks.next() {
        let reads: Vec<_> = chunk.iter().map(|progress| new_words::read(store, progress)).collect();
        batch.extend(try_join_all(reads).await?.into_iter().flatten());
        let word_count: usize = batch.iter().map(|words| words.hashes.len()).sum();
        if word_count < WORDS_PER_TRANSACTION && chunks.peek().is_some() {
            continue;
        }
        for saved in save(store, std::mem::take(&mut batch)).await? {
            queued.ids.remove(&saved.basis.conversation);
            has_more |= due.len() >= PAGE || !saved.is_complete;
        }
    }
    Ok(has_more)
}

/// Stores the words of those conversations that are unchanged since they were read, and returns them.
async fn save(store: &Store, mut batch: Vec<NewWords>) -> Result<Vec<NewWords>> {
    let tx = store.begin().await?;
    let ids = batch.iter().map(|words| &words.basis.conversation).collect();
    let current = progress::lock(&tx, ids).await?;
    batch.retain(|words| current.contains(&words.basis));

    let mut renewed = Vec::new();
    let mut updates = Vec::new();
    for NewWords { basis, last_number, is_complete, .. } in &batch {
        if basis.indexed_number == 0 {
            renewed.push(&basis.conversation);
        }
        let changes = values![indexed_number = last_number, is_indexed = is_complete];
        updates.push(Write::update("conversation", values![id = basis.conversation], changes).uncached());
    }
    delete(&tx, renewed).await?;
    insert(&tx, &batch).await?;
    tx.apply_all(updates).await?;
    tx.commit().await?;
    Ok(batch)
}

async fn delete(tx: &Tx, ids: Vec<&ConversationId>) -> Result {
    if ids.is_empty() {
        return Ok(());
    }
    let sql = format!("DELETE FROM word WHERE conversation {}", tx.dialect.is_in("$1"));
    tx.run(&sql, vec![Value::array(ids)]).await
}

async fn insert(tx: &Tx, batch: &[NewWords]) -> Result {
    match tx.dialect {
        Dialect::Sqlite => insert_each(tx, batch).await,
        Dialect::Postgres => insert_together(tx, batch).await,
    }
}

/// SQLite has no round trips to save, and is slow to pair the items of two arrays.
async fn insert_each(tx: &Tx, batch: &[NewWords]) -> Result {
    let sql = "INSERT OR IGNORE INTO word (conversation, hash) SELECT $1, value FROM json_each($2)";
    for words in batch {
        let mut parameters = args![words.basis.conversation];
        parameters.push(Value::array(&words.hashes));
        tx.run(sql, parameters).await?;
    }
    Ok(())
}

async fn insert_together(tx: &Tx, batch: &[NewWords]) -> Result {
    let mut conversations = Vec::new();
    let mut hashes = Vec::new();
    for words in batch {
        for hash in &words.hashes {
            conversations.push(&words.basis.conversation);
            hashes.push(hash);
        }
    }
    if hashes.is_empty() {
        return Ok(());
    }
    let sql = "INSERT INTO word (conversation, hash)
        SELECT conversation, hash FROM unnest($1, $2) batch (conversation, hash) ON CONFLICT DO NOTHING";
    tx.run(sql, vec![Value::array(conversations), Value::array(hashes)]).await
}
