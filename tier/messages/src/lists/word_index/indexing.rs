//! Adds the words of changed conversations to the search index.

use super::spellings;
use super::words::{self, Part};
use crate::base::limits::PAGE;
use crate::content::message::{self, Kind, Message, View};
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::thread_details::Details;
use crate::conversations::threads::Thread;
use crate::sql::Statement;
use crate::{ConversationId, Error, Result, Store, Tx};
use futures::{StreamExt, TryStreamExt, stream};
use std::collections::BTreeSet;

/// The most conversations that share a commit.
const AT_ONCE: usize = 4;
/// The most characters of a message that are indexed.
const TEXT_MAX: usize = 20_000;
/// A transaction takes no further message once it has this many words.
const WORDS_PER_TRANSACTION: usize = 5_000;
/// Statements have few lengths, since each is prepared and kept.
const ROWS_PER_INSERT: usize = 32;

record! {
    pub struct Progress { account: String, searches_messages: bool, indexed_number: i64 }
}

/// Removes a locked conversation's words at once. Those that it still has are written again.
pub(crate) async fn renew(tx: &Tx, id: &ConversationId) -> Result {
    tx.run_uncached("UPDATE conversation SET is_indexed = 0, indexed_number = 0 WHERE id = $1", args![id])
        .await?;
    forget(tx, id).await
}

async fn forget(tx: &Tx, id: &ConversationId) -> Result {
    tx.run("DELETE FROM word WHERE conversation = $1", args![id]).await
}

/// Indexes a page of the conversations that have changed, the newest first. True if there may be more.
pub async fn index_due(store: &Store) -> Result<bool> {
    let sql = format!("SELECT id FROM conversation WHERE is_indexed = 0 ORDER BY id DESC LIMIT {PAGE}");
    let due: Vec<ConversationId> = store.all(&sql, args![]).await?;
    let has_more = due.len() == PAGE;
    let index_one = |id: ConversationId| async move {
        let tx = store.begin().await?;
        match index(&tx, &id).await {
            Ok(()) => tx.commit().await,
            // It was erased meanwhile.
            Err(Error::Unknown(_)) => Ok(()),
            // It must not hold up all others.
            Err(error @ Error::Unusable(_)) => {
                tracing::warn!(conversation = %id, %error, "a conversation cannot be indexed");
                tx.run_uncached("UPDATE conversation SET is_indexed = 1 WHERE id = $1", args![id]).await?;
                tx.commit().await
            }
            Err(error) => Err(error),
        }
    };
    stream::iter(due).map(Ok).try_for_each_concurrent(AT_ONCE, index_one).await?;
    Ok(has_more)
}

async fn index(tx: &Tx, id: &ConversationId) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    // The row's lock orders this and a change of the setting.
    let sql = format!(
        "SELECT a.id, a.searches_messages, c.indexed_number
        FROM conversation c JOIN contact ON contact.id = c.contact LEFT JOIN account a ON a.id = contact.account
        WHERE c.id = $1 AND c.is_indexed = 0 {}",
        tx.dialect.locking("FOR UPDATE OF c")
    );
    let Some(progress) = tx.one::<Progress>(&sql, args![id]).await? else { return Ok(()) };
    if progress.indexed_number == 0 {
        forget(tx, id).await?;
    }
    let details: Details = thread.key(tx)?.decrypt_json(&thread.id, conversation.details.clone())?;
    insert(tx, &progress.account, id, Part::Subject, spellings::of_text(&details.subject)).await?;
    let mut number = thread.last_number;
    if progress.searches_messages {
        let mut found = BTreeSet::new();
        number = gather(tx, &thread, &conversation, progress.indexed_number, &mut found).await?;
        insert(tx, &progress.account, id, Part::Messages, found).await?;
    }
    let sql = "UPDATE conversation SET indexed_number = $2, is_indexed = $3 WHERE id = $1";
    tx.run_uncached(sql, args![id, number, number == thread.last_number]).await
}

/// Adds the words of the next messages, and returns the number that it has reached.
async fn gather(
    tx: &Tx,
    thread: &Thread,
    conversation: &Conversation,
    after: i64,
    found: &mut BTreeSet<String>,
) -> Result<i64> {
    let messages = message::after(tx, thread, View::Staff(&conversation.id), after).await?;
    for (count, message) in (1..).zip(&messages) {
        found.extend(texts(message).flat_map(|text| spellings::of_text(&format!("{text:.TEXT_MAX$}"))));
        if count == PAGE || found.len() >= WORDS_PER_TRANSACTION {
            return Ok(message.head.number);
        }
    }
    Ok(thread.last_number)
}

/// A message's text, and the names of its files. The folded part counts too, since people answer within a quote.
fn texts(Message { head, body, .. }: &Message) -> impl Iterator<Item = &String> {
    let is_written = !matches!(head.kind, Kind::Notice | Kind::Event);
    [&body.text, &body.quote]
        .into_iter()
        .chain(body.files.iter().map(|file| &file.name))
        .filter(move |_| is_written)
}

async fn insert(tx: &Tx, account: &str, id: &ConversationId, part: Part, found: BTreeSet<String>) -> Result {
    let hash = |word: &String| words::hash(&tx.fingerprint(&words::name(account, part, word)));
    // Sorted by hash, so that the order of the rows does not reveal the alphabetical order of the words.
    let hashes = Vec::from_iter(found.iter().map(hash).collect::<BTreeSet<i64>>());
    for hashes in hashes.chunks(ROWS_PER_INSERT) {
        let rows = hashes.iter().map(|hash| values![hash]).collect();
        let mut insert = Statement::insert_rows("word", values![conversation = id], rows);
        insert.push("ON CONFLICT DO NOTHING", args![]);
        tx.run(&insert.sql, insert.parameters).await?;
    }
    Ok(())
}
