//! A marker that shows all instances that the follower of a domain's events is lagging behind.

use super::domains::EVENTS;
use crate::{Db, Result, Tx, Write};

/// The marker expires after this time unless it is renewed, in case its follower has died.
const HOLDS_MS: i64 = 2_000;

fn name(domain: &str) -> String {
    format!("backlog {domain}")
}

/// Records that a domain's follower is behind.
pub async fn note(tx: &Tx, domain: &str) -> Result {
    let row = values![name = name(domain), made_at = tx.now()];
    Write::insert("mark", row).on_conflict_update("name", &["made_at"]).run(tx).await
}

record! {
    /// The state of a domain's follower.
    pub struct Lag {
        /// Whether it has set the marker.
        pub is_behind: bool,
        /// The age of the events that it has last stored.
        pub lag_ms: i64,
    }
}

/// Reads the state of a domain's follower.
pub async fn read(db: &Db, domain: &str) -> Result<Lag> {
    let sql = "SELECT (SELECT COUNT(*) FROM mark WHERE name = $1 AND made_at BETWEEN $2 AND $3),
        COALESCE((SELECT lag_ms FROM lease WHERE kind = $4 AND subject = $5), 0)";
    let values = args![name(domain), db.now() - HOLDS_MS, db.now() + HOLDS_MS, EVENTS, domain];
    Ok(db.one(sql, values).await?.unwrap_or_default())
}
