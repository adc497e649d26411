//! A marker that shows all instances that the follower of a domain's events is lagging behind.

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

/// Whether a domain's follower is behind.
pub async fn exists(db: &Db, domain: &str) -> Result<bool> {
    let sql = "SELECT name FROM mark WHERE name = $1 AND made_at BETWEEN $2 AND $3";
    db.any(sql, args![name(domain), db.now() - HOLDS_MS, db.now() + HOLDS_MS]).await
}
