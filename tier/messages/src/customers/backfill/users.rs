//! Normalises the stored e-mail addresses of users.

use super::BATCH;
use crate::base::limits;
use crate::customers::address::{Address, Kind, email};
use crate::{Db, Result, Tx};
use unicode_normalization::UnicodeNormalization;

/// Gives a batch of users the normal form of their address. Returns the last id, or `None` after the last user.
pub(super) async fn repair(tx: &Tx, after: String) -> Result<Option<String>> {
    tx.exclusively("users").await?;
    let sql = format!("SELECT id, email FROM staff WHERE id > $1 ORDER BY id LIMIT {BATCH}");
    let mut users: Vec<(String, String)> = tx.all(&sql, args![after]).await?;
    for (user, stored) in &users {
        let Some(normal) = email::normal(stored) else {
            tracing::warn!(user, "a user's e-mail address is unreadable: correct it under People");
            continue;
        };
        match tx.one::<String>("SELECT id FROM staff WHERE email = $1", args![normal]).await? {
            None => tx.run("UPDATE staff SET email = $2 WHERE id = $1", args![user, normal]).await?,
            Some(other) if other == *user => {}
            Some(other) => {
                tracing::warn!(
                    user,
                    other,
                    "two users have one mailbox: give one another address under People"
                );
            }
        }
    }
    Ok(users.pop().map(|(last, _)| last))
}

/// The form under which a typed address is looked up among users. It is the normal form, unless the repair had to leave
/// a user with this very spelling.
pub async fn stored_email(db: &Db, typed: &str) -> Result<String> {
    let spelling = limits::required("address", typed)?.nfc().collect::<String>().to_lowercase();
    match db.one("SELECT email FROM staff WHERE email = $1", args![spelling]).await? {
        Some(stored) => Ok(stored),
        None => Ok(Address::read(Kind::Email, typed, "")?.normal),
    }
}
