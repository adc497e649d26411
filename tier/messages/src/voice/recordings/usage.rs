//! The storage that an account's recordings use.
//!
//! A recording counts once it is finished, so that the parts of live calls do not all wait for one row.

use crate::{Db, Result, Tx};

/// The size of an account's finished recordings.
pub async fn bytes(db: &Db, account: &str) -> Result<i64> {
    Ok(db.one("SELECT bytes FROM recording_usage WHERE account = $1", args![account]).await?.unwrap_or(0))
}

pub(super) async fn add(tx: &Tx, account: &str, bytes: i64) -> Result {
    let sql = "INSERT INTO recording_usage (account, bytes) VALUES ($1, $2)
        ON CONFLICT (account) DO UPDATE SET bytes = recording_usage.bytes + excluded.bytes";
    tx.run(sql, args![account, bytes]).await
}
