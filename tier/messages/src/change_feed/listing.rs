//! Gives committed changes their positions, and deletes old ones.

use crate::{DAY_MS, Result, Store, Write};
use std::collections::BTreeSet;

/// How long a change stays listed, and a feed that nobody reads goes on.
const KEPT_MS: i64 = 30 * DAY_MS;
/// The most changes that one transaction lists.
const LISTED_MAX: usize = 1_000;
/// A clean-up lists at most so many times for a feed.
const ROUNDS_MAX: usize = 10_000;
/// A case that closes by itself is listed once every instance's clock has passed that time.
const CLOCK_MARGIN_MS: i64 = 10_000;

words! {
    /// What has changed. A record refers only to the kinds before its own, but a case also names its conversation.
    #[derive(Hash)]
    pub enum Kind { Company = "company", Contact = "contact", Case = "case", Conversation = "conversation" }
}

/// Solved cases close without a write, so no trigger notes that.
const CLOSED_BY_THEMSELVES: &str = "FROM support_case WHERE domain = $1 AND closes_at IS NOT NULL
    AND closes_at > (SELECT closed_until FROM change_feed WHERE domain = $1) AND closes_at <= $2";

/// Puts some of a domain's pending changes at the end of its list. True if there may be more.
pub(super) async fn list_pending(store: &Store, domain: &str) -> Result<bool> {
    let closed_until = store.now() - CLOCK_MARGIN_MS;
    let sql = format!(
        "SELECT 1 WHERE EXISTS (SELECT 1 FROM pending_change WHERE domain = $1) OR EXISTS (SELECT 1 {CLOSED_BY_THEMSELVES})"
    );
    if !store.any(&sql, args![domain, closed_until]).await? {
        return Ok(false);
    }
    let tx = store.begin().await?;
    let sql = format!(
        "SELECT last_position FROM change_feed WHERE domain = $1 {}",
        tx.dialect.locking("FOR UPDATE")
    );
    let Some(mut position) = tx.one::<i64>(&sql, args![domain]).await? else { return Ok(false) };
    let sql = format!(
        "INSERT INTO pending_change SELECT domain, 'case', id, 0 {CLOSED_BY_THEMSELVES} ON CONFLICT DO NOTHING"
    );
    tx.run(&sql, args![domain, closed_until]).await?;

    let sql = format!(
        "DELETE FROM pending_change WHERE (domain, kind, id, writer) IN
          (SELECT domain, kind, id, writer FROM pending_change WHERE domain = $1 ORDER BY kind, id LIMIT {LISTED_MAX})
        RETURNING kind, id"
    );
    let pending: Vec<(Kind, String)> = tx.all(&sql, args![domain]).await?;
    let has_more = pending.len() == LISTED_MAX;
    let mut writes = Vec::new();
    // A conversation of an earlier release may have no case yet.
    for (kind, id) in BTreeSet::from_iter(pending).into_iter().filter(|(_, id)| !id.is_empty()) {
        position += 1;
        let insert =
            Write::insert("listed_change", values![domain, kind, id, position, listed_at = tx.now()]);
        writes.push(insert.on_conflict_update("domain, kind, id", &["position", "listed_at"]));
    }
    tx.apply_all(writes).await?;
    let sql = "UPDATE change_feed SET last_position = $2, closed_until = $3 WHERE domain = $1";
    tx.run(sql, args![domain, position, closed_until]).await?;
    tx.commit().await.map(|()| has_more)
}

/// Ends the feeds that nobody reads, keeps the pending changes of the others few, and deletes old changes.
pub async fn expire(store: &Store) -> Result {
    let before = store.now() - KEPT_MS;
    for (domain, read_at) in
        store.all::<(String, i64)>("SELECT domain, read_at FROM change_feed", args![]).await?
    {
        if read_at < before {
            end_unread(store, &domain, before).await?;
            continue;
        }
        for _ in 0..ROUNDS_MAX {
            if !list_pending(store, &domain).await? {
                break;
            }
        }
        delete_old(store, &domain, before).await?;
    }
    Ok(())
}

async fn end_unread(store: &Store, domain: &str, before: i64) -> Result {
    let tx = store.begin().await?;
    let sql = "DELETE FROM change_feed WHERE domain = $1 AND read_at < $2 RETURNING domain";
    if tx.any(sql, args![domain, before]).await? {
        tx.run("DELETE FROM pending_change WHERE domain = $1", args![domain]).await?;
        tx.run("DELETE FROM listed_change WHERE domain = $1", args![domain]).await?;
    }
    tx.commit().await
}

async fn delete_old(store: &Store, domain: &str, before: i64) -> Result {
    let sql =
        "SELECT position FROM listed_change WHERE domain = $1 AND listed_at >= $2 ORDER BY position LIMIT 1";
    let Some(first_kept) = store.one::<i64>(sql, args![domain, before]).await? else { return Ok(()) };
    let sql = "SELECT MAX(position) FROM listed_change WHERE domain = $1 AND position < $2";
    let Some(last_old) = store.one::<Option<i64>>(sql, args![domain, first_kept]).await?.flatten() else {
        return Ok(());
    };
    let tx = store.begin().await?;
    let sql = "UPDATE change_feed SET expired_position = $2 WHERE domain = $1 AND expired_position < $2";
    tx.run(sql, args![domain, last_old]).await?;
    tx.run("DELETE FROM listed_change WHERE domain = $1 AND position <= $2", args![domain, last_old]).await?;
    tx.commit().await
}
