//! Users' signatures for e-mails.

use crate::{Db, Result, Tx, Write};

/// A user's signature, as HTML; empty without one.
pub async fn get(db: &Db, user: &str) -> Result<String> {
    Ok(db
        .cached()
        .even_if_empty()
        .one("SELECT html FROM signature WHERE staff = $1", args![user])
        .await?
        .unwrap_or_default())
}

/// Replaces a user's signature.
pub async fn save(tx: &Tx, user: &str, html: &str) -> Result {
    let row = values![staff = user, html = channels::html::rich_text("signature", html)?];
    Write::insert("signature", row).on_conflict_update("staff", &["html"]).run(tx).await
}
