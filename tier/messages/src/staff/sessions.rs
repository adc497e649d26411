//! Sessions of users, and the links that start them. The store has only hashes of their secrets.

use crate::base::limits::NAME_MAX;
use crate::base::signals::Topic;
use crate::sql::Value;
use crate::staff::users::User;
use crate::{DAY_MS, Db, Error, Result, Store, Tx, Write, encryption};
use std::sync::LazyLock;

/// The life of a session.
pub const SESSION_MS: i64 = 7 * DAY_MS;
/// The most sessions of a user. A further one ends the oldest.
const SESSIONS_MAX: i64 = 20;
/// Each instance reads these rows once a second.
const GENERATIONS: usize = 64;

record! {
    /// A signed-in browser.
    #[derive(ts_rs::TS)]
    pub struct Session { pub id: String, pub browser: String, pub created_at: i64 }
}

/// The generation that a cached session depends on. Its end drops only those that share it, and needs no signal.
fn generation(id: &str) -> &'static str {
    static NAMES: LazyLock<[String; GENERATIONS]> =
        LazyLock::new(|| std::array::from_fn(|number| format!("session-{number}")));
    &NAMES[id.bytes().map(usize::from).sum::<usize>() % GENERATIONS]
}

/// Runs a statement that deletes sessions. It must return their ids.
async fn delete(tx: &Tx, sql: &str, parameters: Vec<Value>) -> Result {
    for id in tx.all_uncached::<String>(sql, parameters).await? {
        tx.invalidate(generation(&id));
    }
    Ok(())
}

/// Starts a session, and returns its secret.
pub async fn begin(tx: &Tx, user: &str, browser: &str) -> Result<String> {
    let (secret, browser) = (encryption::token(), browser.chars().take(NAME_MAX).collect::<String>());
    let sql = "DELETE FROM session WHERE staff = $1 AND id NOT IN (SELECT id FROM session WHERE staff = $1
        ORDER BY created_at DESC LIMIT $2) RETURNING id";
    delete(tx, sql, args![user, SESSIONS_MAX - 1]).await?;
    let now = tx.now();
    let row = values![
        id = encryption::hash(&secret),
        staff = user,
        browser,
        created_at = now,
        expires_at = now + SESSION_MS
    ];
    Write::insert("session", row).uncached().run(tx).await?;
    Ok(secret)
}

/// The user of a live session. Its id is the hash of its secret.
pub async fn user(db: &Db, id: &str) -> Result<Option<User>> {
    let columns = User::columns("u");
    let sql = format!(
        "SELECT {columns}, s.expires_at FROM session s JOIN staff u ON u.id = s.staff WHERE s.id = $1 AND u.disabled = 0"
    );
    let session: Option<(User, i64)> = db.cached().depending_on(generation(id)).one(&sql, args![id]).await?;
    Ok(session.filter(|(_, expires_at)| *expires_at > db.now()).map(|(user, _)| user))
}

/// A user's sessions, newest first.
pub async fn list(db: &Db, user: &str) -> Result<Vec<Session>> {
    db.all(
        "SELECT id, browser, created_at FROM session
        WHERE staff = $1 AND expires_at > $2 ORDER BY created_at DESC",
        args![user, db.now()],
    )
    .await
}

/// Ends one session of a user.
pub async fn end(tx: &mut Tx, user: &str, id: &str) -> Result {
    tx.wake(Topic::User(user));
    delete(tx, "DELETE FROM session WHERE staff = $1 AND id = $2 RETURNING id", args![user, id]).await
}

/// Ends a user's sessions but one.
pub async fn end_others(tx: &mut Tx, user: &str, kept: &str) -> Result {
    tx.wake(Topic::User(user));
    delete(tx, "DELETE FROM session WHERE staff = $1 AND id <> $2 RETURNING id", args![user, kept]).await
}

/// The secret of a link that is valid for a day. `subject` is the id of its [`Purpose`].
pub async fn link(store: &Store, subject: &str, uses: i64) -> Result<String> {
    let (secret, tx) = (encryption::token(), store.begin().await?);
    tx.run("DELETE FROM link WHERE expires_at < $1", args![store.now()]).await?;
    let row =
        values![id = encryption::hash(&secret), staff = subject, uses, expires_at = store.now() + DAY_MS];
    Write::insert("link", row).run(&tx).await?;
    tx.commit().await?;
    Ok(secret)
}

const VALID: &str = "id = $1 AND uses > 0 AND expires_at > $2";

fn spent() -> Error {
    Error::invalid(wording!(
        "link_spent",
        "this link was used or has expired: `centralita store link` prints a new one"
    ))
}

/// The effect of a link.
#[derive(Debug, PartialEq, Eq)]
pub enum Purpose {
    /// It signs this user in.
    SignIn(String),
    /// It makes an administrator of this account; if that is empty, of any or a new one.
    Setup(String),
}

/// The purpose of a valid link.
pub async fn check_link(db: &Db, secret: &str) -> Result<Purpose> {
    let sql = format!("SELECT staff FROM link WHERE {VALID}");
    let id: String = db.one(&sql, args![encryption::hash(secret), db.now()]).await?.ok_or_else(spent)?;
    Ok(if id.is_empty() || id.starts_with("acct_") { Purpose::Setup(id) } else { Purpose::SignIn(id) })
}

/// The user of a sign-in link, spent or not.
pub async fn user_of_link(db: &Db, secret: &str) -> Result<Option<User>> {
    let sql =
        format!("SELECT {} FROM link l JOIN staff u ON u.id = l.staff WHERE l.id = $1", User::columns("u"));
    db.one(&sql, args![encryption::hash(secret)]).await
}

/// Uses a link once. Its user's other links end, such as the setup links that other instances printed.
pub async fn use_link(tx: &Tx, secret: &str) -> Result {
    let id = encryption::hash(secret);
    let user: String = tx
        .one(&format!("UPDATE link SET uses = uses - 1 WHERE {VALID} RETURNING staff"), args![id, tx.now()])
        .await?
        .ok_or_else(spent)?;
    tx.run("DELETE FROM link WHERE staff = $1 AND id <> $2", args![user, id]).await
}
