//! The master key that encrypts new values. The database decides which one that is, so instances agree even while their
//! key files differ.

use crate::encryption::Key;
use crate::{Db, Result, Tx};

/// The place of the row in `key_check`, and the name of its lock.
pub(crate) const CHECK: &str = "key check";
const SELECT: &str = "SELECT sealed FROM key_check";

pub(crate) async fn check(db: &Db) -> Result<Vec<u8>> {
    Ok(db.one(SELECT, args![]).await?.unwrap_or_default())
}

/// The key in `key_check`. `None` if the key file is another store's.
pub async fn checked_key(db: &Db) -> Result<Option<Key>> {
    Ok(db.keys.unwrap_key(CHECK, &check(db).await?).ok())
}

/// The key that encrypts new values. It cannot change until the transaction ends.
pub async fn current(tx: &Tx) -> Result<Key> {
    tx.share_lock_by_commit(CHECK).await?;
    let encrypted: Vec<u8> = tx.cached().one(SELECT, args![]).await?.unwrap_or_default();
    if tx.is_planned() {
        tx.is_present("key_check", values![id = 1, sealed = encrypted]).await?;
    }
    tx.keys.with_any(|key| key.decrypt(CHECK, encrypted.clone()).map(|_| key.clone()))
}
