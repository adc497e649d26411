//! Reading from a store.

mod cached_reads;
mod replay;
pub(crate) mod work;

pub(crate) use cached_reads::AnyRow;
pub use cached_reads::CachedReads;
pub use replay::Replay;

use crate::cache::{Cache, Cached, Memory, RowCache, WorkingSet};
use crate::keys::Keys;
use crate::sql::{Connection, Dialect, FromRow, Statement, Value};
use crate::{Bucket, Clock, Error, Result};
use std::any::Any;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use work::Work;

/// Reads: of a store, or within a transaction.
#[derive(Clone)]
#[allow(missing_docs)]
pub struct Db {
    connection: Arc<dyn Connection>,
    pub dialect: Dialect,
    /// The master keys.
    pub keys: Keys,
    pub(crate) clock: Clock,
    pub(crate) bucket: Option<Arc<Bucket>>,
    has_failed: Arc<AtomicBool>,
    pub(crate) replay: Option<Replay>,
    pub(crate) cache: Arc<Cache>,
    /// Set within a transaction.
    pub(crate) work: Option<Arc<Work>>,
    pub(crate) reads_cached_rows: bool,
}

impl Db {
    /// Reads through a connection.
    #[must_use]
    pub fn new(
        cached: Cached,
        connection: Arc<dyn Connection>,
        dialect: Dialect,
        keys: Keys,
        clock: Clock,
    ) -> Self {
        Self {
            connection,
            dialect,
            keys,
            clock,
            bucket: None,
            has_failed: Arc::default(),
            replay: None,
            cache: Arc::new(Cache::new(cached)),
            work: None,
            reads_cached_rows: false,
        }
    }

    /// A copy that reads through another connection.
    pub(crate) fn through(&self, connection: Arc<dyn Connection>) -> Self {
        Self { connection, ..self.clone() }
    }

    /// A copy whose statements need not see the changes of its transaction. It reads no cached rows.
    #[must_use]
    pub fn committed(&self) -> Self {
        Self { work: None, reads_cached_rows: false, ..self.clone() }
    }

    /// Whether these are the reads of a planned transaction.
    #[must_use]
    pub fn is_planned(&self) -> bool {
        self.work.as_ref().is_some_and(|work| work.is_planned())
    }

    /// Whether these are the reads of a locking transaction.
    #[must_use]
    pub fn holds_locks(&self) -> bool {
        self.work.as_ref().is_some_and(|work| !work.is_planned())
    }

    /// Whether rows may come from the cache, which can be a moment behind the commits of other instances.
    #[must_use]
    pub fn reads_cached_rows(&self) -> bool {
        self.reads_cached_rows
    }

    /// The cache that the schema has made.
    #[must_use]
    pub fn row_cache<C: RowCache>(&self) -> Arc<C> {
        let cache: Arc<dyn Any + Send + Sync> = self.cache.rows.clone();
        cache.downcast().expect("a schema has one kind of cache")
    }

    /// Calls a function with the transaction's working set. `None` outside a transaction.
    pub fn with_working_set<W: WorkingSet, T>(&self, access: impl FnOnce(&mut W) -> T) -> Option<T> {
        let mut working_set = self.work.as_ref()?.working_set();
        let working_set: &mut dyn Any = &mut **working_set;
        working_set.downcast_mut().map(access)
    }

    /// Calls a function with the transaction's one value of a type. `None` outside a transaction.
    pub fn with_notes<N: Any + Default + Send, T>(&self, access: impl FnOnce(&mut N) -> T) -> Option<T> {
        self.work.as_ref().map(|work| work.with_notes(access))
    }

    /// The one value of a type that all handles of this open store share. Ask again for each use, since it may
    /// have been forgotten.
    #[must_use]
    pub fn memory<T: Memory>(&self) -> Arc<T> {
        self.cache.memories.get()
    }

    pub(crate) async fn prepare_for(&self, sql: &str, affects_cache: bool) -> Result {
        match &self.work {
            Some(work) => work.prepare_for(sql, affects_cache).await,
            None => Ok(()),
        }
    }

    pub(crate) async fn query_directly(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        self.connection.query(sql, parameters).await.inspect_err(|_| self.note_failure())
    }

    pub(crate) async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        self.prepare_for(sql, true).await?;
        self.query_directly(sql, parameters).await
    }

    /// The rows of several queries, which share a round trip. Each sees the commits up to its own start.
    pub async fn query_many(&self, queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        for query in &queries {
            self.prepare_for(&query.sql, true).await?;
        }
        self.connection.query_many(queries).await.inspect_err(|_| self.note_failure())
    }

    pub(crate) fn note_failure(&self) {
        self.has_failed.store(true, Ordering::Relaxed);
        self.work.iter().for_each(|work| work.note_failure());
    }

    /// Whether a statement or commit has failed since the last call.
    pub(crate) fn take_failure(&self) -> bool {
        self.has_failed.swap(false, Ordering::Relaxed)
    }

    /// The bucket for new files, if there is one.
    #[must_use]
    pub fn bucket(&self) -> Option<&Bucket> {
        self.bucket.as_deref()
    }

    pub(crate) fn needed_bucket(&self) -> Result<&Bucket> {
        let missing =
            || Error::Unusable("this needs the bucket of the store's files: give --store-files".to_owned());
        self.bucket().ok_or_else(missing)
    }

    /// Unix time in milliseconds.
    #[must_use]
    pub fn now(&self) -> i64 {
        self.clock.now()
    }

    /// The source of [`Self::now`].
    #[must_use]
    pub fn clock(&self) -> &Clock {
        &self.clock
    }

    /// All rows of a statement.
    pub async fn all<T: FromRow>(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<T>> {
        let rows = self.query(sql, parameters).await?;
        rows.into_iter().map(|row| T::from_row(&mut row.into_iter())).collect()
    }

    /// The row of a statement that has one at most.
    pub async fn one<T: FromRow>(&self, sql: &str, parameters: Vec<Value>) -> Result<Option<T>> {
        let row = self.query(sql, parameters).await?.pop();
        row.map(|row| T::from_row(&mut row.into_iter())).transpose()
    }

    /// Whether a statement has a row.
    pub async fn any(&self, sql: &str, parameters: Vec<Value>) -> Result<bool> {
        Ok(!self.query(sql, parameters).await?.is_empty())
    }

    /// The time of the last restore.
    #[must_use]
    pub fn restored_at(&self) -> Option<i64> {
        self.cache.restored_at()
    }

    /// Set while the current work is a replay.
    #[must_use]
    pub fn replay(&self) -> Option<Replay> {
        self.replay
    }

    /// The replay for a cause at this time, if that was before the last restore.
    #[must_use]
    pub fn replay_of(&self, original_at: i64) -> Option<Replay> {
        (original_at < self.restored_at()?).then_some(Replay { original_at })
    }
}
