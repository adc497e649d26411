//! A follower's word to all instances that it does not keep up with its domain's events.

use crate::{Db, Result, Tx, Write};

/// The word lapses unless it is repeated, as when its follower dies.
const HOLDS_MS: i64 = 2_000;

fn name(domain: &str) -> String {
    format!("backlog {domain}")
}

/// Notes that a domain's follower is behind.
pub async fn note(tx: &Tx, domain: &str) -> Result {
    let row = values![name = name(domain), made_at = tx.now()];
    Write::insert("mark", row).on_conflict_update("name", &["made_at"]).run(tx).await
}

/// Whether a domain's follower is behind.
pub async fn exists(db: &Db, domain: &str) -> Result<bool> {
    let sql = "SELECT name FROM mark WHERE name = $1 AND made_at BETWEEN $2 AND $3";
    db.any(sql, args![name(domain), db.now() - HOLDS_MS, db.now() + HOLDS_MS]).await
}
