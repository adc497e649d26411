//! The links by which a user chooses a password. Each works once, and the store has only the hash of its secret.

use crate::staff::login_attempts;
use crate::staff::users::{self, PASSWORD_LINK, User};
use crate::{DAY_MS, Db, Error, Result, Tx, Write, encryption};

/// The life of an invitation.
pub const INVITATION_MS: i64 = 7 * DAY_MS;
const HOUR_MS: i64 = DAY_MS / 24;
/// The most resets of one user that strangers can ask for in an hour.
const REQUESTS_MAX: i64 = 3;

/// The reason for a link.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkPurpose {
    /// The user has never signed in.
    Invitation,
    /// The user needs a new password.
    Reset,
}

fn id_of(secret: &str) -> String {
    format!("{PASSWORD_LINK}{}", encryption::hash(secret))
}

async fn add(tx: &Tx, user: &str, life_ms: i64) -> Result<String> {
    let secret = encryption::token();
    tx.run("DELETE FROM link WHERE staff = $1 AND expires_at < $2", args![user, tx.now()]).await?;
    let row = values![id = id_of(&secret), staff = user, uses = 1, expires_at = tx.now() + life_ms];
    Write::insert("link", row).run(tx).await?;
    Ok(secret)
}

/// The secret of a link that an administrator gives. It replaces the user's previous ones.
pub async fn give(tx: &Tx, user: &str, purpose: LinkPurpose) -> Result<String> {
    users::end_password_links(tx, user).await?;
    match purpose {
        LinkPurpose::Reset => add(tx, user, HOUR_MS).await,
        LinkPurpose::Invitation => {
            tx.run("UPDATE staff SET invited_at = $2 WHERE id = $1", args![user, tx.now()]).await?;
            add(tx, user, INVITATION_MS).await
        }
    }
}

/// The secret of a reset that anyone may have asked for, so previous links stay. `None` after too many requests, and
/// for a user who has single sign-on alone: a mailbox must not be a way around the provider.
pub async fn request(tx: &Tx, user: &str) -> Result<Option<String>> {
    let sql = "SELECT u.id FROM staff u JOIN provider_subject p ON p.staff = u.id
        WHERE u.id = $1 AND u.password_hash = ''";
    if tx.any(sql, args![user]).await? {
        return Ok(None);
    }
    if login_attempts::count_within(tx, &format!("reset {user}"), HOUR_MS).await? > REQUESTS_MAX {
        return Ok(None);
    }
    add(tx, user, HOUR_MS).await.map(Some)
}

fn spent() -> Error {
    Error::invalid(wording!(
        "password_link_spent",
        "this link was used or has expired: sign in, or ask for a new one"
    ))
}

/// The user of a valid link.
pub async fn user(db: &Db, secret: &str) -> Result<User> {
    let sql = format!(
        "SELECT {} FROM link l JOIN staff u ON u.id = l.staff
        WHERE l.id = $1 AND l.expires_at > $2 AND u.disabled = 0",
        User::columns("u")
    );
    db.one(&sql, args![id_of(secret), db.now()]).await?.ok_or_else(spent)
}

/// Uses a link up. Of two who try at once, one is refused.
pub async fn spend(tx: &Tx, secret: &str) -> Result {
    let sql = "DELETE FROM link WHERE id = $1 AND expires_at > $2 RETURNING id";
    tx.any(sql, args![id_of(secret), tx.now()]).await?.then_some(()).ok_or_else(spent)
}
