//! Users' signatures for letters.

use crate::{Db, Result, Tx};

/// A user's signature, as HTML; empty without one.
pub async fn get(db: &Db, user: &str) -> Result<String> {
    Ok(db.one("SELECT html FROM signature WHERE staff = $1", args![user]).await?.unwrap_or_default())
}

/// Replaces it.
pub async fn save(tx: &Tx, user: &str, html: &str) -> Result {
    let sql =
        "INSERT INTO signature (staff, html) VALUES ($1, $2) ON CONFLICT (staff) DO UPDATE SET html = $2";
    tx.run(sql, args![user, channels::form::formatted("signature", html)?]).await
}
