//! Reading from a store.

use crate::keys::Keys;
use crate::sql::{Connection, Dialect, FromRow, Value};
use crate::{Bucket, Clock, Error, Replay, Result};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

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
    pub(crate) restored_at: Option<i64>,
    pub(crate) replay: Option<Replay>,
}

impl Db {
    /// Reads through a connection.
    #[must_use]
    pub fn new(connection: Arc<dyn Connection>, dialect: Dialect, keys: Keys, clock: Clock) -> Self {
        Self {
            connection,
            dialect,
            keys,
            clock,
            bucket: None,
            has_failed: Arc::default(),
            restored_at: None,
            replay: None,
        }
    }

    /// A copy that reads through another connection.
    pub(crate) fn through(&self, connection: Arc<dyn Connection>) -> Self {
        Self { connection, ..self.clone() }
    }

    pub(crate) async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        self.connection.query(sql, parameters).await.inspect_err(|_| self.note_failure())
    }

    pub(crate) fn note_failure(&self) {
        self.has_failed.store(true, Ordering::Relaxed);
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

    /// The time of the last restore before this instance started.
    #[must_use]
    pub fn restored_at(&self) -> Option<i64> {
        self.restored_at
    }

    /// Set while the current work is a replay.
    #[must_use]
    pub fn replay(&self) -> Option<Replay> {
        self.replay
    }

    /// The replay for a cause at this time, if that was before the last restore.
    #[must_use]
    pub fn replay_of(&self, original_at: i64) -> Option<Replay> {
        (original_at < self.restored_at?).then_some(Replay { original_at })
    }
}
