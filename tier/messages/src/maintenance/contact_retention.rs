//! Retention of contacts that have no stored conversation.

use crate::accounts::domains;
use crate::base::limits::PAGE;
use crate::customers::blocks;
use crate::maintenance::erasure;
use crate::{ContactId, DAY_MS, Result, Store, Tx};

/// Deletes a page of an account's contacts whose retention period is over. True if there may be more.
pub async fn expire(store: &Store, account: &str) -> Result<bool> {
    let Some(days) = retention_days(store, account).await? else { return Ok(false) };
    let before = (store.now() - i64::from(days) * DAY_MS).max(0);
    let mut tx = store.begin().await?;
    tx.exclusively(account).await?;
    let sql = format!(
        "SELECT id, retained_since FROM contact
        WHERE account = $1 AND merged_into = '' AND retained_since <= $2 LIMIT {PAGE}"
    );
    let due: Vec<(ContactId, i64)> = tx.all(&sql, args![account, before]).await?;
    for (id, retained_since) in &due {
        if *retained_since == 0 || is_in_use(&tx, id).await? {
            tx.run("UPDATE contact SET retained_since = $2 WHERE id = $1", args![id, tx.now()]).await?;
        } else {
            tx.purges = true;
            erasure::delete_contact(&mut tx, id).await?;
        }
    }
    tx.commit().await?;
    Ok(due.len() == PAGE)
}

/// An account's domains share its contacts, so the longest period counts. `None` if a domain keeps them for ever.
async fn retention_days(store: &Store, account: &str) -> Result<Option<u16>> {
    let domains = domains::list(store, account).await?;
    let periods: Vec<u16> = domains.iter().map(|domain| domain.settings.contact_retention_days).collect();
    Ok(periods.iter().copied().max().filter(|_| !periods.contains(&0)))
}

/// A blocked contact is in use too, since deleting it would lift the block.
async fn is_in_use(tx: &Tx, root: &ContactId) -> Result<bool> {
    let sql = "SELECT id FROM conversation WHERE contact IN (SELECT id FROM contact WHERE root = $1) LIMIT 1";
    Ok(tx.any(sql, args![root]).await? || blocks::of(tx, root).await?.is_some())
}
