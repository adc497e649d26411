//! What an instance keeps in memory to save reads. Losing it costs only time.
//!
//! - [Settings](settings) are the results of queries on tables that seldom change.
//! - [Rows](rows) that change often have versions. The schema's crate knows their form.
//! - [Signalled values](signalled) are anything else that many readers share.
//! - Every other value is a [`Memory`], which has to say when it is forgotten.
//!
//! A transaction that writes a table of settings raises that table's *generation*, and signals it. Each instance also
//! reads all generations once a second, and uses no cached setting while that fails. So a lost signal delays a change by
//! two seconds at most.

mod encoding;
mod memory;
mod rows;
pub(crate) mod settings;
mod signalled;
mod signals;

pub use crate::signals::Doubt;
pub use encoding::{Decoder, Encoder, Publication};
pub use memory::Memory;
pub use rows::{RowCache, WorkingSet};
pub use signalled::{Place, SignalledValues};

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;
use tokio::time::Instant;

/// The generation that makes all instances compare the versions of their cached rows with the store's.
pub const VERIFY_ROWS: &str = "verify-rows";
/// The generation that makes all instances drop their cached rows.
pub const CLEAR_ROWS: &str = "clear-rows";

/// The time after which a raised generation has reached every instance, even one that gets no signals.
pub(crate) const NOTICED_WITHIN: Duration = Duration::from_secs(2);

/// How long a reading of the generations counts, from its start.
const TRUSTED_FOR: Duration = Duration::from_millis(1_800);
/// Between two comparisons of all cached rows, in case a signal was lost unnoticed.
const VERIFIED_EVERY: Duration = Duration::from_secs(30);

/// What a schema lets instances cache.
#[derive(Clone, Copy)]
pub struct Cached {
    /// Tables that seldom change.
    pub settings_tables: &'static [&'static str],
    /// Makes an instance's cache of versioned rows.
    pub rows: fn() -> Arc<dyn RowCache>,
}

/// A reading of all generations.
struct Reading {
    began: Instant,
    generations: BTreeMap<String, i64>,
}

pub(crate) struct Cache {
    settings_tables: &'static [&'static str],
    pub(crate) rows: Arc<dyn RowCache>,
    pub(crate) settings: settings::Entries,
    encryption: OnceLock<signals::Encryption>,
    reading: Mutex<Option<Reading>>,
    /// Counts the moments at which signals may have been lost.
    gaps: AtomicU64,
    must_verify: AtomicBool,
    verified_at: Mutex<Instant>,
    pub(crate) memories: memory::Memories,
    restored_at: Mutex<Option<i64>>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Cache {
    pub(crate) fn new(Cached { settings_tables, rows }: Cached) -> Self {
        Self {
            settings_tables,
            rows: rows(),
            encryption: OnceLock::new(),
            settings: settings::Entries::default(),
            reading: Mutex::default(),
            gaps: AtomicU64::new(0),
            must_verify: AtomicBool::new(false),
            verified_at: Mutex::new(Instant::now()),
            memories: memory::Memories::default(),
            restored_at: Mutex::default(),
        }
    }

    pub(crate) fn has_rows_of(&self, table: &str) -> bool {
        self.rows.tables().contains(&table)
    }

    /// The table's name as the schema has it, if it is one of settings.
    pub(crate) fn settings_table(&self, table: &str) -> Option<&'static str> {
        self.settings_tables.iter().copied().find(|own| *own == table)
    }

    /// Applies a generation that was raised.
    pub(crate) fn invalidate(&self, name: &str) {
        match name {
            VERIFY_ROWS => self.verify_rows_soon(),
            CLEAR_ROWS => self.rows.clear(),
            _ => self.settings.invalidate(name),
        }
    }

    pub(crate) fn gaps(&self) -> u64 {
        self.gaps.load(Ordering::Relaxed)
    }

    /// Whether the last reading of the generations still counts.
    pub(crate) fn is_trusted(&self) -> bool {
        lock(&self.reading).as_ref().is_some_and(|reading| reading.began.elapsed() < TRUSTED_FOR)
    }

    /// Takes in a reading of all generations, and applies those that have changed.
    pub(crate) fn note_generations(&self, generations: BTreeMap<String, i64>, began: Instant) {
        let mut reading = lock(&self.reading);
        if let Some(former) = &*reading {
            if former.began > began {
                return;
            }
            let names: BTreeSet<&String> = generations.keys().chain(former.generations.keys()).collect();
            let changed =
                names.into_iter().filter(|name| generations.get(*name) != former.generations.get(*name));
            changed.for_each(|name| self.invalidate(name));
        }
        *reading = Some(Reading { began, generations });
    }

    /// Whether the cached rows are to be compared with the store's now.
    pub(crate) fn start_verification(&self) -> bool {
        let mut verified_at = lock(&self.verified_at);
        let is_due =
            self.must_verify.swap(false, Ordering::Relaxed) || verified_at.elapsed() >= VERIFIED_EVERY;
        if is_due {
            *verified_at = Instant::now();
        }
        is_due
    }

    pub(crate) fn restored_at(&self) -> Option<i64> {
        *lock(&self.restored_at)
    }

    pub(crate) fn set_restored_at(&self, at: Option<i64>) {
        *lock(&self.restored_at) = at;
    }
}
