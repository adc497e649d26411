//! The cached results of queries on tables of settings.

use super::lock;
use crate::sql::Value;
use std::any::{Any, TypeId};
use std::collections::HashMap;
use std::hash::{Hash, Hasher};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::time::Instant;

/// At this count the cache starts again from nothing.
const ENTRIES_MAX: usize = 100_000;
/// Bounds the time in which a change by hand, which raises no generation, goes unnoticed.
const AGE_MAX: Duration = Duration::from_secs(600);
/// Some queries are about one customer, so nothing ever replaces their expired entries.
const SWEPT_EVERY: Duration = Duration::from_secs(60);

#[derive(PartialEq, Eq)]
pub(crate) struct Query {
    pub(crate) row_type: TypeId,
    pub(crate) sql: String,
    pub(crate) parameters: Vec<Value>,
}

/// Hashing the whole statement would be most of a look-up's time.
impl Hash for Query {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.sql.len(), &self.parameters).hash(hasher);
    }
}

pub(crate) struct Entry {
    pub(crate) rows: Arc<dyn Any + Send + Sync>,
    /// The names of the generations that it depends on.
    pub(crate) generations: Vec<&'static str>,
    /// The count of changes before it was read.
    pub(crate) changes: u64,
    pub(crate) read_at: Instant,
}

#[derive(Default)]
struct State {
    entries: HashMap<Query, Entry>,
    /// The count of changes at each generation's last one.
    changed_at: HashMap<String, u64>,
    cleared_at: u64,
    swept_at: Option<Instant>,
}

#[derive(Default)]
pub(crate) struct Entries {
    state: Mutex<State>,
    changes: AtomicU64,
}

impl Entries {
    pub(crate) fn changes(&self) -> u64 {
        self.changes.load(Ordering::SeqCst)
    }

    fn count_change(&self) -> u64 {
        self.changes.fetch_add(1, Ordering::SeqCst) + 1
    }

    pub(super) fn invalidate(&self, generation: &str) {
        let mut state = lock(&self.state);
        state.changed_at.insert(generation.to_owned(), self.count_change());
    }

    pub(super) fn clear(&self) {
        let mut state = lock(&self.state);
        state.entries.clear();
        state.cleared_at = self.count_change();
    }

    pub(crate) fn get(&self, query: &Query) -> Option<Arc<dyn Any + Send + Sync>> {
        let state = lock(&self.state);
        let entry = state.entries.get(query)?;
        let has_changed = |name: &&str| state.changed_at.get(*name).is_some_and(|at| *at > entry.changes);
        let is_current = entry.changes >= state.cleared_at
            && !entry.generations.iter().any(has_changed)
            && entry.read_at.elapsed() < AGE_MAX;
        is_current.then(|| Arc::clone(&entry.rows))
    }

    pub(crate) fn insert(&self, query: Query, entry: Entry) {
        let mut state = lock(&self.state);
        if state.swept_at.is_none_or(|at| at.elapsed() >= SWEPT_EVERY) {
            state.entries.retain(|_, entry| entry.read_at.elapsed() < AGE_MAX);
            state.swept_at = Some(Instant::now());
        }
        if state.entries.len() >= ENTRIES_MAX {
            state.entries.clear();
        }
        state.entries.insert(query, entry);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn query(customer: u64) -> Query {
        Query { row_type: TypeId::of::<()>(), sql: String::new(), parameters: args![customer.to_string()] }
    }

    #[tokio::test(start_paused = true)]
    async fn a_steady_flow_of_customers_does_not_fill_the_cache() {
        let entries = Entries::default();
        for second in 0..3_600 {
            let entry =
                Entry { rows: Arc::new(()), generations: Vec::new(), changes: 0, read_at: Instant::now() };
            entries.insert(query(second), entry);
            tokio::time::advance(Duration::from_secs(1)).await;
        }
        let count = lock(&entries.state).entries.len() as u64;
        assert!(count <= (AGE_MAX + SWEPT_EVERY).as_secs(), "{count} entries");
        let oldest_current = 3_600 - AGE_MAX.as_secs() + 1;
        assert!(entries.get(&query(oldest_current)).is_some());
    }
}
