//! Counts of failed sign-ins, shared by all instances, and the pause after wrong passwords.

use crate::{DAY_MS, Db, Result, Store, Tx, Write};
use std::time::Duration;

const FAILURES_FREE: i64 = 5;
const FIRST_PAUSE_MS: i64 = 15_000;
const DOUBLINGS_MAX: i64 = 6;

/// The wrong attempts since the last right one.
pub struct Failures {
    /// Whether there were any.
    pub exist: bool,
    /// The time until the next attempt is allowed, if it is not yet.
    pub wait: Option<Duration>,
}

/// Reads those of a guesser.
pub async fn failures(db: &Db, id: &str) -> Result<Failures> {
    let row: Option<(i64, i64)> =
        db.one("SELECT failures, failed_at FROM guess WHERE id = $1", args![id]).await?;
    let until = row
        .filter(|(failures, _)| *failures >= FAILURES_FREE)
        .map_or(0, |(failures, at)| at + (FIRST_PAUSE_MS << (failures - FAILURES_FREE).min(DOUBLINGS_MAX)));
    Ok(Failures {
        exist: row.is_some(),
        wait: u64::try_from(until - db.now()).ok().map(Duration::from_millis),
    })
}

/// Counts a wrong password; the right one resets the count.
pub async fn count(tx: &Tx, id: &str, is_right: bool) -> Result {
    if is_right {
        return tx.run("DELETE FROM guess WHERE id = $1", args![id]).await;
    }
    let row = values![id, failures = 1, failed_at = tx.now()];
    Write::insert("guess", row)
        .on_conflict_update("id", &["failed_at"])
        .set("failures = guess.failures + 1")
        .run(tx)
        .await
}

/// Counts a failure, and returns its number within a period that starts with the first.
pub(crate) async fn count_within(tx: &Tx, id: &str, period_ms: i64) -> Result<i64> {
    tx.run("DELETE FROM guess WHERE id = $1 AND failed_at < $2", args![id, tx.now() - period_ms]).await?;
    let row = values![id, failures = 1, failed_at = tx.now()];
    let upsert = Write::insert("guess", row)
        .on_conflict_update("id", &[])
        .set("failures = guess.failures + 1")
        .returning("failures");
    Ok(upsert.one(tx).await?.unwrap_or(1))
}

/// Forgets failures after a day.
pub async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM guess WHERE failed_at < $1", args![store.now() - DAY_MS]).await
}
