//! The keys of the reporting API. A key's secret is shown once, and stored as its hash.

use messages::accounts::cluster_config::{self, Kind};
use messages::base::limits;
use messages::base::networks::Networks;
use messages::sql::Json;
use messages::{Db, Error, Result, Store, Tx, Write, encryption, new_id};

/// The most active keys that a domain can have.
pub const KEYS_MAX: usize = 100;
/// The most queues that a key can be limited to.
const QUEUES_MAX: usize = 1_000;
/// Lets secret scanners recognise a leaked key.
const PREFIX: &str = "crk_";
const ENDING_CHARS: usize = 4;
/// The time of last use is stored at most this often, so that most requests write nothing.
const USE_EVERY_MS: i64 = 60_000;

words! {
    /// The data that a key may read.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ReportingKeyAccess")]
    pub enum Access {
        /// Reports, and the data sets without customers' data.
        Figures = "figures",
        /// Also customers' data, and the content of conversations.
        Customers = "customers",
    }
}

record! {
    /// A key, without its secret.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ReportingKey")]
    pub struct Key {
        pub id: String,
        #[serde(skip)]
        pub domain: String,
        pub name: String,
        /// The secret's last characters.
        pub ending: String,
        pub access: Access,
        /// The queues that the key is limited to. An empty list means all queues.
        pub queues: Json<Vec<String>>,
        pub networks: Json<Networks>,
        pub made_at: i64,
        pub used_at: Option<i64>,
    }
}

/// The parts of a key that an administrator chooses.
#[derive(Debug, Clone, Default, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ReportingKeySettings")]
#[allow(missing_docs, reason = "a plain record")]
pub struct Settings {
    /// The name of the system that uses the key.
    pub name: String,
    pub access: Access,
    /// The queues that the key is limited to. An empty list means all queues.
    pub queues: Vec<String>,
    /// The networks from which it may be used. A change without them leaves them as they are.
    pub networks: Option<Networks>,
}

impl Settings {
    async fn checked(mut self, db: &Db, domain: &str) -> Result<Self> {
        self.name = limits::required("name", &self.name)?;
        limits::count("queues", self.queues.len(), QUEUES_MAX)?;
        self.networks = self.networks.map(Networks::checked).transpose()?;
        self.queues.sort();
        self.queues.dedup();
        let known = cluster_config::list(db, domain, Kind::Queue).await?;
        let is_known = |id: &String| known.iter().any(|queue| queue.id == *id);
        if self.queues.iter().all(is_known) { Ok(self) } else { Err(Error::Unknown("queue")) }
    }
}

fn select(condition: &str) -> String {
    format!("SELECT {} FROM report_key k WHERE revoked_at IS NULL AND {condition}", Key::columns("k"))
}

/// A domain's keys, by name.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Key>> {
    db.all(&select("domain = $1 ORDER BY LOWER(name), id"), args![domain]).await
}

/// A newly created key.
#[derive(Debug, Clone, serde::Serialize, ts_rs::TS)]
#[ts(rename = "NewReportingKey")]
#[allow(missing_docs, reason = "a plain record")]
pub struct NewKey {
    pub id: String,
    /// Its secret, which cannot be read again.
    pub secret: String,
}

/// Creates a key with a random secret. `creator` is the id of a user.
pub async fn create(tx: &Tx, creator: &str, domain: &str, settings: Settings) -> Result<NewKey> {
    let Settings { name, access, queues, networks } = settings.checked(tx, domain).await?;
    tx.exclusively(&format!("report keys {domain}")).await?;
    let others = list(tx, domain).await?;
    limits::count("keys", others.len() + 1, KEYS_MAX)?;
    check_name(&name, others.iter())?;
    let (id, secret) = (new_id(), format!("{PREFIX}{}", encryption::token()));
    let ending = secret[secret.len() - ENDING_CHARS..].to_owned();
    let row = values![
        id,
        domain,
        name,
        hash = encryption::hash(&secret),
        ending,
        access,
        queues = Json(queues),
        creator,
        networks = Json(networks.unwrap_or_default()),
        made_at = tx.now()
    ];
    Write::insert("report_key", row).run(tx).await?;
    Ok(NewKey { id, secret })
}

/// Changes a key's settings. Its secret stays.
pub async fn change(tx: &Tx, domain: &str, id: &str, settings: Settings) -> Result {
    let Settings { name, access, queues, networks } = settings.checked(tx, domain).await?;
    tx.exclusively(&format!("report keys {domain}")).await?;
    let all = list(tx, domain).await?;
    check_name(&name, all.iter().filter(|other| other.id != id))?;
    let former = all.into_iter().find(|key| key.id == id).ok_or(Error::Unknown("key"))?;
    let changed =
        values![name, access, queues = Json(queues), networks = networks.map_or(former.networks, Json)];
    let update = Write::update("report_key", values![id, domain], changed)
        .only_if("revoked_at IS NULL")
        .returning("id");
    let is_found = update.any(tx).await?;
    is_found.then_some(()).ok_or(Error::Unknown("key"))
}

/// Names must be unique, because the audit log identifies keys by name.
fn check_name<'a>(name: &str, mut others: impl Iterator<Item = &'a Key>) -> Result {
    if others.any(|other| other.name.to_lowercase() == name.to_lowercase()) {
        return Err(Error::conflict(wording!(
            "report_key_name",
            "another key has this name: choose another"
        )));
    }
    Ok(())
}

/// Revokes a key and deletes its jobs.
pub async fn revoke(tx: &Tx, domain: &str, id: &str) -> Result {
    let sql = "UPDATE report_key SET revoked_at = COALESCE(revoked_at, $3) WHERE id = $1 AND domain = $2 RETURNING id";
    if !tx.any(sql, args![id, domain, tx.now()]).await? {
        return Err(Error::Unknown("key"));
    }
    tx.run("DELETE FROM report_job WHERE report_key = $1", args![id]).await
}

/// The key with a secret, unless it is revoked.
pub async fn with_secret(db: &Db, secret: &str) -> Result<Option<Key>> {
    db.one(&select("hash = $1"), args![encryption::hash(secret)]).await
}

/// Records when a key was last used.
pub async fn note_use(store: &Store, key: &Key) -> Result {
    if key.used_at.is_some_and(|used_at| store.now() - used_at < USE_EVERY_MS) {
        return Ok(());
    }
    let tx = store.begin().await?;
    tx.run_uncached("UPDATE report_key SET used_at = $2 WHERE id = $1", args![key.id, tx.now()]).await?;
    tx.commit().await
}
