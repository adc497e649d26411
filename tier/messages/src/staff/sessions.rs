//! Sessions of users, and the links that start them. The store has only hashes of their secrets.

use crate::base::limits::NAME_MAX;
use crate::base::signals::Topic;
use crate::sql::Value;
use crate::staff::sign_in_limits::{self, LONGEST_HOURS_MAX, SignInLimits};
use crate::staff::users::User;
use crate::{DAY_MS, Db, Error, Result, Store, Tx, Write, encryption};
use std::sync::LazyLock;

const MINUTE_MS: i64 = 60_000;
const HOUR_MS: i64 = 60 * MINUTE_MS;
/// The longest life that an account can give a session.
pub const SESSION_MS: i64 = LONGEST_HOURS_MAX * HOUR_MS;
/// New limits end no session sooner, so that its user is warned first.
const NEW_LIMITS_NOTICE_MS: i64 = 5 * MINUTE_MS;
/// The most sessions of a user. A further one ends the oldest.
const SESSIONS_MAX: i64 = 20;
/// Each instance reads these rows once a second.
const GENERATIONS: usize = 64;

record! {
    /// A signed-in browser.
    #[derive(ts_rs::TS)]
    pub struct Session {
        pub id: String,
        pub browser: String,
        /// The IP address of the sign-in.
        pub client: String,
        pub created_at: i64,
    }
}

record! {
    /// The times from which the end of a session follows.
    #[derive(Copy)]
    pub struct Times {
        pub created_at: i64,
        pub active_at: i64,
        /// It lasts until then, even beyond the limits.
        pub kept_until: i64,
    }
}

impl Times {
    /// The end of the session if its user does nothing more.
    #[must_use]
    pub fn idle_end(self, limits: &SignInLimits) -> Option<i64> {
        limits.idle_minutes.map(|minutes| (self.active_at + minutes * MINUTE_MS).max(self.kept_until))
    }

    /// The end of the session even if its user stays active.
    #[must_use]
    pub fn last_end(self, limits: &SignInLimits) -> i64 {
        (self.created_at + limits.longest_hours * HOUR_MS).max(self.kept_until)
    }

    /// The earlier of the two.
    #[must_use]
    pub fn end(self, limits: &SignInLimits) -> i64 {
        self.idle_end(limits).unwrap_or(i64::MAX).min(self.last_end(limits))
    }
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
pub async fn begin(tx: &Tx, user: &str, browser: &str, client: &str) -> Result<String> {
    let (secret, browser) = (encryption::token(), browser.chars().take(NAME_MAX).collect::<String>());
    let sql = "DELETE FROM session WHERE staff = $1 AND id NOT IN (SELECT id FROM session WHERE staff = $1
        ORDER BY created_at DESC LIMIT $2) RETURNING id";
    delete(tx, sql, args![user, SESSIONS_MAX - 1]).await?;
    let now = tx.now();
    let row = values![
        id = encryption::hash(&secret),
        staff = user,
        browser,
        client,
        created_at = now,
        active_at = now,
        expires_at = now + SESSION_MS
    ];
    Write::insert("session", row).uncached().run(tx).await?;
    Ok(secret)
}

/// A session with its user and the account's limits, from the cache. Its id is the hash of its secret.
///
/// It may have run out. Its times may be earlier than those that [`times`] gives.
pub async fn find(db: &Db, id: &str) -> Result<Option<(User, (Times, SignInLimits))>> {
    let columns = [User::columns("u"), Times::columns("s"), SignInLimits::columns("a")].join(", ");
    let sql = format!(
        "SELECT {columns} FROM session s JOIN staff u ON u.id = s.staff JOIN account a ON a.id = u.account
        WHERE s.id = $1 AND u.disabled = 0"
    );
    db.cached().depending_on(generation(id)).one(&sql, args![id]).await
}

/// A session's current times.
pub async fn times(db: &Db, id: &str) -> Result<Option<Times>> {
    db.one(&format!("SELECT {} FROM session WHERE id = $1", Times::columns("session")), args![id]).await
}

/// Moves a session's times forward. It leaves the caches alone, because it happens all the time.
pub async fn extend(store: &Store, id: &str, times: Times) -> Result {
    let sql = "UPDATE session SET active_at = CASE WHEN active_at < $2 THEN $2 ELSE active_at END,
        kept_until = CASE WHEN kept_until < $3 THEN $3 ELSE kept_until END WHERE id = $1";
    let tx = store.begin().await?;
    tx.run_uncached(sql, args![id, times.active_at, times.kept_until]).await?;
    tx.commit().await
}

/// Replaces the limits that [`sign_in_limits::lock`] has given with checked ones. They also apply to the present sessions.
pub async fn set_limits(tx: &Tx, account: &str, former: &SignInLimits, limits: &SignInLimits) -> Result {
    if (limits.idle_minutes, limits.longest_hours) != (former.idle_minutes, former.longest_hours) {
        prepare_for_new_limits(tx, account, former).await?;
    }
    sign_in_limits::set(tx, account, limits).await
}

/// Keeps looser limits from reviving a session that has run out, and stricter ones from ending one without a warning.
async fn prepare_for_new_limits(tx: &Tx, account: &str, former: &SignInLimits) -> Result {
    const OF_ACCOUNT: &str = "staff IN (SELECT id FROM staff WHERE account = $1)";
    let now = tx.now();
    let created_by = now - former.longest_hours * HOUR_MS;
    let active_by = former.idle_minutes.map_or(-1, |minutes| now - minutes * MINUTE_MS);
    // A call extends its session only once that has run out, so the last minute's stay.
    let sql = format!(
        "DELETE FROM session WHERE {OF_ACCOUNT} AND kept_until <= $2 AND (created_at <= $3 OR active_at <= $4) RETURNING id"
    );
    delete(tx, &sql, args![account, now - MINUTE_MS, created_by, active_by]).await?;
    let sql = format!("UPDATE session SET active_at = $2, kept_until = $3 WHERE {OF_ACCOUNT}");
    tx.run(&sql, args![account, now, now + NEW_LIMITS_NOTICE_MS]).await
}

/// A user's sessions that have not run out, newest first.
pub async fn list(db: &Db, user: &str) -> Result<Vec<Session>> {
    let columns = [Session::columns("s"), Times::columns("s"), SignInLimits::columns("a")].join(", ");
    let sql = format!(
        "SELECT {columns} FROM session s JOIN staff u ON u.id = s.staff JOIN account a ON a.id = u.account
        WHERE s.staff = $1 ORDER BY s.created_at DESC"
    );
    let all: Vec<(Session, (Times, SignInLimits))> = db.all(&sql, args![user]).await?;
    let live = all.into_iter().filter(|(_, (times, limits))| times.end(limits) > db.now());
    Ok(live.map(|(session, _)| session).collect())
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
