//! Opt-outs. One holds for all of an account's touchpoints of a channel, and outlasts erasure.

use crate::base::signals::Topic;
use crate::conversations::threads::{self, Thread};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Db, Result, ThreadId, Tx, Write};

/// The key of an address's consent.
pub(crate) fn key(tx: &Tx, config: &TouchpointConfig, address: &str) -> String {
    tx.fingerprint(&format!("{} {} {address}", config.account, config.channel.word()))
}

/// Stores an opt-in or opt-out, unless a newer one is known.
pub(crate) async fn set(tx: &mut Tx, key: &str, is_allowed: bool, given_at: i64) -> Result {
    Write::insert("consent", values![address = key, is_allowed, given_at])
        .on_conflict_update("address", &["is_allowed", "given_at"])
        .only_if("consent.given_at <= $given_at")
        .run(tx)
        .await?;
    let sql = "SELECT id FROM thread WHERE address = $1 AND address <> '' AND open = 1";
    for thread in tx.all::<ThreadId>(sql, args![key]).await? {
        tx.wake(Topic::Thread(&thread));
    }
    Ok(())
}

/// Whether the address with a key has forbidden messages.
pub(crate) async fn forbids(db: &Db, key: &str) -> Result<bool> {
    let sql = "SELECT is_allowed FROM consent WHERE address = $1";
    Ok(!key.is_empty() && db.cached().even_if_empty().one(sql, args![key]).await? == Some(false))
}

/// Whether a thread's customer has forbidden messages.
pub async fn is_withheld(db: &Db, thread: &Thread) -> Result<bool> {
    forbids(db, &thread.address).await
}

/// As [`is_withheld`], but no cache decides: a planned transaction commits only if there is no opt-out.
pub(crate) async fn is_withheld_at_commit(tx: &Tx, thread: &Thread) -> Result<bool> {
    let opt_out = values![address = thread.address].computed("is_allowed", "= 0");
    Ok(!thread.address.is_empty() && !tx.is_absent("consent", opt_out).await?)
}

/// Puts a new thread under the consent of its address.
pub(crate) async fn bind(tx: &Tx, config: &TouchpointConfig, thread: &mut Thread, address: &str) -> Result {
    thread.address = key(tx, config, address);
    threads::change(tx, &thread.id, |row| row.address.clone_from(&thread.address)).await
}
