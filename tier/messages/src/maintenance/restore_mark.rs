//! The changes that make a store safe to use after it has gone back in time. They need no key, and their time does not
//! grow with the store's history.

use crate::Result;
use crate::base::job_lanes::Lane;
use crate::sql::{Column, Connection, RESTORE_MARK};

/// Starts the name of an account's row in `mark`, until an administrator has dealt with the restore.
pub(super) const NOTICE: &str = "notice of restore ";

/// Cursors continue from the clock, so they pass all that any copy of the store has given. They stay exact in
/// JavaScript.
const CURSORS_PER_MS: i64 = 100;
/// For a clock that is behind, and for a second restore of a backup that was made after the first.
const CURSORS_SKIPPED_MIN: i64 = 1_000_000;
/// People quote case numbers, so they skip only this many, and more for each second that is lost. That also keeps a second
/// restore of the same backup ahead of the first.
const CASES_SKIPPED_MIN: i64 = 100_000;
const CASES_SKIPPED_PER_S: i64 = 10;

/// Makes those changes, for a restore at a time.
pub(crate) async fn write(tx: &dyn Connection, at: i64) -> Result {
    let lost_since = last_use(tx).await?.map_or(at, |used_at| used_at.min(at));
    skip_numbers(tx, at, at - lost_since).await?;
    hold_jobs(tx, at).await?;
    // A session or a link that was ended must not work again, and nothing tells which ones those are.
    tx.query("DELETE FROM session", args![]).await?;
    tx.query("DELETE FROM link", args![]).await?;
    // A reader's copy may have changes that are lost here, so it must start again.
    for table in ["change_feed", "pending_change", "listed_change"] {
        tx.query(&format!("DELETE FROM {table}"), args![]).await?;
    }
    // Their holders must go back to the stored cursors. A switchboard has none, and keeps its calls.
    let sql = "UPDATE lease SET holder = '', leased_until = CASE WHEN leased_until > $1 THEN $1 ELSE leased_until END
        WHERE kind <> 'switchboard'";
    tx.query(sql, args![at - 1]).await?;

    tx.query("DELETE FROM mark WHERE name LIKE $1 || '%'", args![RESTORE_MARK]).await?;
    let sql = "INSERT INTO mark (name, made_at) SELECT $1 || ' ' || id, CAST($2 AS BIGINT) FROM domain
        UNION ALL SELECT $1, CAST($2 AS BIGINT)";
    tx.query(sql, args![RESTORE_MARK, at]).await?;
    // A notice that is still open keeps its earlier start.
    let sql = "INSERT INTO mark (name, made_at) SELECT $1 || id, CAST($2 AS BIGINT) FROM account WHERE TRUE
        ON CONFLICT DO NOTHING";
    tx.query(sql, args![NOTICE, lost_since]).await.map(drop)
}

/// The last time at which an instance was running on this copy of the store.
async fn last_use(tx: &dyn Connection) -> Result<Option<i64>> {
    let rows = tx.query("SELECT MAX(leased_until) FROM lease WHERE leased_until > 0", args![]).await?;
    let leased_until = rows.into_iter().flatten().next().and_then(Option::<i64>::read).flatten();
    Ok(leased_until.map(|until| until - store::leases::LEASE_MS))
}

/// Message numbers skip at a thread's next message.
async fn skip_numbers(tx: &dyn Connection, at: i64, lost_ms: i64) -> Result {
    let sql = "UPDATE entrance
        SET last_position = CASE WHEN last_position + $2 > $1 THEN last_position + $2 ELSE $1 END";
    tx.query(sql, args![at * CURSORS_PER_MS, CURSORS_SKIPPED_MIN]).await?;
    let skipped = CASES_SKIPPED_MIN + lost_ms / 1_000 * CASES_SKIPPED_PER_S;
    tx.query("UPDATE account SET last_case = last_case + $1", args![skipped]).await.map(drop)
}

async fn hold_jobs(tx: &dyn Connection, at: i64) -> Result {
    // A reply or a request that was queued then has probably left since.
    let sql = "UPDATE job SET may_be_sent = 1 WHERE lane IN ($1, $2)";
    tx.query(sql, args![Lane::Provider, Lane::Automation]).await?;
    // Only the e-mails about unread replies are queued for a later time. The first of a thread covers the others.
    let sql = "UPDATE job SET original_at = COALESCE(original_at, created_at)
        WHERE kind <> 'mail' OR thread IN (SELECT thread FROM job WHERE kind = 'mail' AND created_at < $1)";
    tx.query(sql, args![at]).await.map(drop)
}
