//! The users to whom the mappings must be applied again.
//!
//! One instance at a time works on an account. Two could each make a desk for one user, or give the same new desk to
//! two users of the same name.

use crate::sql::Value;
use crate::{Db, Result, Store, Tx};

/// The time after which another instance takes over a batch.
pub const LEASE_MS: i64 = 60_000;
/// The wait after a failure that may pass.
const RETRY_MS: i64 = 15_000;
/// The most users of a batch.
const BATCH_MAX: usize = 200;
const IS_FREE: &str =
    "due_at <= $1 AND account NOT IN (SELECT account FROM mapping_due WHERE leased_until > $1)";

record! {
    /// A user whom this instance has leased.
    pub struct DueUser { pub staff: String, pub account: String, changes: i64, leased_until: i64 }
}

/// Makes users due.
pub async fn add(tx: &Tx, users: &[String]) -> Result {
    if users.is_empty() {
        return Ok(());
    }
    tx.exclusively("users").await?;
    let sql = format!(
        "INSERT INTO mapping_due (staff, account, due_at)
        SELECT id, account, CAST($2 AS BIGINT) FROM staff WHERE id {}
        ON CONFLICT (staff) DO UPDATE SET changes = mapping_due.changes + 1, due_at = excluded.due_at",
        tx.dialect.is_in("$1")
    );
    tx.run(&sql, args![Value::array(users), tx.now()]).await
}

/// Whether a user is due.
pub async fn has(db: &Db, user: &str) -> Result<bool> {
    db.any("SELECT staff FROM mapping_due WHERE staff = $1", args![user]).await
}

/// The number of an account's users who are due.
pub async fn count(db: &Db, account: &str) -> Result<i64> {
    let count = db.one("SELECT COUNT(*) FROM mapping_due WHERE account = $1", args![account]).await?;
    Ok(count.unwrap_or_default())
}

async fn next_account(db: &Db) -> Result<Option<String>> {
    db.one(
        &format!("SELECT account FROM mapping_due WHERE {IS_FREE} ORDER BY due_at LIMIT 1"),
        args![db.now()],
    )
    .await
}

/// Leases some users of the account that has waited longest.
pub async fn take_batch(store: &Store) -> Result<Vec<DueUser>> {
    match next_account(store).await? {
        Some(account) => take(store, "account", &account).await,
        None => Ok(Vec::new()),
    }
}

/// Leases one user, unless an instance is at work on the account. The list has that user or is empty.
pub async fn take_user(store: &Store, user: &str) -> Result<Vec<DueUser>> {
    take(store, "staff", user).await
}

async fn take(store: &Store, column: &str, value: &str) -> Result<Vec<DueUser>> {
    let tx = store.begin().await?;
    tx.exclusively("users").await?;
    let sql = format!(
        "UPDATE mapping_due SET leased_until = $2 WHERE staff IN (
            SELECT staff FROM mapping_due WHERE {IS_FREE} AND {column} = $3 ORDER BY due_at LIMIT {BATCH_MAX})
        RETURNING staff, account, changes, leased_until"
    );
    let taken = tx.all(&sql, args![tx.now(), tx.now() + LEASE_MS, value]).await?;
    tx.commit().await?;
    Ok(taken)
}

/// Ends the work on a user, who stays due if anything has changed meanwhile.
pub async fn finish(tx: &Tx, user: &DueUser) -> Result {
    tx.run("DELETE FROM mapping_due WHERE staff = $1 AND changes = $2", args![user.staff, user.changes]).await
}

/// Leaves a user for a later attempt.
pub async fn postpone(tx: &Tx, user: &DueUser) -> Result {
    tx.run("UPDATE mapping_due SET due_at = $2 WHERE staff = $1", args![user.staff, tx.now() + RETRY_MS])
        .await
}

/// Ends the lease on what is left of a batch.
pub async fn release(store: &Store, batch: &[DueUser]) -> Result {
    let Some(first) = batch.first() else { return Ok(()) };
    let tx = store.begin().await?;
    tx.exclusively("users").await?;
    let sql = "UPDATE mapping_due SET leased_until = 0 WHERE leased_until = $1 AND account = $2";
    tx.run(sql, args![first.leased_until, first.account]).await?;
    tx.commit().await
}
