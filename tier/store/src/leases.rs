//! Leases: one instance at a time works through a source, and commits its cursor with the rows that it writes.

use crate::sql::{Json, NamedValues};
use crate::{Db, Error, Result, Store, Tx, Write, new_id};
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
    Write::insert("lease", values![kind, subject]).on_conflict_ignore().run(tx).await
}

/// The sources of a kind that no instance holds.
pub async fn free(db: &Db, kind: &str) -> Result<Vec<String>> {
    db.all("SELECT subject FROM lease WHERE kind = $1 AND leased_until < $2", args![kind, db.now()]).await
}

/// A source as any instance sees it.
#[derive(Debug, Clone)]
pub struct Listed<Cursor> {
    /// The id of the source.
    pub subject: String,
    /// Whether no instance holds it.
    pub is_free: bool,
    /// As its last holder has stored it.
    pub cursor: Cursor,
}

/// All sources of a kind.
pub async fn list<Cursor: DeserializeOwned + Default>(db: &Db, kind: &str) -> Result<Vec<Listed<Cursor>>> {
    let sql = "SELECT subject, leased_until, NULLIF(position, '') FROM lease WHERE kind = $1";
    let now = db.now();
    let rows: Vec<(String, (i64, Json<Cursor>))> = db.all(sql, args![kind]).await?;
    let listed = |(subject, (until, Json(cursor)))| Listed { subject, is_free: until < now, cursor };
    Ok(rows.into_iter().map(listed).collect())
}

/// Takes a free lease, and returns it with its cursor.
pub async fn take<Cursor: DeserializeOwned + Default>(
    store: &Store,
    kind: &'static str,
    subject: &str,
) -> Result<Option<(Lease, Cursor)>> {
    let lease = Lease { kind, subject: subject.to_owned(), holder: new_id() };
    let tx = store.begin().await?;
    let now = tx.now();
    let changes = values![holder = lease.holder, leased_until = now + LEASE_MS];
    let update = Write::update("lease", values![kind, subject], changes)
        .only_if("leased_until < $now")
        .bind(values![now])
        .returning("NULLIF(position, '')");
    let cursor: Option<Json<Cursor>> = update.one(&tx).await?;
    tx.commit().await?;
    Ok(cursor.map(|cursor| (lease, cursor.0)))
}

fn lost() -> Error {
    Error::conflict("another instance has the lease now, or its subject was deleted")
}

impl Lease {
    fn key(&self) -> NamedValues {
        values![subject = self.subject, kind = self.kind, holder = self.holder]
    }

    fn update(&self, db: &Db, cursor: &impl Serialize, lag_ms: i64) -> Write {
        let changes = values![leased_until = db.now() + LEASE_MS, position = Json(cursor), lag_ms];
        Write::update("lease", self.key(), changes)
    }

    /// Moves the cursor and renews the lease. A previous holder is refused, so work is done once even with wrong
    /// clocks. `lag_ms` is the age of the work.
    pub async fn advance(&self, tx: &Tx, cursor: &(impl Serialize + Sync), lag_ms: i64) -> Result {
        if !tx.lock_row("lease", self.key()).await? {
            return Err(lost());
        }
        self.update(tx, cursor, lag_ms).run(tx).await
    }

    /// As [`Self::advance`], without any work to commit. It does not wait for a busy pool: an overloaded holder would
    /// lose the lease, and with it what it has in memory, such as calls.
    pub async fn renew(&self, store: &Store, cursor: &(impl Serialize + Sync)) -> Result {
        let update = self.update(store, cursor, 0).returning("subject");
        if store.apply_urgently_if(update).await? { Ok(()) } else { Err(lost()) }
    }

    /// Gives it up, so that another instance takes over at once.
    pub async fn release(&self, store: &Store) -> Result {
        store.apply(Write::update("lease", self.key(), values![leased_until = store.now() - 1])).await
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
