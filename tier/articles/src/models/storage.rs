//! Stores the settings and the servers' keys. They share a row, so a key is never read with another address.

use super::checks::checked;
use super::{ModelServer, ServerKind, Settings, embedding_progress, embeddings};
use messages::base::server_key;
use messages::base::signals::Topic;
use messages::sql::Json;
use messages::{Db, Error, Result, Tx, Write, master_key, new_id};
use std::collections::BTreeMap;

type Keys = BTreeMap<ServerKind, String>;

record! {
    /// A workspace's row, or the defaults if it has none.
    pub struct Stored {
        pub domain: String,
        pub revision: String,
        pub settings: Json<Settings>,
        #[serde(skip)]
        server_keys: Vec<u8>,
        pub embeddings_revision: i64,
    }
}

impl Stored {
    /// The key of a server, which is empty if it has none.
    pub fn key(&self, db: &Db, kind: ServerKind) -> Result<String> {
        server_key::read(db, &self.domain, &self.server_keys, kind.word())
    }

    /// The key for a server in a form: the one that was typed, or else the stored one if the address is the same.
    pub fn key_for(
        &self,
        db: &Db,
        kind: ServerKind,
        server: &ModelServer,
        typed: Option<&str>,
    ) -> Result<String> {
        let has_same_address =
            self.settings.server(kind).is_some_and(|stored| stored.address == server.address);
        server_key::choose(typed, has_same_address, || self.key(db, kind))
    }
}

/// New settings.
pub struct Change {
    /// The revision that was edited. It is empty before the first save.
    pub revision: String,
    /// All the settings.
    pub settings: Settings,
    /// The keys that change. An empty one removes the stored key.
    pub keys: BTreeMap<ServerKind, String>,
}

/// A workspace's row, from the cache.
pub async fn stored(db: &Db, domain: &str) -> Result<Stored> {
    let sql = format!("SELECT {} FROM model_setting m WHERE domain = $1", Stored::columns("m"));
    Ok(db.cached().even_if_empty().one(&sql, args![domain]).await?.unwrap_or_default())
}

/// A workspace's settings, from the cache.
pub async fn settings(db: &Db, domain: &str) -> Result<Settings> {
    Ok(stored(db, domain).await?.settings.0)
}

/// Replaces the settings. Another model of embeddings discards those of the previous one.
pub async fn save(tx: &mut Tx, domain: &str, change: Change) -> Result {
    let settings = checked(change.settings)?;
    tx.exclusively(&format!("models of {domain}")).await?;
    let previous = stored(tx, domain).await?;
    if previous.revision != change.revision {
        return Err(Error::conflict(wording!(
            "model_settings_changed",
            "someone else has changed these settings: reload the page, and make your change again"
        )));
    }
    let mut keys = Keys::new();
    for kind in [ServerKind::LanguageModel, ServerKind::Embeddings] {
        if let Some(server) = settings.server(kind) {
            let typed = change.keys.get(&kind).map(String::as_str);
            keys.insert(kind, previous.key_for(tx, kind, server, typed)?);
        }
    }
    if settings.embedding_model() != previous.settings.embedding_model() {
        embedding_progress::remove(tx, domain).await?;
        embeddings::remove_all(tx, domain).await?;
    }
    if settings.embeddings.is_some() {
        embedding_progress::restart(tx, domain).await?;
    }
    let server_keys = master_key::current(tx).await?.encrypt_json(domain, &keys);
    let row = values![
        domain,
        revision = new_id(),
        settings = Json(&settings),
        server_keys,
        has_language_model = settings.language_model.is_some(),
        has_embeddings = settings.embeddings.is_some()
    ];
    let changed = ["revision", "settings", "server_keys", "has_language_model", "has_embeddings"];
    tx.wake(Topic::Directory(domain));
    Write::insert("model_setting", row).on_conflict_update("domain", &changed).run(tx).await
}
