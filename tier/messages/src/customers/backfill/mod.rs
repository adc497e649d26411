//! The repair of addresses and search terms that were stored under schema 1. A second run changes nothing that is right.

mod addresses;
mod phone;
mod terms;
mod users;

pub use users::stored_email;

use crate::{Result, Tx};
use std::collections::BTreeSet;
use store::schema::Backfill;

/// The most users or contacts of one transaction.
pub const BATCH: usize = 200;

/// All wrong addresses are taken off before any is attached again: the right form of one may be the wrong form of
/// another.
pub(crate) const BACKFILLS: &[Backfill] = &[
    Backfill { name: "repair users", batch: |tx, after| Box::pin(users::repair(tx, after)) },
    Backfill { name: "repair wrong addresses", batch: |tx, after| Box::pin(detach(tx, after)) },
    Backfill { name: "repair free addresses and terms", batch: |tx, after| Box::pin(attach(tx, after)) },
];

/// The contacts with an id above `after`, up to `last`.
struct Batch {
    after: String,
    last: String,
}

async fn detach(tx: &Tx, after: String) -> Result<Option<String>> {
    let Some(batch) = lock_batch(tx, after).await? else { return Ok(None) };
    addresses::detach_wrong(tx, &batch).await?;
    Ok(Some(batch.last))
}

async fn attach(tx: &Tx, after: String) -> Result<Option<String>> {
    let Some(batch) = lock_batch(tx, after).await? else { return Ok(None) };
    addresses::attach_free(tx, &batch).await?;
    terms::renew(tx, &batch).await?;
    Ok(Some(batch.last))
}

/// The next contacts, if there are any. Their accounts are locked against the instances that are running.
async fn lock_batch(tx: &Tx, after: String) -> Result<Option<Batch>> {
    let sql = format!("SELECT id, account FROM contact WHERE id > $1 ORDER BY id LIMIT {BATCH}");
    let mut contacts: Vec<(String, String)> = tx.all(&sql, args![after]).await?;
    for account in contacts.iter().map(|(_, account)| account).collect::<BTreeSet<_>>() {
        tx.exclusively(account).await?;
    }
    Ok(contacts.pop().map(|(last, _)| Batch { after, last }))
}
