//! Users' ids at identity providers. An address can pass to another person there; this id cannot.

use crate::{Db, Result, Store, Tx, Write};

/// Binds a user to a provider's id. Returns false if either is bound to another.
pub async fn bind(store: &Store, user: &str, issuer: &str, subject: &str) -> Result<bool> {
    let insert =
        Write::insert("provider_subject", values![staff = user, issuer, subject]).on_conflict_ignore();
    store.apply(insert).await?;
    let sql = "SELECT staff FROM provider_subject WHERE staff = $1 AND issuer = $2 AND subject = $3";
    store.any(sql, args![user, issuer, subject]).await
}

/// The ids of an account's users who are bound.
pub async fn bound_users(db: &Db, account: &str) -> Result<Vec<String>> {
    let sql =
        "SELECT DISTINCT u.id FROM provider_subject p JOIN staff u ON u.id = p.staff WHERE u.account = $1";
    db.all(sql, args![account]).await
}

/// Unbinds a user, whose next single sign-on goes by the e-mail address again.
pub async fn forget(tx: &Tx, user: &str) -> Result {
    tx.run("DELETE FROM provider_subject WHERE staff = $1", args![user]).await
}
