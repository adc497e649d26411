//! Legs of conversations, and the queues' figures that are made of them.

use crate::conversations::Conversation;
use crate::{Db, Result, Tx};

/// Begins a leg unless one is open. True if it began one.
pub(crate) async fn begin(tx: &Tx, conversation: &Conversation, queue: &str, at: i64) -> Result<bool> {
    let sql = "INSERT INTO leg (conversation, part, domain, queue, waiting_at)
        SELECT $1, (SELECT COUNT(*) + 1 FROM leg WHERE conversation = $1), $2, $3, $4
        WHERE NOT EXISTS (SELECT 1 FROM leg WHERE conversation = $1 AND ended_at IS NULL) RETURNING part";
    tx.any(sql, args![conversation.id, conversation.domain, queue, at]).await
}

pub(crate) async fn offer(tx: &Tx, conversation: &Conversation, at: i64) -> Result {
    let sql = "UPDATE leg SET queue = $2, offered_at = COALESCE(offered_at, $3)
        WHERE conversation = $1 AND ended_at IS NULL";
    tx.run(sql, args![conversation.id, conversation.queue, at]).await
}

pub(crate) async fn answer(tx: &Tx, conversation: &str, agent: &str, at: i64) -> Result {
    tx.run(
        "UPDATE leg SET agent = $2, answered_at = $3 WHERE conversation = $1 AND ended_at IS NULL",
        args![conversation, agent, at],
    )
    .await
}

pub(crate) async fn end(tx: &Tx, conversation: &str, outcome: &str, disposition: &str, at: i64) -> Result {
    let sql = "UPDATE leg SET outcome = $2, disposition = $3, ended_at = $4
        WHERE conversation = $1 AND ended_at IS NULL";
    tx.run(sql, args![conversation, outcome, disposition, at]).await
}

record! {
    /// A queue's legs that began within a period. Means are in milliseconds.
    pub struct Figures {
        pub queue: String,
        pub arrived: i64,
        pub answered: i64,
        pub abandoned: i64,
        pub mean_wait: Option<i64>,
        pub mean_handling: Option<i64>,
    }
}

/// The figures of each queue since a time.
pub async fn figures(db: &Db, domain: &str, since: i64) -> Result<Vec<Figures>> {
    let sql = "SELECT queue, COUNT(*), COUNT(answered_at), COUNT(*) FILTER (WHERE outcome = 'abandoned'),
        CAST(AVG(answered_at - waiting_at) AS BIGINT), CAST(AVG(ended_at - answered_at) AS BIGINT)
        FROM leg WHERE domain = $1 AND waiting_at >= $2 AND queue <> '' GROUP BY queue ORDER BY queue";
    db.all(sql, args![domain, since]).await
}

record! {
    /// A queue's live conversations.
    pub struct Load { pub queue: String, pub waiting: i64, pub working: i64, pub oldest_at: Option<i64> }
}

/// The present load of each queue.
pub async fn load(db: &Db, domain: &str) -> Result<Vec<Load>> {
    let sql = "SELECT queue, COUNT(*) FILTER (WHERE owner = ''), COUNT(*) FILTER (WHERE owner <> ''),
        MIN(started_at) FILTER (WHERE owner = '') FROM conversation
        WHERE domain = $1 AND ended_at IS NULL GROUP BY queue";
    db.all(sql, args![domain]).await
}

/// The number of conversations of each agent that has any.
pub async fn held(db: &Db, domain: &str) -> Result<Vec<(String, i64)>> {
    db.all(
        "SELECT owner, COUNT(*) FROM conversation
        WHERE domain = $1 AND ended_at IS NULL AND owner <> '' GROUP BY owner",
        args![domain],
    )
    .await
}
