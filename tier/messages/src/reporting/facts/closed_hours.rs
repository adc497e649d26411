//! The spans outside a queue's opening hours, from which business time is counted.

use crate::DAY_MS;
use crate::{Db, Result, Tx};
use std::sync::Arc;

/// Records that a queue is within its opening hours from a time on, or outside them.
pub async fn set_open(tx: &Tx, domain: &str, queue: &str, is_open: bool, at: i64) -> Result {
    if is_open {
        let sql = "UPDATE closure SET ended_at = $2 WHERE queue = $1 AND ended_at IS NULL";
        return tx.run(sql, args![queue, at]).await;
    }
    let sql = "INSERT INTO closure (queue, began_at, domain) SELECT $1, $2, $3
        WHERE NOT EXISTS (SELECT 1 FROM closure WHERE queue = $1 AND ended_at IS NULL)
        ON CONFLICT (queue, began_at) DO UPDATE SET ended_at = NULL";
    tx.run(sql, args![queue, at, domain]).await
}

record! {
    pub struct Closure { began_at: i64, ended_at: Option<i64> }
}

/// A queue's hours from a time on.
pub(crate) struct Hours {
    from: i64,
    closures: Arc<Vec<Closure>>,
}

pub(crate) async fn since(db: &Db, queue: &str, from: i64) -> Result<Hours> {
    let sql = "SELECT began_at, ended_at FROM closure WHERE queue = $1
        AND began_at >= COALESCE((SELECT MAX(began_at) FROM closure WHERE queue = $1 AND began_at <= $2), $2)";
    // From the start of the day, so that a queue's segments share few cached results.
    let closures = db.cached().even_if_empty().all(sql, args![queue, from - from.rem_euclid(DAY_MS)]).await?;
    Ok(Hours { from, closures })
}

impl Hours {
    /// The time in which the queue was open, up to a moment.
    pub(super) fn open_ms(&self, until: i64) -> i64 {
        let closed_ms = |closure: &Closure| {
            let end = closure.ended_at.unwrap_or(until).min(until);
            (end - closure.began_at.max(self.from)).max(0)
        };
        (until - self.from - self.closures.iter().map(closed_ms).sum::<i64>()).max(0)
    }
}
