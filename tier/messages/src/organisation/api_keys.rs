//! The keys of the REST API and of SCIM. A key holds a role. Its secret is shown once, and stored as its hash.

use super::assignments::Assignment;
use crate::base::limits;
use crate::base::name_comparison::fold;
use crate::base::networks::Networks;
use crate::sql::Json;
use crate::staff::users::{Role, User};
use crate::{DAY_MS, Db, Error, Result, Store, Tx, Write, encryption, new_id};

/// The most keys of a domain that are not revoked.
pub const KEYS_MAX: usize = 100;
/// The longest life of a key.
pub const DAYS_MAX: u16 = 730;
/// Lets secret scanners recognise a leaked key.
const PREFIX: &str = "cak_";
const ENDING_CHARS: usize = 4;

record! {
    /// A key, without its secret.
    #[derive(ts_rs::TS)]
    pub struct ApiKey {
        pub id: String,
        #[serde(skip)]
        pub account: String,
        /// The domain in which it works.
        #[serde(skip)]
        pub domain: String,
        pub name: String,
        /// The secret's last characters.
        pub ending: String,
        pub assignment: Json<Assignment>,
        pub networks: Json<Networks>,
        /// The e-mail address of the user who created it.
        pub created_by: String,
        pub created_at: i64,
        pub expires_at: i64,
        /// To the minute.
        pub used_at: Option<i64>,
    }
}

impl ApiKey {
    /// The key as the user that it acts as. The audit log names it by its id.
    #[must_use]
    pub fn as_user(&self) -> User {
        User {
            id: self.id.clone(),
            account: self.account.clone(),
            email: self.id.clone(),
            name: self.name.clone(),
            role: Role::None,
            assignments: Json(vec![self.assignment.0.clone()]),
            ..User::default()
        }
    }
}

/// The parts of a key that its creator chooses.
#[derive(Debug, Clone, Default, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ApiKeySettings")]
pub struct Settings {
    /// The name of the system that uses the key.
    pub name: String,
    /// Its role.
    pub assignment: Assignment,
    /// The days until it expires.
    pub days: u16,
    /// The networks from which it may be used.
    pub networks: Networks,
}

/// A newly created key.
#[derive(Debug, Clone, serde::Serialize, ts_rs::TS)]
#[ts(rename = "NewApiKey")]
pub struct NewKey {
    /// The id by which the audit log names it.
    pub id: String,
    /// Its secret, which cannot be read again.
    pub secret: String,
}

fn select(condition: &str) -> String {
    format!("SELECT {} FROM api_key k WHERE revoked_at IS NULL AND {condition}", ApiKey::columns("k"))
}

/// A domain's keys by name, expired ones too.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<ApiKey>> {
    db.all(&select("domain = $1 ORDER BY LOWER(name), id"), args![domain]).await
}

/// One of a domain's keys.
pub async fn get(db: &Db, domain: &str, id: &str) -> Result<ApiKey> {
    db.one(&select("domain = $1 AND id = $2"), args![domain, id]).await?.ok_or(Error::Unknown("key"))
}

/// The key with a secret, from the cache, unless it is revoked. It may have expired.
pub async fn with_secret(db: &Db, secret: &str) -> Result<Option<ApiKey>> {
    db.cached().one(&select("hash = $1"), args![encryption::hash(secret)]).await
}

/// Creates a key with a random secret. The caller has checked its assignment.
pub async fn create(tx: &Tx, creator: &User, domain: &str, settings: Settings) -> Result<NewKey> {
    let name = limits::required("name", &settings.name)?;
    if !(1..=DAYS_MAX).contains(&settings.days) {
        return Err(Error::invalid(wording!("key_days", "a key lasts from 1 to {DAYS_MAX} days", DAYS_MAX)));
    }
    tx.exclusively("users").await?;
    let others = list(tx, domain).await?;
    limits::count("keys", others.len() + 1, KEYS_MAX)?;
    if others.iter().any(|other| fold(&other.name) == fold(&name)) {
        return Err(Error::conflict(wording!(
            "report_key_name",
            "another key has this name: choose another"
        )));
    }
    let (id, secret) = (new_id(), format!("{PREFIX}{}", encryption::token()));
    let row = values![
        id,
        account = creator.account,
        domain,
        name,
        hash = encryption::hash(&secret),
        ending = secret[secret.len() - ENDING_CHARS..].to_owned(),
        assignment = Json(settings.assignment),
        networks = Json(settings.networks.checked()?),
        created_by = creator.email,
        creator = creator.id,
        created_at = tx.now(),
        expires_at = tx.now() + i64::from(settings.days) * DAY_MS
    ];
    Write::insert("api_key", row).run(tx).await?;
    Ok(NewKey { id, secret })
}

/// Replaces the networks from which a key may be used.
pub async fn set_networks(tx: &Tx, key: &ApiKey, networks: Networks) -> Result {
    tx.run("UPDATE api_key SET networks = $2 WHERE id = $1", args![key.id, Json(networks.checked()?)]).await
}

/// Revokes a key. Its row stays, so that the audit log keeps its name.
pub async fn revoke(tx: &Tx, key: &ApiKey) -> Result {
    tx.run("UPDATE api_key SET revoked_at = $2 WHERE id = $1", args![key.id, tx.now()]).await
}

/// Records that a key is in use.
pub async fn note_use(store: &Store, key: &ApiKey) -> Result {
    let tx = store.begin().await?;
    tx.run_uncached("UPDATE api_key SET used_at = $2 WHERE id = $1", args![key.id, tx.now()]).await?;
    tx.commit().await
}

/// The ids of the keys that were used in the last week, and have under two weeks and under a quarter of their life left.
pub async fn expiring(db: &Db) -> Result<Vec<String>> {
    let sql = "SELECT id FROM api_key WHERE revoked_at IS NULL AND used_at > $2 AND expires_at < $3
        AND (expires_at - $1) * 4 < expires_at - created_at";
    db.all(sql, args![db.now(), db.now() - 7 * DAY_MS, db.now() + 14 * DAY_MS]).await
}
