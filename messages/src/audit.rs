//! The audit log. An act is stored before it is made, so a crash leaves an entry without an outcome, never an act
//! without an entry.

use crate::limits::PAGE;
use crate::sql::Statement;
use crate::users::User;
use crate::{DAY_MS, Db, Result, Store, Tx, guesses, new_id};

const KEPT_MS: i64 = 400 * DAY_MS;
/// A user's failed sign-ins that are stored in one period: strangers can cause any number.
const FAILED_SIGN_INS_MAX: i64 = 10;
const FAILED_SIGN_INS_PERIOD_MS: i64 = DAY_MS / 24;

record! {
    /// An administrative act or a sign-in.
    #[derive(ts_rs::TS)]
    #[ts(rename = "AuditEntry")]
    pub struct Entry {
        pub id: String,
        pub made_at: i64,
        pub actor: String,
        pub action: String,
        pub subject: String,
        pub outcome: String,
    }
}

/// Stores an act that is about to be made, and returns the entry's id.
pub async fn begin(store: &Store, user: &User, action: &str, subject: &str) -> Result<String> {
    let id = new_id();
    let sql =
        "INSERT INTO audit (id, account, made_at, actor, action, subject) VALUES ($1, $2, $3, $4, $5, $6)";
    store.write(sql, args![id, user.account, store.now(), user.email, action, subject]).await?;
    Ok(id)
}

/// Adds the outcome: `OK`, or the reason of a refusal.
pub async fn finish(store: &Store, id: &str, outcome: &str) -> Result {
    store.write("UPDATE audit SET outcome = $2 WHERE id = $1", args![id, outcome]).await
}

/// Stores an act in the transaction that makes it.
pub async fn add(tx: &Tx, user: &User, action: &str, subject: &str, outcome: &str) -> Result {
    let sql = "INSERT INTO audit (id, account, made_at, actor, action, subject, outcome)
        VALUES ($1, $2, $3, $4, $5, $6, $7)";
    tx.run(sql, args![new_id(), user.account, tx.now(), user.email, action, subject, outcome]).await
}

/// Stores a failed sign-in from a client's address, unless the user has had too many.
pub async fn add_failed_sign_in(tx: &Tx, user: &User, action: &str, client: &str, reason: &str) -> Result {
    let subject =
        match guesses::count_within(tx, &format!("audit {}", user.id), FAILED_SIGN_INS_PERIOD_MS).await? {
            ..FAILED_SIGN_INS_MAX => client.to_owned(),
            FAILED_SIGN_INS_MAX => format!("{client}, further failures are left out for up to an hour"),
            _ => return Ok(()),
        };
    add(tx, user, action, &subject, reason).await
}

/// A page of an account's entries, newest first; optionally those before an id.
pub async fn page(db: &Db, account: &str, before: &str) -> Result<Vec<Entry>> {
    let mut select = Statement::default();
    select.push(&format!("SELECT {} FROM audit WHERE account = ?", Entry::columns("audit")), args![account]);
    select.filter("id < ?", before);
    db.all(&format!("{} ORDER BY id DESC LIMIT {PAGE}", select.sql), select.parameters).await
}

/// Deletes old entries.
pub async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM audit WHERE made_at < $1", args![store.now() - KEPT_MS]).await
}
