//! Users of the pages, and their passwords.

use crate::accounts::cluster_config::domain_of;
use crate::accounts::domains;
use crate::base::limits;
use crate::base::signals::Topic;
use crate::customers::backfill;
use crate::fair_pool::{Pool, Shares};
use crate::organisation::assignments::Assignment;
use crate::organisation::team_changes;
use crate::sql::{Json, Value};
use crate::staff::{common_passwords, oidc_subjects};
use crate::{Db, Error, Result, Store, Tx, Write, encryption, new_id};
use argon2::Argon2;
use argon2::password_hash::{PasswordHasher, PasswordVerifier, phc::PasswordHash};
use std::collections::HashMap;
use tokio::sync::Semaphore;
use unicode_normalization::UnicodeNormalization;

/// The prefix of the ids of password links, so that none can be used as a sign-in link.
pub(crate) const PASSWORD_LINK: &str = "password:";
const PASSWORD_MIN: usize = 10;
/// Hashes at once: each takes a core and 19 MiB.
static HASHING: Semaphore = Semaphore::const_new(2);
/// Each account or network address has one place in the line for [`HASHING`], so they take turns.
static HASHING_LINE: Pool = Pool::new(Shares { total: 64, per_account: 1, per_destination: 1 });

words! {
    /// A user's main role.
    #[derive(ts_rs::TS)]
    pub enum Role {
        Agent = "agent",
        Supervisor = "supervisor",
        Administrator = "administrator",
        /// The user has only the roles of the assignments, and of the teams that the user leads.
        None = "none",
    }
}

record! {
    /// A user. A new one has no id.
    #[derive(serde::Deserialize, ts_rs::TS)]
    #[serde(default)]
    pub struct User in "staff" {
        pub id: String,
        #[serde(skip)]
        pub account: String,
        pub email: String,
        pub name: String,
        pub role: Role,
        /// The cluster's agent whose desk this user has; optional.
        pub agent: String,
        /// An administrator has all domains of the account.
        pub domains: Json<Vec<String>>,
        /// The queues that a supervisor is bound to; empty: all.
        pub queues: Json<Vec<String>>,
        pub disabled: bool,
        /// The further roles. Requests of earlier releases lack this field and the next, so both have their own.
        #[serde(skip_deserializing)]
        pub assignments: Json<Vec<Assignment>>,
        /// Empty without one.
        #[serde(skip_deserializing)]
        pub team: String,
    }
}

impl User {
    /// Gives the user a role. Only a supervisor is bound to queues.
    pub fn set_role(&mut self, role: Role) {
        self.role = role;
        if role != Role::Supervisor {
            self.queues.0.clear();
        }
    }

    /// Whether the user was given a domain, or has a desk in it. Roles may open further ones.
    #[must_use]
    pub fn is_listed_in(&self, domain: &str) -> bool {
        self.domains.iter().any(|own| own == domain)
            || !self.agent.is_empty() && domain_of(&self.agent) == domain
    }
}

async fn by(db: &Db, column: &str, value: &str) -> Result<Vec<User>> {
    db.all(
        &format!(
            "SELECT {} FROM staff WHERE {column} = $1 AND is_deleted = 0 ORDER BY LOWER(name), id",
            User::columns("staff")
        ),
        args![value],
    )
    .await
}

/// A user of an account.
pub async fn get(db: &Db, account: &str, id: &str) -> Result<User> {
    by(db, "id", id).await?.pop().filter(|user| user.account == account).ok_or(Error::Unknown("user"))
}

/// The user with an id, unless that one is disabled or deleted.
pub async fn find_enabled(db: &Db, id: &str) -> Result<Option<User>> {
    Ok(by(db, "id", id).await?.pop().filter(|user| !user.disabled))
}

/// The user with an e-mail address.
pub async fn find(db: &Db, email: &str) -> Result<Option<User>> {
    Ok(by(db, "email", &backfill::stored_email(db, email).await?).await?.pop())
}

/// The user bound to a provider's id.
pub async fn by_subject(db: &Db, issuer: &str, subject: &str) -> Result<Option<User>> {
    let sql = format!(
        "SELECT {} FROM provider_subject p JOIN staff u ON u.id = p.staff WHERE p.issuer = $1 AND p.subject = $2",
        User::columns("u")
    );
    db.one(&sql, args![issuer, subject]).await
}

/// An account's users.
pub async fn list(db: &Db, account: &str) -> Result<Vec<User>> {
    by(db, "account", account).await
}

/// The names of some users, by their ids.
pub async fn names(db: &Db, ids: &[&String]) -> Result<HashMap<String, String>> {
    let sql = format!("SELECT id, name FROM staff WHERE id {}", db.dialect.is_in("$1"));
    Ok(db.all::<(String, String)>(&sql, vec![Value::array(ids)]).await?.into_iter().collect())
}

/// Creates or replaces a user, and returns the id. An account keeps at least one administrator.
pub async fn save(tx: &mut Tx, user: &User) -> Result<String> {
    let former = lock_or_new(tx, &user.account, &user.id).await?;
    save_locked(tx, &former, user).await
}

/// The same for a user whom this transaction has read as `former`, by [`lock`] or [`lock_or_new`].
pub async fn save_locked(tx: &mut Tx, former: &User, user: &User) -> Result<String> {
    let is_new = former.id.is_empty();
    let has_same_email = !is_new && user.email == former.email;
    let email =
        if has_same_email { former.email.clone() } else { backfill::stored_email(tx, &user.email).await? };
    let name = limits::required("name", &user.name)?;
    let id = if is_new { new_id() } else { former.id.clone() };
    if email != former.email && tx.any("SELECT id FROM staff WHERE email = $1", args![email]).await? {
        return Err(Error::conflict(wording!("email_taken", "another user has this e-mail address")));
    }
    if user.agent != former.agent && is_agent_taken(tx, &user.agent).await? {
        return Err(Error::conflict(wording!(
            "agent_taken",
            "another user works as this agent: choose another agent"
        )));
    }
    // With another address the user may be another person.
    let has_moved = !is_new && former.email != email;
    if has_moved {
        oidc_subjects::forget(tx, &id).await?;
    }
    if has_moved || user.disabled {
        end_password_links(tx, &id).await?;
    }
    let changed = ["email", "name", "role", "agent", "domains", "disabled", "queues", "assignments", "team"];
    record_team(tx, former, user).await?;
    let checked = User { id: id.clone(), email, name, ..user.clone() };
    Write::insert_record(&checked).on_conflict_update("id", &changed).run(tx).await?;
    if user.disabled && !former.disabled {
        note_disabling(tx, &checked).await?;
    }
    if is_new || former.role == Role::Administrator {
        check_administrator(tx, &user.account).await?;
    }
    tx.wake(Topic::User(&id));
    Ok(id)
}

/// If the user leaves keys behind, the administrators' open pages show their notice.
async fn note_disabling(tx: &Tx, user: &User) -> Result {
    let sql = "UPDATE staff SET disabled_at = $2 WHERE id = $1 RETURNING
        (SELECT COUNT(*) FROM api_key WHERE creator = $1 AND revoked_at IS NULL)
        + (SELECT COUNT(*) FROM report_key WHERE creator = $1 AND revoked_at IS NULL)";
    if tx.one(sql, args![user.id, tx.now()]).await? == Some(true) {
        for domain in domains::list(tx, &user.account).await? {
            tx.wake(Topic::Directory(&domain.id));
        }
    }
    Ok(())
}

async fn check_administrator(db: &Db, account: &str) -> Result {
    let sql = "SELECT id FROM staff WHERE account = $1 AND role = 'administrator' AND disabled = 0 LIMIT 1";
    if db.any(sql, args![account]).await? {
        return Ok(());
    }
    Err(Error::conflict(wording!(
        "last_administrator",
        "the account needs an administrator: appoint another one first"
    )))
}

/// Whether a user works as an agent.
pub async fn is_agent_taken(db: &Db, agent: &str) -> Result<bool> {
    if agent.is_empty() {
        return Ok(false);
    }
    db.any("SELECT id FROM staff WHERE agent = $1 AND agent <> ''", args![agent]).await
}

/// The names of a domain's agents that no user works as. They come from the store's copy, which may lag a little.
pub async fn vacant_agent_names(db: &Db, domain: &str) -> Result<Vec<String>> {
    let sql = "SELECT r.name FROM resource r WHERE r.domain = $1 AND r.kind = 'agent' AND r.deleted = 0
        AND NOT EXISTS (SELECT 1 FROM staff u WHERE u.agent = r.id AND u.agent <> '')";
    db.all(sql, args![domain]).await
}

/// Refuses an unknown team, and records the move of the user's agent.
async fn record_team(tx: &Tx, former: &User, user: &User) -> Result {
    let sql = "SELECT id FROM team WHERE id = $1 AND account = $2 AND is_deleted = 0";
    if user.team != former.team
        && !user.team.is_empty()
        && !tx.any(sql, args![user.team, user.account]).await?
    {
        return Err(Error::Unknown("team"));
    }
    if user.agent != former.agent && !former.agent.is_empty() {
        team_changes::record(tx, &former.agent, "").await?;
    }
    if (user.team != former.team || user.agent != former.agent) && !user.agent.is_empty() {
        team_changes::record(tx, &user.agent, &user.team).await?;
    }
    Ok(())
}

/// A user whom no other transaction can change until this one ends. Read a user this way to save a change of it.
pub async fn lock(tx: &Tx, account: &str, id: &str) -> Result<User> {
    tx.exclusively("users").await?;
    get(tx, account, id).await
}

/// The same, but the empty id gives a new user of the account.
pub async fn lock_or_new(tx: &Tx, account: &str, id: &str) -> Result<User> {
    if !id.is_empty() {
        return lock(tx, account, id).await;
    }
    tx.exclusively("users").await?;
    Ok(User { account: account.to_owned(), ..User::default() })
}

/// Refuses a user that [`save`] would refuse, and stores nothing.
pub async fn check(store: &Store, user: &User) -> Result {
    let mut never_committed = store.begin().await?;
    save(&mut never_committed, user).await.map(drop)
}

async fn hashing<T: Send + 'static>(
    asker: &str,
    password: &str,
    work: impl FnOnce(&[u8]) -> T + Send + 'static,
) -> Result<T> {
    limits::length("password", password, limits::NAME_MAX)?;
    // Keyboards compose accents in different ways.
    let password: String = password.nfkc().collect();
    let place = HASHING_LINE.take(asker, "", 1).await;
    let permit = HASHING.acquire().await;
    let work = move || {
        let _held = (place, permit);
        work(password.as_bytes())
    };
    tokio::task::spawn_blocking(work).await.map_err(Error::database)
}

/// The argon2id hash of a new password. It takes time: call it before the transaction.
///
/// `asker` is the account of a signed-in user, or else the client's network address.
pub async fn hash_password(asker: &str, password: &str) -> Result<String> {
    if password.chars().count() < PASSWORD_MIN {
        return Err(Error::invalid(wording!(
            "short_password",
            "the password needs at least {PASSWORD_MIN} characters",
            PASSWORD_MIN
        )));
    }
    hashing(asker, password, |password| {
        if common_passwords::is_common(&String::from_utf8_lossy(password)) {
            return Err(Error::invalid(wording!(
                "common_password",
                "this password is too common or too easy to guess: choose several words that do not belong together"
            )));
        }
        Ok(Argon2::default().hash_password(password).map_err(Error::database)?.to_string())
    })
    .await?
}

/// Ends a user's links for choosing a password, and so the invitation.
pub(crate) async fn end_password_links(tx: &Tx, user: &str) -> Result {
    tx.run("UPDATE staff SET invited_at = NULL WHERE id = $1", args![user]).await?;
    tx.run(&format!("DELETE FROM link WHERE staff = $1 AND id LIKE '{PASSWORD_LINK}%'"), args![user]).await
}

/// Replaces a password's hash. The links for choosing one end.
pub async fn set_password(tx: &Tx, id: &str, hash: &str) -> Result {
    end_password_links(tx, id).await?;
    tx.run("UPDATE staff SET password_hash = $2 WHERE id = $1", args![id, hash]).await
}

/// A name for the password that a normal address signs in with. It changes with each new one, and on enabling the user.
pub async fn password_stamp(db: &Db, email: &str) -> Result<String> {
    let sql = "SELECT password_hash FROM staff WHERE email = $1 AND disabled = 0";
    let hash: String = db.one(sql, args![email]).await?.unwrap_or_default();
    Ok(encryption::hash(format!("{email} {hash}")))
}

/// The id of the user with these credentials. The address is in its stored form. An unknown address takes as long as a wrong password.
///
/// `asker` is as for [`hash_password`].
pub async fn verify(db: &Db, asker: &str, email: &str, password: &str) -> Result<Option<String>> {
    let row =
        db.one("SELECT id, password_hash FROM staff WHERE email = $1 AND disabled = 0", args![email]).await?;
    let (id, hash): (String, String) = row.unwrap_or_default();
    hashing(asker, password, move |password| match PasswordHash::new(&hash) {
        Ok(hash) => Argon2::default().verify_password(password, &hash).ok().map(|()| id),
        Err(_) => std::hint::black_box(Argon2::default().hash_password(password)).ok().and(None),
    })
    .await
}
