//! The SIP messages of a line's last calls. They are masked before they come here, and so belong to no contact.

use crate::{DAY_MS, Db, Result, Store, Write, new_id};
use std::collections::BTreeSet;

/// A line keeps so many answered calls, and so many others.
pub const KEPT_MAX: usize = 500;
const KEPT_MS: i64 = 7 * DAY_MS;
/// The calls of each of these two kinds that are listed.
const LISTED_MAX: usize = 50;
/// The rows that one download joins.
const PARTS_MAX: usize = 20;

record! {
    /// A call that has a trace.
    #[derive(ts_rs::TS)]
    pub struct TracedCall {
        pub call_id: String,
        pub began_at: i64,
        pub is_incoming: bool,
        /// The status of the final response to its INVITE, if it had one.
        pub status: Option<i64>,
    }
}

/// A trace that is to be stored.
#[derive(Debug)]
#[allow(missing_docs)]
pub struct SipTrace {
    pub touchpoint: String,
    pub call: TracedCall,
    pub content: String,
}

/// Stores traces, and deletes the oldest of their lines. The number of statements does not grow with that of the calls.
pub async fn save(store: &Store, traces: Vec<SipTrace>) -> Result {
    let mut kinds = BTreeSet::new();
    let mut writes = Vec::new();
    for SipTrace { touchpoint, call, content } in traces {
        let TracedCall { call_id, began_at, is_incoming, status } = call;
        let is_answered = matches!(status, Some(200..=299));
        kinds.insert((touchpoint.clone(), is_answered));
        let row =
            values![touchpoint, id = new_id(), call_id, began_at, is_incoming, is_answered, status, content];
        writes.push(Write::insert("sip_trace", row));
    }
    let tx = store.begin().await?;
    tx.apply_all(writes).await?;
    let sql = format!(
        "DELETE FROM sip_trace WHERE touchpoint = $1 AND is_answered = $2 AND id NOT IN (
            SELECT id FROM sip_trace WHERE touchpoint = $1 AND is_answered = $2 ORDER BY began_at DESC LIMIT {KEPT_MAX})"
    );
    for (touchpoint, is_answered) in kinds {
        tx.run(&sql, args![touchpoint, is_answered]).await?;
    }
    tx.commit().await
}

/// A line's last calls, newest first. Answered ones do not push out the others.
pub async fn list(db: &Db, touchpoint: &str) -> Result<Vec<TracedCall>> {
    let sql = format!(
        "SELECT {} FROM sip_trace t WHERE touchpoint = $1 AND is_answered = $2 ORDER BY began_at DESC LIMIT {LISTED_MAX}",
        TracedCall::columns("t")
    );
    let mut calls: Vec<TracedCall> = db.all(&sql, args![touchpoint, false]).await?;
    calls.extend(db.all::<TracedCall>(&sql, args![touchpoint, true]).await?);
    calls.sort_by_key(|call| std::cmp::Reverse(call.began_at));
    Ok(calls)
}

/// The text of a call's trace.
pub async fn read(db: &Db, touchpoint: &str, call_id: &str) -> Result<Option<String>> {
    let sql = format!(
        "SELECT content FROM sip_trace WHERE touchpoint = $1 AND call_id = $2 ORDER BY began_at LIMIT {PARTS_MAX}"
    );
    let parts: Vec<String> = db.all(&sql, args![touchpoint, call_id]).await?;
    Ok((!parts.is_empty()).then(|| parts.concat()))
}

/// Deletes the traces that are a week old.
pub async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM sip_trace WHERE began_at < $1", args![store.now() - KEPT_MS]).await
}
