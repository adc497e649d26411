//! Transactions, with the writes and signals that wait for their commit.
//!
//! The same code runs in two kinds of transaction:
//!
//! - A *locking* one has a connection, and runs each statement on it.
//! - A *planned* one has none. It reads from the caches, collects its writes, and records what it has assumed, such as
//!   a thread's version. A [batch] verifies the assumptions and commits many such transactions together.
//!
//! [`transact!`](crate::transact) tries the planned kind first. It repeats the work with locks if that fails in any way,
//! so a cache that is out of date costs only time. A plan that has lost to another instance's change is first made once
//! more.

mod assumptions;
pub(crate) mod batch;
mod deferred;
mod verification;
mod writes;

pub use batch::Patience;
pub use deferred::Deferred;

use crate::cache::{Doubt, Publication};
use crate::db::work::Work;
use crate::encryption::Key;
use crate::signals::{Audience, GAP, Signals, Subscription, Topic};
use crate::sql::citus::DistributedTable;
use crate::sql::{Database, Dialect, FromRow, Statement, Transaction, Value};
use crate::{Db, Error, Replay, Result, Write};
use assumptions::Assumption;
use batch::Failure;
use futures::FutureExt;
use futures::future::BoxFuture;
use std::collections::BTreeSet;
use std::ops::Deref;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::Instant;

/// Evaluates an expression in a transaction, and commits: `transact!(store, |tx| answer(tx, draft.clone()).await).await`.
///
/// The expression may run three times, twice planned and then with locks. So it must have no effect outside the
/// transaction. With `before_locking: future`, the last attempt awaits that first, and keeps its value until the commit.
#[macro_export]
macro_rules! transact {
    ($store:expr, |$tx:ident| $work:expr) => {
        $crate::transact!($store, before_locking: std::future::ready($crate::Result::Ok(())), |$tx| $work)
    };
    ($store:expr, before_locking: $before:expr, |$tx:ident| $work:expr) => {
        async {
            let mut attempt = $store.plan();
            let (mut _kept, mut may_plan_again) = (None, true);
            loop {
                let $tx = &mut attempt;
                let outcome = async { $work }.await;
                match attempt.conclude(outcome, ::std::mem::take(&mut may_plan_again)).await {
                    $crate::Attempt::Final(outcome) => break outcome,
                    $crate::Attempt::PlanAgain => {
                        attempt = $store.plan();
                        continue;
                    }
                    $crate::Attempt::Lock => {}
                }
                _kept = match $before.await {
                    Ok(kept) => Some(kept),
                    Err(error) => break Err(error.into()),
                };
                attempt = match $store.begin().await {
                    Ok(locking) => locking,
                    Err(error) => break Err(error.into()),
                };
            }
        }
    };
}

/// How an attempt of [`transact!`](crate::transact) has ended.
pub enum Attempt<T> {
    /// It is committed, or has failed for good.
    Final(T),
    /// It started from rows that had changed, and the cache now has the present ones.
    PlanAgain,
    /// It must be repeated with locks.
    Lock,
}

/// Replaces the cached rows that have made a plan lose. It returns false if there were none.
pub type Refresh = Box<dyn FnOnce(Db) -> BoxFuture<'static, Result<bool>> + Send + Sync>;

type LastWriteFunction = Box<dyn for<'a> FnOnce(&'a mut Tx) -> BoxFuture<'a, Result> + Send + Sync>;

/// A write that waits for the commit.
struct LastWrite {
    row: String,
    write: LastWriteFunction,
    replay: Option<Replay>,
}

/// What the transactions of an open store share.
pub(crate) struct Shared {
    pub(crate) signals: Signals,
    pub(crate) fingerprints: Key,
    pub(crate) batches: batch::Queue,
    pub(crate) database: Arc<dyn Database>,
    pub(crate) distributed: &'static [DistributedTable],
    /// When a write of this instance was last known to be durable.
    pub(crate) committed_at: Mutex<Option<Instant>>,
}

impl Shared {
    fn committed_at(&self) -> MutexGuard<'_, Option<Instant>> {
        self.committed_at.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn note_commit(&self) {
        *self.committed_at() = Some(Instant::now());
    }

    pub(crate) fn has_committed_within(&self, time: Duration) -> bool {
        self.committed_at().is_some_and(|at| at.elapsed() < time)
    }
}

/// A commit that has been sent. If this is dropped without its outcome, any cache may be out of date.
struct CommitUnderWay<'a>(Option<&'a Shared>);

impl CommitUnderWay<'_> {
    fn note_outcome(mut self) {
        self.0 = None;
    }
}

impl Drop for CommitUnderWay<'_> {
    fn drop(&mut self) {
        if let Some(shared) = self.0 {
            shared.signals.forget(Doubt::UnknownCommit);
            shared.database.announce(vec![GAP.to_owned()]);
        }
    }
}

/// What a transaction has collected for its commit, besides its writes.
#[derive(Default)]
struct Collected {
    /// Only a planned transaction has any.
    assumptions: Vec<Assumption>,
    deferred: deferred::Lists,
    topics: BTreeSet<(Audience, String)>,
    effects: Vec<Box<dyn FnOnce() + Send + Sync>>,
    publications: Vec<Publication>,
    last_step: Option<LastStep>,
    refresh: Option<Refresh>,
}

type LastStep = for<'a> fn(&'a Tx) -> BoxFuture<'a, Result>;

/// A transaction. It rolls back when it is dropped.
pub struct Tx {
    pub(crate) db: Db,
    last_writes: Vec<LastWrite>,
    collected: Mutex<Collected>,
    /// Whether the rows that it deletes must leave the database's files too.
    pub purges: bool,
    /// How long its commit may wait for another one to share.
    pub patience: Patience,
    /// Its place within [`crate::Store::with_locking_limit`].
    pub(crate) turn: Option<OwnedSemaphorePermit>,
    /// Dropped last: closing a database waits for its transactions.
    shared: Arc<Shared>,
}

impl Tx {
    /// A locking transaction, or without a connection a planned one.
    pub(crate) fn new(db: &Db, shared: &Arc<Shared>, transaction: Option<Arc<dyn Transaction>>) -> Self {
        let mut db = match &transaction {
            Some(transaction) => db.through(transaction.clone()),
            None => db.clone(),
        };
        db.reads_cached_rows = transaction.is_none();
        db.work = Some(Arc::new(Work::new(transaction, Arc::clone(&db.cache))));
        let (collected, shared) = (Mutex::default(), Arc::clone(shared));
        let patience = Patience::None;
        Self { db, last_writes: Vec::new(), collected, purges: false, patience, turn: None, shared }
    }

    fn collected(&self) -> MutexGuard<'_, Collected> {
        self.collected.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn work(&self) -> &Work {
        self.db.work.as_deref().expect("a transaction has its state from the start")
    }

    fn connection(&self) -> &dyn Transaction {
        self.work().transaction.as_deref().expect("only a planned transaction has no connection")
    }

    /// Starts a locking transaction beside a planned one, which holds no connection and so may wait for it.
    pub async fn begin_beside(&self) -> Result<Self> {
        assert!(self.is_planned(), "on SQLite, a locking transaction would wait for itself");
        Ok(Self::new(&self.db, &self.shared, Some(self.shared.database.begin().await?)))
    }

    /// How long it should wait for another transaction before it hurries that. On a busy instance, a batch comes soon.
    #[must_use]
    pub fn patience_with_others(&self) -> std::time::Duration {
        let can_wait = self.patience == Patience::Long && self.shared.batches.is_busy();
        if can_wait { Patience::Long } else { Patience::None }.duration(false)
    }

    /// Commits the [patient](Patience) transactions now, because this one waits for them.
    pub fn hurry_others(&self) {
        self.shared.batches.hurry();
    }

    /// Sets a function that runs after the working set's last writes, to pass its rows on to the caches.
    pub fn before_commit(&self, last_step: LastStep) {
        self.collected().last_step = Some(last_step);
    }

    /// Sets a function that runs if a batch finds one of this plan's assumptions wrong.
    pub fn after_conflict(&self, refresh: Refresh) {
        self.collected().refresh = Some(refresh);
    }

    /// Fails in a planned transaction, which is then repeated with locks.
    pub fn require_locks(&self, cause: &str) -> Result {
        if self.is_planned() { Err(self.work().needs_locks(cause)) } else { Ok(()) }
    }

    /// Runs a statement, which needs locks. On PostgreSQL it leaves with the next query or the commit, which then
    /// returns its failure.
    pub async fn run(&self, sql: &str, parameters: Vec<Value>) -> Result {
        self.send(sql, parameters, true).await
    }

    /// As [`Self::run`], for a statement that changes only what no cache holds.
    pub async fn run_uncached(&self, sql: &str, parameters: Vec<Value>) -> Result {
        self.send(sql, parameters, false).await
    }

    /// The rows that a statement returns which changes only what no cache holds.
    pub async fn all_uncached<T: FromRow>(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<T>> {
        self.prepare_for(sql, false).await?;
        let rows = self.query_directly(sql, parameters).await?;
        rows.into_iter().map(|row| T::from_row(&mut row.into_iter())).collect()
    }

    async fn send(&self, sql: &str, parameters: Vec<Value>, affects_cache: bool) -> Result {
        let Some(transaction) = &self.work().transaction else { return Err(self.work().needs_locks(sql)) };
        self.prepare_for(sql, affects_cache).await?;
        transaction.write(sql, parameters).await.inspect_err(|_| self.note_failure())
    }

    pub(crate) async fn apply(&self, write: Write) -> Result {
        let Some(transaction) = &self.work().transaction else { return self.work().plan(write) };
        // As in a batch, such a write goes ahead of the working set's changes.
        let is_independent = !write.affects_cache && write.can_be_merged() && write.other_tables().is_empty();
        let affects_cache = write.affects_cache;
        let Statement { sql, parameters } = write.into_statement()?;
        if is_independent {
            return transaction.write(&sql, parameters).await.inspect_err(|_| self.note_failure());
        }
        self.send(&sql, parameters, affects_cache).await
    }

    /// Runs several writes, in as few statements as their order allows.
    pub async fn apply_all(&self, writes: Vec<Write>) -> Result {
        if self.is_planned() || self.dialect == Dialect::Sqlite {
            for write in writes {
                self.apply(write).await?;
            }
            return Ok(());
        }
        let affects_cache = writes.iter().any(|write| write.affects_cache);
        for Statement { sql, parameters } in crate::write::merge(vec![writes])? {
            self.send(&sql, parameters, affects_cache).await?;
        }
        Ok(())
    }

    /// Puts the changes of cached rows so far before the writes that follow.
    pub async fn save_working_set(&self) -> Result {
        self.work().save_working_set().await
    }

    /// The hash under which an address or an outside id is stored. It outlasts a change of the master key.
    #[must_use]
    pub fn fingerprint(&self, text: &str) -> String {
        self.shared.fingerprints.fingerprint(text)
    }

    /// A key for short-lived values that belong to no contact. It outlasts a change of the master key.
    #[must_use]
    pub fn key_for(&self, purpose: &str) -> Key {
        // Fingerprints are stored, so a key must not equal one.
        self.shared.fingerprints.derive("\0keys").derive(purpose)
    }

    /// Takes a lock by name until the transaction ends, for cases where no row exists to lock.
    pub async fn exclusively(&self, name: &str) -> Result {
        self.require_locks("an exclusive lock")?;
        match self.dialect {
            Dialect::Sqlite => Ok(()),
            Dialect::Postgres => {
                self.any("SELECT pg_advisory_xact_lock(hashtextextended($1, 0))", args![name]).await.map(drop)
            }
        }
    }

    /// Wakes a topic's subscribers, at all instances, after the commit.
    pub fn wake(&self, topic: impl Topic) {
        self.collected().topics.insert((topic.audience(), topic.name()));
    }

    /// Subscribes to a topic.
    #[must_use]
    pub fn subscribe(&self, topic: impl Topic) -> Subscription {
        self.shared.signals.subscribe(topic.name())
    }

    /// Makes all instances drop the settings that they have cached under this name, within two seconds even without
    /// signals. A statement that writes a table of settings does this by itself.
    pub fn invalidate(&self, name: &'static str) {
        self.work().pending().generations.insert(name);
    }

    /// Passes changed rows to the caches of the other instances, after the commit and before its signals.
    pub fn publish(&self, publication: Publication) {
        self.collected().publications.push(publication);
    }

    /// Defers the write of a row that many transactions share. Such writes come right before the commit, in the order
    /// of the rows' names, so their locks are short and cannot deadlock. A write cannot defer another.
    pub fn write_last(
        &mut self,
        row: String,
        write: impl for<'a> FnOnce(&'a mut Self) -> BoxFuture<'a, Result> + Send + Sync + 'static,
    ) {
        self.last_writes.push(LastWrite { row, write: Box::new(write), replay: self.db.replay });
    }

    /// Collects a change that is written after those of [`Self::write_last`], with all others of its kind.
    pub fn defer(&self, change: impl Deferred) {
        self.collected().deferred.push(change);
    }

    /// Runs a function if the commit succeeds.
    pub fn after_commit(&self, effect: impl FnOnce() + Send + Sync + 'static) {
        self.collected().effects.push(Box::new(effect));
    }

    /// Runs a function if the database fails a later statement or the commit of a locking transaction. A planned one is
    /// repeated with locks, which then shows the failure.
    pub fn after_failure(&self, effect: impl FnOnce() + Send + Sync + 'static) {
        if !self.is_planned() {
            self.work().pending().failure_effects.push(Box::new(effect));
        }
    }

    /// Makes the changes durable.
    pub async fn commit(self) -> Result {
        self.try_commit().boxed().await.map_err(Failure::into_error)
    }

    /// Ends one attempt of [`transact!`](crate::transact).
    pub async fn conclude<T, E: From<Error>>(
        self,
        outcome: std::result::Result<T, E>,
        may_plan_again: bool,
    ) -> Attempt<std::result::Result<T, E>> {
        match outcome {
            Ok(value) => match self.commit_attempt(may_plan_again).boxed().await {
                Attempt::Final(committed) => Attempt::Final(committed.map(|()| value).map_err(E::from)),
                Attempt::PlanAgain => Attempt::PlanAgain,
                Attempt::Lock => Attempt::Lock,
            },
            // Even a refusal may be due to a cache that is out of date.
            Err(_) if self.is_planned() => {
                batch::count_repetition();
                Attempt::Lock
            }
            Err(error) => Attempt::Final(Err(error)),
        }
    }

    async fn commit_attempt(mut self, may_plan_again: bool) -> Attempt<Result> {
        let (is_planned, db) = (self.is_planned(), self.committed());
        let prepared = self.prepare_commit().await.map_err(Failure::RolledBack);
        let refresh = self.collected().refresh.take().filter(|_| may_plan_again);
        match async {
            prepared?;
            self.commit_prepared().await
        }
        .await
        {
            Err(Failure::Conflict) => {
                if let Some(refresh) = refresh
                    && refresh(db).await == Ok(true)
                {
                    return Attempt::PlanAgain;
                }
            }
            Err(Failure::RolledBack(_)) if is_planned => {}
            outcome => return Attempt::Final(outcome.map_err(Failure::into_error)),
        }
        batch::count_repetition();
        Attempt::Lock
    }

    async fn try_commit(mut self) -> std::result::Result<(), Failure> {
        self.prepare_commit().await.map_err(Failure::RolledBack)?;
        self.commit_prepared().await
    }

    async fn commit_prepared(mut self) -> std::result::Result<(), Failure> {
        if self.is_planned() {
            return batch::commit(self).await;
        }
        self.write_shared_rows().await.map_err(Failure::RolledBack)?;
        match self.dialect {
            Dialect::Sqlite => self.finish().await,
            // The commit leaves with writes that may wait for a lock. Its signals must follow even if the caller has gone.
            Dialect::Postgres => {
                tokio::spawn(self.finish()).await.map_err(|error| Failure::Final(Error::database(error)))?
            }
        }
    }

    async fn prepare_commit(&mut self) -> Result {
        let mut last_writes = std::mem::take(&mut self.last_writes);
        if !last_writes.is_empty() && !self.is_planned() {
            self.save_working_set().await?;
        }
        last_writes.sort_by(|one, other| one.row.cmp(&other.row));
        for LastWrite { write, replay, .. } in last_writes {
            self.set_replay(replay);
            write(self).await?;
        }
        assert!(self.last_writes.is_empty(), "a last write has put off another");
        self.save_working_set().await?;
        let last_step = self.collected().last_step;
        if let Some(last_step) = last_step {
            last_step(self).await?;
        }
        let pending = self.work().pending();
        let needs_locks = pending.needs_locks || !pending.generations.is_empty() || self.purges;
        drop(pending);
        if needs_locks { self.require_locks("an earlier step") } else { Ok(()) }
    }

    async fn write_shared_rows(&mut self) -> Result {
        self.set_replay(None);
        loop {
            let Some(list) = self.collected().deferred.take_next() else { break };
            list.write(self).await?;
        }
        let generations = self.work().pending().generations.clone();
        for name in generations {
            let upsert =
                Write::insert("generation", values![name, number = 1]).on_conflict_update("name", &[]);
            upsert.set("number = generation.number + 1").run(self).await?;
        }
        Ok(())
    }

    /// Commits a locking transaction, and runs what has waited for that.
    async fn finish(self) -> std::result::Result<(), Failure> {
        let transaction = self.connection();
        let commit = if self.purges { transaction.commit_and_purge() } else { transaction.commit() };
        let under_way = CommitUnderWay(Some(&self.shared));
        match commit.await.inspect_err(|_| self.note_failure()) {
            Ok(()) => under_way.note_outcome(),
            Err(error) if transaction.was_refused() => {
                under_way.note_outcome();
                return Err(Failure::RolledBack(error));
            }
            Err(error) => return Err(Failure::Final(error)),
        }
        let generations = std::mem::take(&mut self.work().pending().generations);
        let Collected { topics, effects, publications, .. } = std::mem::take(&mut *self.collected());
        generations.iter().for_each(|name| self.cache.invalidate(name));
        effects.into_iter().for_each(|effect| effect());
        let own_topics = topics.iter().filter(|(audience, _)| *audience != Audience::CachesElsewhere);
        own_topics.for_each(|(_, topic)| self.shared.signals.wake(topic));
        if self.shared.database.has_listeners() {
            let mut signals = self.cache.signals(generations, publications);
            signals.extend(topics.into_iter().map(|(_, topic)| topic));
            self.shared.database.announce(signals);
        }
        Ok(())
    }

    /// Sets the replay that the following writes belong to.
    pub fn set_replay(&mut self, replay: Option<Replay>) {
        self.db.replay = replay;
    }

    /// Gives the time of the cause of the following writes. They are a replay if it was before the last restore.
    pub fn set_cause_time(&mut self, at: i64) {
        self.set_replay(self.replay_of(at));
    }
}

impl Deref for Tx {
    type Target = Db;
    fn deref(&self) -> &Db {
        &self.db
    }
}
