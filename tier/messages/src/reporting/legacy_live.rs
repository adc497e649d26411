//! The figures of `/api/live` and `/api/live/figures`, which pages of earlier releases ask for.

use crate::{Db, Result};

record! {
    /// A queue's segments that started within a period. Means are in milliseconds.
    #[derive(ts_rs::TS)]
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
pub async fn since(db: &Db, domain: &str, since: i64) -> Result<Vec<Figures>> {
    let sql = "SELECT queue, COUNT(*), COUNT(answered_at), COUNT(*) FILTER (WHERE outcome = 'abandoned'),
        CAST(AVG(answered_at - waiting_at) AS BIGINT), CAST(AVG(ended_at - answered_at) AS BIGINT)
        FROM leg WHERE domain = $1 AND waiting_at >= $2 AND queue <> '' GROUP BY queue ORDER BY queue";
    db.all(sql, args![domain, since]).await
}

record! {
    /// A queue's live conversations.
    #[derive(ts_rs::TS)]
    pub struct Load { pub queue: String, pub waiting: i64, pub working: i64, pub oldest_at: Option<i64> }
}

/// The current load of each queue.
pub async fn load(db: &Db, domain: &str) -> Result<Vec<Load>> {
    let sql = "SELECT queue, COUNT(*) FILTER (WHERE owner = ''), COUNT(*) FILTER (WHERE owner <> ''),
        MIN(started_at) FILTER (WHERE owner = '') FROM conversation
        WHERE domain = $1 AND ended_at IS NULL AND stage <> 'flow' GROUP BY queue";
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
