//! Opens a store, and starts its transactions and subscriptions.

mod list_gate;
mod recovery;

use crate::cache::Doubt;
use crate::db::AnyRow;
use crate::encryption::{self, Key};
use crate::keys::Keys;
use crate::master_key::{self, CHECK};
use crate::online_status::OnlineRegistry;
use crate::schema::{Schema, indexes};
use crate::signals::{DirectSignals, GAP, LEAVING, Signals, Subscription, Topic};
use crate::sql::history::{History, Watcher};
use crate::sql::last_commits;
use crate::sql::{Database, Dialect, FromRow, Purpose, Statement, Value, citus};
use crate::transaction::{Shared, batch};
use crate::{Bucket, Clock, Db, Error, Location, Replay, Result, Tx, Write, copy};
use recovery::Recovery;
use std::ops::Deref;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;

/// The size of the write that checks for free space after a failure. A full disk can still take small writes.
const ROOM_BYTES: usize = 256 << 10;

/// For this long, a commit shows that the store takes writes. Leases are renewed more often.
const COMMIT_COUNTS_FOR: Duration = Duration::from_secs(2);

/// An open store. Cheap to clone.
#[derive(Clone)]
pub struct Store {
    pub(crate) db: Db,
    shared: Arc<Shared>,
    recovery: Arc<Recovery>,
    location: Arc<Location>,
    may_lock: bool,
    /// Set if this handle and its clones have a limit on their locking transactions.
    locking_turns: Option<Arc<Semaphore>>,
    /// Chunks take turns, so that a shared commit carries one at most and messages do not wait for ten.
    pub(crate) chunk_turns: Arc<Semaphore>,
    pub(crate) schema: &'static Schema,
    /// The key of visitors' tickets. It outlasts a change of the master key.
    pub tickets: Arc<Key>,
}

/// What a store is opened on.
struct Connections<'a> {
    location: &'a Location,
    database: Arc<dyn Database>,
    /// The same database, for migrations.
    maintained: Arc<dyn Database>,
    recovery: Arc<Recovery>,
}

impl Store {
    /// Opens and migrates a store. A new store gets a new key file, unless there is one.
    pub async fn open(
        schema: &'static Schema,
        location: &Location,
        key_file: &Path,
        clock: Clock,
    ) -> Result<Self> {
        let recovery = Recovery::new(Signals::new(OnlineRegistry::new(clock.clone())), clock.clone());
        let database = location.connect_with(Purpose::Serve, Some(recovery.clone())).await?;
        let maintained = location.connect(Purpose::Maintain).await?;
        Self::open_on(schema, Connections { location, database, maintained, recovery }, key_file, clock).await
    }

    /// Opens a store on a driver of the caller's, as a simulation needs. Other instances' signals go to the function that
    /// is returned with it.
    pub async fn open_simulated(
        schema: &'static Schema,
        database: Arc<dyn Database>,
        key_file: &Path,
        clock: Clock,
    ) -> Result<(Self, impl Fn(&str) + Send + Sync + use<>)> {
        let signals = Signals::new(OnlineRegistry::new(clock.clone()));
        let location = &Location::File("a simulated store".into());
        let recovery = Recovery::new(signals.clone(), clock.clone());
        let connections = Connections { location, maintained: database.clone(), database, recovery };
        let store = Self::open_on(schema, connections, key_file, clock).await?;
        Ok((store, move |signal: &str| signals.receive(signal)))
    }

    async fn open_on(
        schema: &'static Schema,
        connections: Connections<'_>,
        key_file: &Path,
        clock: Clock,
    ) -> Result<Self> {
        let Connections { location, database, maintained, recovery } = connections;
        let [database, maintained] =
            [database, maintained].map(|database| citus::in_commit_order(database, schema.distributed));
        let has_migrated = schema.migrate_for_serving(maintained.as_ref()).await?;
        copy::refuse_if_moved(database.as_ref(), location).await?;
        let is_new = database.query("SELECT id FROM key_check", args![]).await?.is_empty();
        let db = Db::new(
            schema.cached,
            database.clone(),
            database.dialect(),
            Keys::load(key_file, is_new)?,
            clock,
        );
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
        db.cache.encrypt_signals_with(tickets.derive("signals"), schema.latest());
        db.cache.set_restored_at(History::read(database.as_ref()).await?.restored_at);
        recovery.signals().connect_cache(Arc::downgrade(&db.cache) as _);
        recovery.start(schema, db.dialect, Arc::downgrade(&db.cache));
        batch::start_counting();
        std::sync::LazyLock::force(&list_gate::REFUSALS);
        let share = |database| {
            Arc::new(Shared {
                signals: recovery.signals().clone(),
                fingerprints: tickets.derive("fingerprints"),
                batches: Default::default(),
                database,
                distributed: schema.distributed,
                committed_at: Default::default(),
            })
        };
        let (maintaining, for_backfills) = (db.through(maintained.clone()), share(maintained));
        for backfill in schema.backfills() {
            backfill.run(&maintaining, &for_backfills).await?;
        }
        // A migration sends no signals to the instances of the former release.
        if has_migrated {
            database.announce(vec![GAP.to_owned()]);
        }
        let (shared, chunk_turns) = (share(database), Arc::new(Semaphore::new(1)));
        let tickets = Arc::new(tickets);
        Ok(Self {
            db,
            shared,
            recovery,
            location: Arc::new(location.clone()),
            may_lock: true,
            locking_turns: None,
            chunk_turns,
            schema,
            tickets,
        })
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

    /// Builds the [indexes](crate::schema::Index) that are missing, while the store is in use. False if another instance
    /// is at it.
    pub async fn build_indexes(&self) -> Result<bool> {
        indexes::build_missing(self.schema.indexes, self.shared.database.as_ref(), &self.location).await
    }

    /// Tells the other instances that they have had all signals of this one, so that they need not read everything again
    /// when it falls silent. Call it after the last write, and with a time limit.
    pub async fn leave(&self) {
        if self.has_other_instances() {
            let mut passed_on = self.shared.signals.subscribe_direct(LEAVING.to_owned());
            self.shared.database.announce(vec![LEAVING.to_owned()]);
            passed_on.next().await;
        }
    }

    /// Whether other instances have the store open. A new instance assumes so.
    #[must_use]
    pub fn has_other_instances(&self) -> bool {
        self.shared.database.has_listeners()
    }

    /// Starts a locking transaction. It must wait for nothing but the database: with SQLite all writers wait for it.
    pub async fn begin(&self) -> Result<Tx> {
        if !self.may_lock {
            return Err(Error::NeedsLocks);
        }
        let turn = match self.locking_turns.clone() {
            Some(turns) => turns.acquire_owned().await.ok(),
            None => None,
        };
        let mut tx = Tx::new(self, &self.shared, Some(self.shared.database.begin().await?));
        tx.turn = turn;
        Ok(tx)
    }

    /// Starts a planned transaction. Usually called through [`transact!`](crate::transact).
    #[must_use]
    pub fn plan(&self) -> Tx {
        Tx::new(self, &self.shared, None)
    }

    /// A handle that starts locking transactions, or one that fails instead: for work that has another way to be done.
    #[must_use]
    pub fn may_lock(&self, may_lock: bool) -> Self {
        Self { may_lock, ..self.clone() }
    }

    /// A handle that runs at most so many locking transactions at once. It lets bulk work fill whole batches, and still
    /// leave connections for others.
    #[must_use]
    pub fn with_locking_limit(&self, limit: usize) -> Self {
        Self { locking_turns: Some(Arc::new(Semaphore::new(limit))), ..self.clone() }
    }

    /// Makes up for lost signals, and follows a restore. An instance that serves calls it every second. `verify_rows`
    /// is awaited when the cached rows are to be compared with the store's.
    pub async fn refresh_caches(&self, verify_rows: impl Future<Output = Result>) -> Result {
        let recovery = &self.recovery;
        let known = recovery.commits().known();
        if !recovery.accept(&known, self.read_generations().await?, &self.cache) {
            recovery.check(self.shared.database.begin().await?.as_ref()).await?;
        }
        if self.cache.start_verification() {
            verify_rows.await.inspect_err(|_| self.cache.verify_rows_soon())?;
        }
        Ok(())
    }

    /// Drops the cached settings that any commit so far has changed, without waiting for its signals.
    pub async fn refresh_settings(&self) -> Result {
        self.read_generations().await.map(drop)
    }

    /// Deletes the rows of `last_commit` whose writers have stopped.
    pub async fn expire_last_commits(&self) -> Result {
        let sql = format!(
            "DELETE FROM last_commit WHERE writer IN (SELECT writer FROM last_commit WHERE committed_at < $1 {})",
            self.dialect.locking("FOR UPDATE SKIP LOCKED")
        );
        self.write(&sql, args![self.now() - last_commits::KEPT_MS]).await
    }

    /// Drops or verifies all that this instance has in memory about the store.
    pub fn forget(&self, doubt: Doubt) {
        self.shared.signals.forget(doubt);
    }

    /// A number that changes whenever signals may have been lost.
    #[must_use]
    pub fn signal_gaps(&self) -> u64 {
        self.cache.gaps()
    }

    /// A number that changes whenever a cached setting may have.
    #[must_use]
    pub fn settings_changes(&self) -> u64 {
        self.cache.settings.changes()
    }

    /// How busy the batches are.
    #[must_use]
    pub fn write_load(&self) -> batch::WriteLoad {
        self.shared.batches.load()
    }

    /// A handle that reads rows from the cache. Use it where a signal follows each change, or a version is checked later.
    #[must_use]
    pub fn with_cached_rows(&self) -> Self {
        let mut store = self.clone();
        store.db.reads_cached_rows = true;
        store
    }

    /// Runs one statement in a transaction of its own.
    pub async fn write(&self, sql: &str, parameters: Vec<Value>) -> Result {
        let tx = self.begin().await?;
        tx.run(sql, parameters).await?;
        tx.commit().await
    }

    /// Runs an insert or update in a transaction of its own.
    pub async fn apply(&self, write: Write) -> Result {
        let tx = self.begin().await?;
        write.run(&tx).await?;
        tx.commit().await
    }

    /// As [`Self::apply_returning`]. True if it has changed a row.
    pub async fn apply_if(&self, write: Write) -> Result<bool> {
        Ok(self.apply_returning::<AnyRow>(write).await?.is_some())
    }

    /// Runs a write that has [`Write::returning`] by itself, in one round trip. Its table must not be a cached one.
    pub async fn apply_returning<T: FromRow>(&self, write: Write) -> Result<Option<T>> {
        let row = match self.dialect {
            Dialect::Sqlite => {
                let tx = self.begin().await?;
                let row = write.one(&tx).await?;
                tx.commit().await.map(|()| row)?
            }
            Dialect::Postgres => {
                let Statement { sql, parameters } = write.into_statement()?;
                self.one(&sql, parameters).await?
            }
        };
        if row.is_some() {
            self.shared.note_commit();
        }
        Ok(row)
    }

    /// As [`Self::apply_if`], but on PostgreSQL it does not queue behind the instance's other work.
    pub(crate) async fn apply_urgently_if(&self, write: Write) -> Result<bool> {
        if self.dialect == Dialect::Sqlite {
            return self.apply_if(write).await;
        }
        let Statement { sql, parameters } = write.into_statement()?;
        let written = self.shared.database.query_urgently(&sql, parameters).await;
        let has_written = !written.inspect_err(|_| self.note_failure())?.is_empty();
        if has_written {
            self.shared.note_commit();
        }
        Ok(has_written)
    }

    /// Unless a write has just succeeded, commits one that leaves nothing behind. Its row is its own, so no other
    /// instance can hold it up.
    pub async fn check_writable(&self) -> Result {
        // A commit on the coordinator says nothing of the workers.
        citus::check_workers(self.shared.database.as_ref()).await?;
        let has_failed = self.take_failure();
        if !has_failed && self.shared.has_committed_within(COMMIT_COUNTS_FOR) {
            return Ok(());
        }
        let filler = if has_failed { incompressible() } else { String::new() };
        let name = format!("probe {}", crate::new_id());
        let tx = self.begin().await?;
        let row = values![name, made_at = self.now(), detail = filler];
        Write::insert("mark", row).run(&tx).await?;
        tx.run("DELETE FROM mark WHERE name = $1", args![name]).await?;
        tx.commit().await
    }

    /// The size of the database, without its log.
    pub async fn size_bytes(&self) -> Result<i64> {
        let sql = match self.dialect {
            Dialect::Sqlite => "SELECT page_count * page_size FROM pragma_page_count(), pragma_page_size()",
            Dialect::Postgres => "SELECT pg_database_size(current_database())",
        };
        let own: i64 = self.one(sql, args![]).await?.unwrap_or(0);
        Ok(own + citus::size_on_workers(self.shared.database.as_ref()).await?)
    }

    /// As [`Tx::fingerprint`].
    #[must_use]
    pub fn fingerprint(&self, text: &str) -> String {
        self.shared.fingerprints.fingerprint(text)
    }

    /// The parties that have a socket at any instance.
    #[must_use]
    pub fn online_status(&self) -> &OnlineRegistry {
        &self.shared.signals.online_status
    }

    /// Wakes a topic's subscribers, at all instances, without a write.
    pub fn signal(&self, topic: impl Topic) {
        let topic = topic.name();
        self.shared.signals.wake(&topic);
        self.shared.database.announce(vec![topic]);
    }

    /// Wakes a topic's subscribers at this instance.
    pub fn signal_locally(&self, topic: impl Topic) {
        self.shared.signals.wake(&topic.name());
    }

    /// Subscribes to a topic whose signals are themselves the news, so that none comes after a gap or unprompted.
    #[must_use]
    pub fn subscribe_direct(&self, topic: impl Topic) -> DirectSignals {
        self.shared.signals.subscribe_direct(topic.name())
    }

    /// Subscribes to a topic.
    #[must_use]
    pub fn subscribe(&self, topic: impl Topic) -> Subscription {
        self.shared.signals.subscribe(topic.name())
    }

    /// Subscribes to several topics as if they were one.
    #[must_use]
    pub fn subscribe_to_any<T: Topic>(&self, topics: impl IntoIterator<Item = T>) -> Subscription {
        self.shared.signals.subscribe_to_group(topics.into_iter().map(Topic::name).collect())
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
