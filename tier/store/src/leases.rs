//! Leases: one instance at a time works through a source, and commits its cursor with the rows that it writes.

use crate::sql::Json;
use crate::{Db, Error, Result, Store, Tx, new_id};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Time after which another instance takes over from a silent holder.
pub const LEASE_MS: i64 = 5_000;

/// A lease as its holder has it.
#[derive(Debug, Clone)]
pub struct Lease {
    kind: &'static str,
    /// The id of the source.
    pub subject: String,
    holder: String,
}

/// Adds a source, unless it is there. Its cursor is at first the default of its type.
pub async fn add(tx: &Tx, kind: &str, subject: &str) -> Result {
    tx.run("INSERT INTO lease (kind, subject) VALUES ($1, $2) ON CONFLICT DO NOTHING", args![kind, subject])
        .await
}

/// The sources of a kind that no instance holds.
pub async fn free(db: &Db, kind: &str) -> Result<Vec<String>> {
    db.all("SELECT subject FROM lease WHERE kind = $1 AND leased_until < $2", args![kind, db.now()]).await
}

/// Takes a free lease, and returns it with its cursor.
pub async fn take<Cursor: DeserializeOwned + Default>(
    store: &Store,
    kind: &'static str,
    subject: &str,
) -> Result<Option<(Lease, Cursor)>> {
    let lease = Lease { kind, subject: subject.to_owned(), holder: new_id() };
    let tx = store.begin().await?;
    let sql = "UPDATE lease SET holder = $3, leased_until = $4 + $5
        WHERE kind = $1 AND subject = $2 AND leased_until < $4 RETURNING NULLIF(position, '')";
    let cursor: Option<Json<Cursor>> =
        tx.one(sql, args![kind, subject, lease.holder, tx.now(), LEASE_MS]).await?;
    tx.commit().await?;
    Ok(cursor.map(|cursor| (lease, cursor.0)))
}

impl Lease {
    /// Moves the cursor and renews the lease. A former holder is refused, so work is done once even with wrong clocks.
    /// `lag_ms` is the age of the work.
    pub async fn advance(&self, tx: &Tx, cursor: &(impl Serialize + Sync), lag_ms: i64) -> Result {
        let sql = "UPDATE lease SET leased_until = $4, position = $5, lag_ms = $6
            WHERE kind = $1 AND subject = $2 AND holder = $3 RETURNING subject";
        let row = args![self.kind, self.subject, self.holder, tx.now() + LEASE_MS, Json(cursor), lag_ms];
        tx.any(sql, row)
            .await?
            .then_some(())
            .ok_or_else(|| Error::conflict("another instance has the lease now"))
    }

    /// Gives it up, so that another instance takes over at once.
    pub async fn release(&self, store: &Store) -> Result {
        let sql = "UPDATE lease SET leased_until = $4 WHERE kind = $1 AND subject = $2 AND holder = $3";
        store.write(sql, args![self.kind, self.subject, self.holder, store.now() - 1]).await
    }
}

/// The age of the last work, or the time without a holder, in milliseconds. Without a subject, the greatest of the kind.
pub async fn lag(db: &Db, kind: &str, subject: Option<&str>) -> Result<i64> {
    let sql = "SELECT MAX(lag_ms), MIN(leased_until) FROM lease
        WHERE kind = $1 AND $2 IN ('', subject) AND leased_until > 0";
    let (lag, until): (Option<i64>, Option<i64>) =
        db.one(sql, args![kind, subject.unwrap_or_default()]).await?.unwrap_or_default();
    Ok(lag.zip(until).map_or(0, |(lag, until)| lag.max(db.now() - until)))
}
