//! The audit log. An action is logged before it is performed, so a crash can leave an entry without an outcome, but
//! never an action without an entry.

use crate::base::limits::PAGE;
use crate::sql::{Parameter, Statement, marks};
use crate::staff::login_attempts;
use crate::staff::users::User;
use crate::{DAY_MS, Db, Result, Store, Tx, Write, new_id};
use std::collections::{BTreeMap, BTreeSet};

/// The most ids whose names one statement looks up.
const LOOKED_UP_MAX: usize = 500;
const KEPT_MS: i64 = 400 * DAY_MS;
/// A user's failed sign-ins that are stored in one period: strangers can cause any number.
const FAILED_SIGN_INS_MAX: i64 = 10;
const FAILED_SIGN_INS_PERIOD_MS: i64 = DAY_MS / 24;

record! {
    /// An administrative action or a sign-in.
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

/// Logs an action that is about to be performed, and returns the entry's id.
pub async fn begin(store: &Store, user: &User, action: &str, subject: &str) -> Result<String> {
    let id = new_id();
    let row = values![id, account = user.account, made_at = store.now(), actor = user.email, action, subject];
    store.apply(Write::insert("audit", row)).await?;
    Ok(id)
}

/// Adds the outcome: `OK`, or the reason of a refusal. `more` is added to the subject.
pub async fn finish(store: &Store, id: &str, outcome: &str, more: &str) -> Result {
    store
        .write(
            "UPDATE audit SET outcome = $2, subject = subject || $3 WHERE id = $1",
            args![id, outcome, more],
        )
        .await
}

/// Whether one of a user's latest entries has this action and subject, and was made after a time.
pub async fn has_since(db: &Db, user: &User, action: &str, subject: &str, since: i64) -> Result<bool> {
    let sql = "SELECT id FROM (SELECT * FROM audit WHERE account = $1 AND actor = $2 ORDER BY id DESC LIMIT 20) latest
        WHERE action = $3 AND subject = $4 AND made_at > $5 LIMIT 1";
    db.any(sql, args![user.account, user.email, action, subject, since]).await
}

/// Logs an action in the transaction that performs it.
pub async fn add(tx: &Tx, user: &User, action: &str, subject: &str, outcome: &str) -> Result {
    let row = values![
        id = new_id(),
        account = user.account,
        made_at = tx.now(),
        actor = user.email,
        action,
        subject,
        outcome
    ];
    Write::insert("audit", row).run(tx).await
}

/// Stores a failed sign-in from a client's address, unless the user has had too many.
pub async fn add_failed_sign_in(tx: &Tx, user: &User, action: &str, client: &str, reason: &str) -> Result {
    let subject =
        match login_attempts::count_within(tx, &format!("audit {}", user.id), FAILED_SIGN_INS_PERIOD_MS)
            .await?
        {
            ..FAILED_SIGN_INS_MAX => client.to_owned(),
            FAILED_SIGN_INS_MAX => format!("{client}, further failures are left out for up to an hour"),
            _ => return Ok(()),
        };
    add(tx, user, action, &subject, reason).await
}

/// The entries to list. An empty field matches everything.
#[derive(Debug, Default, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "AuditRequest")]
pub struct Filter {
    /// `next` of the previous page.
    pub before: String,
    /// The e-mail address of the user who acted.
    pub actor: String,
    /// Selects only sign-ins, or everything except sign-ins.
    pub sign_ins: Option<bool>,
}

/// A page of an account's entries, newest first.
pub async fn page(db: &Db, account: &str, filter: &Filter) -> Result<Vec<Entry>> {
    let mut select = Statement::default();
    select.push(&format!("SELECT {} FROM audit WHERE account = ?", Entry::columns("audit")), args![account]);
    select.filter("id < ?", &filter.before);
    select.filter("actor = ?", &filter.actor);
    if let Some(is_wanted) = filter.sign_ins {
        let not = if is_wanted { "" } else { "NOT" };
        select.push(&format!("AND {not} (action LIKE 'sign-in/%' OR action = 'me/end-session')"), args![]);
    }
    db.all(&format!("{} ORDER BY id DESC LIMIT {PAGE}", select.sql), select.parameters).await
}

/// The current names of an account, its workspaces and its actors by id, and of its users also by e-mail address.
/// It also names what the catalogue no longer lists but the store keeps: former users, and revoked keys and links.
pub async fn names(db: &Db, account: &str, keys: BTreeSet<&str>) -> Result<BTreeMap<String, String>> {
    const OF_ACCOUNT: &str = "account = ?";
    const SOURCES: [(&str, &str, &str); 7] = [
        ("account", "id", "id = ?"),
        ("domain", "id", OF_ACCOUNT),
        ("staff", "id", OF_ACCOUNT),
        ("staff", "email", OF_ACCOUNT),
        ("api_key", "id", OF_ACCOUNT),
        ("wallboard_link", "id", OF_ACCOUNT),
        ("report_key", "id", "domain IN (SELECT id FROM domain WHERE account = ?)"),
    ];
    let keys: Vec<_> = keys.into_iter().map(Parameter::value).collect();
    let mut names = BTreeMap::new();
    for keys in keys.chunks(LOOKED_UP_MAX) {
        for (table, key, scope) in SOURCES {
            let mut select = Statement::default();
            select.push(&format!("SELECT {key}, name FROM {table} WHERE {scope}"), args![account]);
            select.push(&format!("AND {key} IN ({})", marks(keys.len())), keys.to_vec());
            names.extend(db.all::<(String, String)>(&select.sql, select.parameters).await?);
        }
    }
    Ok(names)
}

/// Deletes old entries.
pub async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM audit WHERE made_at < $1", args![store.now() - KEPT_MS]).await
}
