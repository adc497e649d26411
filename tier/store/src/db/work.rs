//! The state of a transaction that its reads and writes share. It keeps the cached rows that the transaction has changed
//! in step with its statements.

use crate::cache::{self, Cache, WorkingSet};
use crate::sql::{Statement, Tables, Transaction};
use crate::{Error, Result, Write};
use std::any::{Any, TypeId};
use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// What a transaction's statements have left for its commit.
#[derive(Default)]
pub(crate) struct Pending {
    /// Only a planned transaction collects its writes.
    pub(crate) writes: Vec<Write>,
    /// The names of the generations that it raises.
    pub(crate) generations: BTreeSet<&'static str>,
    /// Set once a planned transaction has tried something that needs locks.
    pub(crate) needs_locks: bool,
    /// What runs when the database first fails one of its statements, or its commit.
    pub(crate) failure_effects: Vec<Box<dyn FnOnce() + Send + Sync>>,
}

pub(crate) struct Work {
    /// `None` while the transaction is only planned.
    pub(crate) transaction: Option<Arc<dyn Transaction>>,
    cache: Arc<Cache>,
    working_set: Mutex<Box<dyn WorkingSet>>,
    pending: Mutex<Pending>,
    notes: Mutex<HashMap<TypeId, Box<dyn Any + Send>>>,
}

impl Work {
    pub(crate) fn new(transaction: Option<Arc<dyn Transaction>>, cache: Arc<Cache>) -> Self {
        let working_set = Mutex::new(cache.rows.working_set());
        Self { transaction, cache, working_set, pending: Mutex::default(), notes: Mutex::default() }
    }

    pub(crate) fn is_planned(&self) -> bool {
        self.transaction.is_none()
    }

    pub(crate) fn pending(&self) -> MutexGuard<'_, Pending> {
        self.pending.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn working_set(&self) -> MutexGuard<'_, Box<dyn WorkingSet>> {
        self.working_set.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn with_notes<N: Any + Default + Send, T>(&self, access: impl FnOnce(&mut N) -> T) -> T {
        let mut all = self.notes.lock().unwrap_or_else(PoisonError::into_inner);
        let notes = all.entry(TypeId::of::<N>()).or_insert_with(|| Box::new(N::default()));
        access(notes.downcast_mut().expect("notes are kept by their type"))
    }

    /// Ends a planned attempt, even if its caller ignores the error.
    pub(crate) fn needs_locks(&self, cause: &str) -> Error {
        tracing::debug!(cause, "a planned transaction needs locks");
        self.pending().needs_locks = true;
        Error::NeedsLocks
    }

    pub(crate) fn note_failure(&self) {
        let effects = std::mem::take(&mut self.pending().failure_effects);
        effects.into_iter().for_each(|effect| effect());
    }

    /// Turns the changes of cached rows into writes.
    pub(crate) async fn save_working_set(&self) -> Result {
        let writes = self.working_set().take_writes();
        let Some(transaction) = &self.transaction else {
            self.pending().writes.extend(writes);
            return Ok(());
        };
        for write in writes {
            let Statement { sql, parameters } = write.into_statement()?;
            transaction.write(&sql, parameters).await.inspect_err(|_| self.note_failure())?;
        }
        Ok(())
    }

    /// Runs before each statement, so that it sees all changes so far and leaves no cache wrong.
    pub(crate) async fn prepare_for(&self, sql: &str, affects_cache: bool) -> Result {
        let tables = Tables::of(sql);
        if self.is_planned() && (tables.written.is_some() || tables.takes_locks) {
            return Err(self.needs_locks(sql));
        }
        if tables.all.iter().any(|table| self.cache.has_rows_of(table)) {
            self.save_working_set().await?;
        }
        if self.pending().writes.iter().any(|write| tables.all.contains(&write.table())) {
            return Err(self.needs_locks(sql));
        }
        if let Some(table) = tables.written.filter(|_| affects_cache) {
            self.note_write(table);
        }
        Ok(())
    }

    fn note_write(&self, table: &str) {
        if self.cache.has_rows_of(table) && !self.working_set().mark_outdated() {
            // It holds no lock that would tell which rows it has changed.
            self.pending().generations.insert(cache::CLEAR_ROWS);
        }
        self.pending().generations.extend(self.cache.settings_table(table));
    }

    /// Collects a write of a planned transaction.
    pub(crate) fn plan(&self, write: Write) -> Result {
        let is_cached = |table| self.cache.has_rows_of(table) || self.cache.settings_table(table).is_some();
        // A batch writes its tables in its own order, so a write may read only settings besides its own table.
        let reads_other_work =
            write.other_tables().iter().any(|table| self.cache.settings_table(table).is_none());
        if !write.can_be_merged() || reads_other_work || (write.affects_cache && is_cached(write.table())) {
            return Err(self.needs_locks(write.table()));
        }
        self.pending().writes.push(write);
        Ok(())
    }
}
