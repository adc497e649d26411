//! Opens a store, and starts its transactions and subscriptions.

use crate::encryption::{self, Key};
use crate::keys::Keys;
use crate::master_key::{self, CHECK};
use crate::online_status::OnlineRegistry;
use crate::schema::Schema;
use crate::signals::{DirectSignals, Signals, Subscription, Topic};
use crate::sql::{Database, Dialect, Purpose, Value};
use crate::{Bucket, Clock, Db, Error, Location, Replay, Result, Tx, Write, copy};
use std::ops::Deref;
use std::path::Path;
use std::sync::Arc;
use tokio::sync::Semaphore;

/// The size of the write that checks for free space after a failure. A full disk can still take small writes.
const ROOM_BYTES: usize = 256 << 10;

/// An open store. Cheap to clone.
#[derive(Clone)]
pub struct Store {
    pub(crate) db: Db,
    database: Arc<dyn Database>,
    signals: Signals,
    /// Chunks take turns, so that a shared commit carries one at most and messages do not wait for ten.
    pub(crate) chunk_turns: Arc<Semaphore>,
    pub(crate) schema: &'static Schema,
    /// The key of visitors' tickets. It outlasts a change of the master key.
    pub tickets: Arc<Key>,
    fingerprints: Arc<Key>,
}

impl Store {
    /// Opens and migrates a store. A new store gets a new key file, unless there is one.
    pub async fn open(
        schema: &'static Schema,
        location: &Location,
        key_file: &Path,
        clock: Clock,
    ) -> Result<Self> {
        let signals = Signals::new(OnlineRegistry::new(clock.clone()));
        let database = location.connect_with(Purpose::Serve, signals.clone()).await?;
        let maintained = location.connect(Purpose::Maintain).await?;
        schema.migrate_for_serving(maintained.as_ref()).await?;
        copy::refuse_if_moved(database.as_ref(), location).await?;
        let is_new = database.query("SELECT id FROM key_check", args![]).await?.is_empty();
        let db = Db::new(database.clone(), database.dialect(), Keys::load(key_file, is_new)?, clock);
        if is_new {
            let tx = database.begin().await?;
            let row = values![id = 1, sealed = db.keys.newest().wrap_new(CHECK)];
            Write::insert("key_check", row).on_conflict_ignore().run_on(tx.as_ref()).await?;
            tx.commit().await?;
        }
        let Some(tickets) = master_key::checked_key(&db).await? else {
            let file = key_file.display();
            return Err(Error::Unusable(format!(
                "{location} is encrypted with another key than {file}: give its own key file"
            )));
        };
        let fingerprints = Arc::new(tickets.derive("fingerprints"));
        for backfill in schema.backfills() {
            backfill.run(&db.through(maintained.clone()), &maintained, &fingerprints).await?;
        }
        let chunk_turns = Arc::new(Semaphore::new(1));
        Ok(Self { db, database, signals, chunk_turns, schema, tickets: Arc::new(tickets), fingerprints })
    }

    /// Sets the bucket for new files.
    #[must_use]
    pub fn with_bucket(mut self, mut bucket: Option<Bucket>) -> Self {
        if let Some(bucket) = &mut bucket {
            bucket.clock = self.clock().clone();
        }
        self.db.bucket = bucket.map(Arc::new);
        self
    }

    /// Starts a transaction. It must wait for nothing but the database: with SQLite all writers wait for it.
    pub async fn begin(&self) -> Result<Tx> {
        Tx::begin(&self.db, Arc::clone(&self.database), self.signals.clone(), Arc::clone(&self.fingerprints))
            .await
    }

    /// Runs one statement in a transaction of its own.
    pub async fn write(&self, sql: &str, parameters: Vec<Value>) -> Result {
        let tx = self.begin().await?;
        tx.run(sql, parameters).await?;
        tx.commit().await
    }

    /// Runs an insert or update in a transaction of its own.
    pub async fn apply(&self, write: Write) -> Result {
        let statement = write.into_statement()?;
        self.write(&statement.sql, statement.parameters).await
    }

    /// Commits a write that leaves nothing behind. Its row is its own, so no other instance can hold it up.
    /// It also compares the [`Clock`] with PostgreSQL's.
    pub async fn check_writable(&self) -> Result {
        let filler = if self.take_failure() { incompressible() } else { String::new() };
        let name = format!("probe {}", crate::new_id());
        let tx = self.begin().await?;
        let row = values![name, made_at = self.now(), detail = filler];
        Write::insert("mark", row).run(&tx).await?;
        tx.run("DELETE FROM mark WHERE name = $1", args![name]).await?;
        tx.commit().await?;
        if self.dialect == Dialect::Postgres {
            let sql = "SELECT (EXTRACT(EPOCH FROM clock_timestamp()) * 1000)::bigint";
            self.clock.compare(self.one(sql, args![]).await?.unwrap_or_default());
        }
        Ok(())
    }

    /// The size of the database, without its log.
    pub async fn size_bytes(&self) -> Result<i64> {
        let sql = match self.dialect {
            Dialect::Sqlite => "SELECT page_count * page_size FROM pragma_page_count(), pragma_page_size()",
            Dialect::Postgres => "SELECT pg_database_size(current_database())",
        };
        Ok(self.one(sql, args![]).await?.unwrap_or(0))
    }

    /// As [`Tx::fingerprint`].
    #[must_use]
    pub fn fingerprint(&self, text: &str) -> String {
        self.fingerprints.fingerprint(text)
    }

    /// The parties that have a socket at any instance.
    #[must_use]
    pub fn online_status(&self) -> &OnlineRegistry {
        &self.signals.online_status
    }

    /// Wakes a topic's subscribers, at all instances, without a write.
    pub fn signal(&self, topic: impl Topic) {
        let topic = topic.name();
        self.signals.wake(&topic);
        self.database.announce(vec![topic]);
    }

    /// Subscribes to a topic whose signals are themselves the news, so that none comes after a gap or unprompted.
    #[must_use]
    pub fn subscribe_direct(&self, topic: impl Topic) -> DirectSignals {
        self.signals.subscribe_direct(topic.name())
    }

    /// Subscribes to a topic.
    #[must_use]
    pub fn subscribe(&self, topic: impl Topic) -> Subscription {
        self.signals.subscribe(topic.name())
    }

    /// Sets the time of the last restore.
    #[must_use]
    pub fn with_restore(mut self, restored_at: Option<i64>) -> Self {
        self.db.restored_at = restored_at;
        self
    }

    /// A handle whose transactions all belong to this replay, if one is given.
    #[must_use]
    pub fn replaying(&self, replay: Option<Replay>) -> Self {
        let mut store = self.clone();
        store.db.replay = replay.or(self.replay);
        store
    }
}

fn incompressible() -> String {
    let mut text = String::new();
    while text.len() < ROOM_BYTES {
        text.push_str(&encryption::token());
    }
    text
}

impl Deref for Store {
    type Target = Db;
    fn deref(&self) -> &Db {
        &self.db
    }
}
