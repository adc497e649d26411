//! Removes entries: manually, by erasure, by age, and above an account's limits.

use super::Reason;
use super::entry::{address_key, addresses_of, gone, source_key};
use super::metrics::{self, Action};
use crate::accounts::domains;
use crate::base::limits::PAGE;
use crate::customers::contacts;
use crate::sql::{Json, Value};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{ContactId, DAY_MS, Result, Store, Tx, blobs};

const KEPT_DAYS: u16 = 30;
/// These limits hold for each account and reason, so a flood from a blocked sender pushes out nothing else.
const ENTRIES_MAX: i64 = 10_000;
const BYTES_MAX: i64 = 1 << 30;

/// Deletes the entries that meet a condition, with their files, and returns their number.
async fn remove(tx: &mut Tx, condition: &str, parameters: Vec<Value>, action: Action) -> Result<usize> {
    let sql = format!("DELETE FROM set_aside WHERE {condition} RETURNING reason, blobs");
    let removed: Vec<(Reason, Json<Vec<String>>)> = tx.all(&sql, parameters).await?;
    for (reason, owned) in &removed {
        for blob in &owned.0 {
            blobs::release(tx, blob).await?;
        }
        metrics::count(tx, *reason, action);
    }
    Ok(removed.len())
}

pub(crate) async fn remove_one(tx: &mut Tx, domain: &str, id: &str, action: Action) -> Result {
    match remove(tx, "domain = $1 AND id = $2", args![domain, id], action).await? {
        0 => Err(gone()),
        _ => Ok(()),
    }
}

/// Deletes one entry of a domain. A message that is also in a conversation stays there.
pub async fn delete(tx: &mut Tx, domain: &str, id: &str) -> Result {
    tx.purges = true;
    remove_one(tx, domain, id, Action::Deleted).await
}

/// Deletes the entry of a withheld e-mail that has arrived after all.
pub(crate) async fn remove_recovered(store: &Store, config: &TouchpointConfig, id: &str) -> Result {
    let mut tx = store.begin().await?;
    let source = tx.fingerprint(&source_key(&config.touchpoint, id));
    remove(&mut tx, "domain = $1 AND source = $2", args![config.domain, source], Action::Deleted).await?;
    tx.commit().await
}

/// Deletes the entries from or about a contact's addresses. Those that point to its threads go with the threads.
pub(crate) async fn erase(tx: &mut Tx, contact: &ContactId) -> Result {
    contacts::lock_root(tx, contact).await?;
    let (account, addresses) = addresses_of(tx, contact).await?;
    for address in addresses {
        let pattern = format!("%{}%", tx.fingerprint(&address_key(&account, &address)));
        let condition = "account = $1 AND thread = '' AND addresses LIKE $2";
        remove(tx, condition, args![account, pattern], Action::Deleted).await?;
    }
    Ok(())
}

/// Deletes the entries that are too old, and the oldest ones above an account's limits.
pub async fn expire(store: &Store) -> Result {
    for domain in store.all::<String>("SELECT DISTINCT domain FROM set_aside", args![]).await? {
        let days = match domains::get(store, &domain).await?.settings.retention_days {
            0 => KEPT_DAYS,
            days => days.min(KEPT_DAYS),
        };
        let before = store.now() - i64::from(days) * DAY_MS;
        remove_in_pages(store, "domain = $1 AND received_at < $2", args![domain, before], Action::Expired)
            .await?;
    }
    let newest_surplus = format!(
        "SELECT account, reason, MAX(id) FROM (
            SELECT account, reason, id, COUNT(*) OVER newer AS entries, SUM(bytes) OVER newer AS total
            FROM set_aside WINDOW newer AS (PARTITION BY account, reason ORDER BY id DESC)
        ) AS ranked WHERE entries > {ENTRIES_MAX} OR total > {BYTES_MAX} GROUP BY account, reason"
    );
    for (account, (reason, id)) in store.all::<(String, (Reason, String))>(&newest_surplus, args![]).await? {
        let condition = "account = $1 AND reason = $2 AND id <= $3";
        remove_in_pages(store, condition, args![account, reason, id], Action::Evicted).await?;
    }
    Ok(())
}

async fn remove_in_pages(store: &Store, condition: &str, parameters: Vec<Value>, action: Action) -> Result {
    let page = format!("id IN (SELECT id FROM set_aside WHERE {condition} ORDER BY id LIMIT {PAGE})");
    loop {
        let mut tx = store.begin().await?;
        if remove(&mut tx, &page, parameters.clone(), action).await? == 0 {
            return Ok(());
        }
        tx.purges = true;
        tx.commit().await?;
    }
}
