//! The audit log. An action is logged before it is performed, so a crash can leave an entry without an outcome, but
//! never an action without an entry.

pub mod changes;
pub mod lists;

use self::changes::Changes;
use crate::sql::Json;
use crate::staff::login_attempts;
use crate::staff::users::User;
use crate::{DAY_MS, Db, Result, Store, Tx, Write, new_id};

const KEPT_MS: i64 = 400 * DAY_MS;
/// The period of the limits on refusals.
const REFUSALS_PERIOD_MS: i64 = DAY_MS / 24;
/// A user's failed sign-ins that are stored in one period: strangers can cause any number.
const FAILED_SIGN_INS_MAX: i64 = 10;
/// The other refused requests of a user or a key that are stored in one period.
pub const REFUSALS_MAX: u32 = 30;

/// The user or key that acts.
#[derive(Debug, Clone, Default)]
pub struct Actor {
    /// The account in whose log the entry is.
    pub account: String,
    /// It is empty for the operator.
    pub id: String,
    /// A user's e-mail address at this time, or a key's id.
    pub email: String,
    /// The IP address that the request comes from. It is empty without a request.
    pub client: String,
}

impl Actor {
    /// A user whose request comes from an IP address.
    pub fn of(user: &User, client: impl ToString) -> Self {
        let User { account, id, email, .. } = user.clone();
        Self { account, id, email, client: client.to_string() }
    }

    /// The operator, who runs a command on the store.
    #[must_use]
    pub fn operator(account: &str) -> Self {
        Self::without_user(account, "command line")
    }

    /// A part of the product that acts by itself.
    #[must_use]
    pub fn without_user(account: &str, name: &str) -> Self {
        Self { account: account.to_owned(), email: name.to_owned(), ..Self::default() }
    }
}

record! {
    /// An administrative action, a sign-in or a refusal.
    #[derive(ts_rs::TS)]
    #[ts(rename = "AuditEntry")]
    pub struct Entry in "audit" {
        pub id: String,
        #[serde(skip)]
        pub account: String,
        pub made_at: i64,
        /// A user's e-mail address at that time, or a key's id.
        pub actor: String,
        /// It is empty for the operator, and in the entries of earlier releases.
        pub actor_id: String,
        pub client: String,
        pub action: String,
        pub subject: String,
        pub outcome: String,
        pub changes: Json<Changes>,
    }
}

impl Entry {
    /// An entry without an outcome.
    #[must_use]
    pub fn new(db: &Db, actor: &Actor, action: &str, subject: &str) -> Self {
        let Actor { account, id: actor_id, email: actor, client } = actor.clone();
        let action = action.to_owned();
        let subject = Vec::from_iter(subject.split(", ").map(changes::with_urls_cut)).join(", ");
        Self {
            id: new_id(),
            account,
            made_at: db.now(),
            actor,
            actor_id,
            client,
            action,
            subject,
            ..Self::default()
        }
    }

    /// Stores it in the transaction that performs its action.
    pub async fn add(self, tx: &Tx, outcome: &str, changes: Changes) -> Result {
        let entry = Self { outcome: outcome.to_owned(), changes: Json(changes), ..self };
        Write::insert_record(&entry).run(tx).await?;
        tx.after_commit(move || entry.write_line());
        Ok(())
    }

    /// The line for a SIEM, which the log filter `audit=debug` turns on.
    fn write_line(&self) {
        let Self { id, account, made_at, actor, actor_id, client, action, subject, outcome, changes } = self;
        tracing::debug!(
            target: "audit",
            id, account, made_at, actor, actor_id, client, action, subject, outcome,
            changes = %serde_json::json!(changes),
            "audit log entry"
        );
    }
}

/// Logs an action that is about to be performed, and returns the entry's id.
pub async fn begin(store: &Store, actor: &Actor, action: &str, subject: &str) -> Result<String> {
    let entry = Entry::new(store, actor, action, subject);
    store.apply_if(Write::insert_record(&entry).returning("id")).await?;
    Ok(entry.id)
}

/// Adds the outcome: `OK`, or the reason of a refusal.
pub async fn finish(store: &Store, id: &str, outcome: &str, changes: &Changes) -> Result {
    let update = Write::update("audit", values![id], values![outcome, changes = Json(changes)]);
    let entry = store.apply_returning(update.returning(&Entry::columns("audit"))).await?;
    entry.iter().for_each(Entry::write_line);
    Ok(())
}

/// Whether a user has an entry with this action and subject that was made after a recent time.
pub async fn has_since(db: &Db, user: &User, action: &str, subject: &str, since: i64) -> Result<bool> {
    let sql = "SELECT id FROM audit
        WHERE account = $1 AND actor_id = $2 AND action = $3 AND subject = $4 AND made_at > $5 LIMIT 1";
    db.any(sql, args![user.account, user.id, action, subject, since]).await
}

/// Logs an action that changes no setting, in the transaction that performs it.
pub async fn add(tx: &Tx, actor: &Actor, action: &str, subject: &str, outcome: &str) -> Result {
    Entry::new(tx, actor, action, subject).add(tx, outcome, Changes::default()).await
}

/// Stores a failed sign-in, unless the user has had too many.
pub async fn add_failed_sign_in(tx: &Tx, actor: &Actor, action: &str, reason: &str) -> Result {
    let entry = Entry::new(tx, actor, action, &actor.client);
    add_within_limit(tx, entry, reason, "audit", FAILED_SIGN_INS_MAX).await
}

/// Stores a refused request, unless its user or key has had too many.
pub async fn add_refusal(tx: &Tx, actor: &Actor, action: &str, subject: &str, reason: &str) -> Result {
    add_within_limit(tx, Entry::new(tx, actor, action, subject), reason, "refusals", REFUSALS_MAX.into())
        .await
}

async fn add_within_limit(tx: &Tx, mut entry: Entry, reason: &str, counter: &str, max: i64) -> Result {
    let count =
        login_attempts::count_within(tx, &format!("{counter} {}", entry.actor_id), REFUSALS_PERIOD_MS)
            .await?;
    if count > max {
        return Ok(());
    }
    if count == max {
        entry.subject += ", further failures are left out for up to an hour";
    }
    entry.add(tx, reason, Changes::default()).await
}

/// Deletes old entries.
pub async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM audit WHERE made_at < $1", args![store.now() - KEPT_MS]).await
}
