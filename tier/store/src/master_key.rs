//! The master key that encrypts new values. The database decides which one that is, so instances agree even while their
//! key files differ.

use crate::encryption::Key;
use crate::sql::Dialect;
use crate::{Db, Result, Tx};

/// The place of the row in `key_check`, and the name of its lock.
pub(crate) const CHECK: &str = "key check";

pub(crate) async fn check(db: &Db) -> Result<Vec<u8>> {
    Ok(db.one("SELECT sealed FROM key_check", args![]).await?.unwrap_or_default())
}

/// The key in `key_check`. `None` if the key file is another store's.
pub async fn checked_key(db: &Db) -> Result<Option<Key>> {
    Ok(db.keys.unwrap_key(CHECK, &check(db).await?).ok())
}

/// The key that encrypts new values. It cannot change until the transaction ends.
pub async fn current(tx: &Tx) -> Result<Key> {
    if tx.dialect == Dialect::Postgres {
        tx.any("SELECT pg_advisory_xact_lock_shared(hashtextextended($1, 0))", args![CHECK]).await?;
    }
    let encrypted = check(tx).await?;
    tx.keys.with_any(|key| key.decrypt(CHECK, encrypted.clone()).map(|_| key.clone()))
}
