//! The groups that single sign-on names in a claim.

use super::due;
use crate::base::limits;
use crate::sql::Json;
use crate::staff::users::User;
use crate::{Db, Result, Tx, Write};
use std::collections::BTreeSet;

/// The most groups in one claim.
pub const CLAIMED_MAX: usize = 2_000;

record! {
    /// How an account reads groups from single sign-on.
    pub struct ClaimSettings {
        /// The claim that lists a user's groups; empty if the account ignores claims.
        pub name: String,
        /// Whether a sign-on without the claim means that the user is in no group. Otherwise the groups stay.
        pub missing_removes_groups: bool,
    }
}

/// An account's settings.
pub async fn settings(db: &Db, account: &str) -> Result<ClaimSettings> {
    let sql = "SELECT groups_claim, missing_claim_removes_groups FROM account WHERE id = $1";
    Ok(db.one(sql, args![account]).await?.unwrap_or_default())
}

/// Replaces them. With an empty name, all users lose what their claims gave them.
pub async fn set_settings(tx: &Tx, account: &str, settings: &ClaimSettings) -> Result {
    let name = limits::name("name", &settings.name)?;
    tx.exclusively("users").await?;
    if name.is_empty() {
        let sql = "DELETE FROM claimed_groups WHERE account = $1 RETURNING staff";
        due::add(tx, &tx.all::<String>(sql, args![account]).await?).await?;
    }
    let sql = "UPDATE account SET groups_claim = $2, missing_claim_removes_groups = $3 WHERE id = $1";
    tx.run(sql, args![account, name, settings.missing_removes_groups]).await
}

/// The groups in a user's last single sign-on.
pub async fn of_user(db: &Db, user: &str) -> Result<BTreeSet<String>> {
    let names: Option<Json<BTreeSet<String>>> =
        db.one("SELECT names FROM claimed_groups WHERE staff = $1", args![user]).await?;
    Ok(names.unwrap_or_default().0)
}

/// The same for all users of an account, by their ids.
pub async fn of_account(db: &Db, account: &str) -> Result<Vec<(String, Json<BTreeSet<String>>)>> {
    db.all("SELECT staff, names FROM claimed_groups WHERE account = $1", args![account]).await
}

/// Replaces a user's groups, and makes the user due.
pub async fn save(tx: &Tx, user: &User, names: &BTreeSet<String>) -> Result {
    limits::count("groups", names.len(), CLAIMED_MAX)?;
    due::add(tx, std::slice::from_ref(&user.id)).await?;
    let row = values![staff = user.id, account = user.account, names = Json(names)];
    Write::insert("claimed_groups", row).on_conflict_update("staff", &["names"]).run(tx).await
}
