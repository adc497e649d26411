//! Caches responses that rarely change, to save requests.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

pub(super) const LIFETIME_MS: i64 = 600_000;
/// Beyond this, the oldest entry is dropped.
const ENTRIES_MAX: usize = 256;

pub(super) struct Cache<T>(Mutex<BTreeMap<String, Entry<T>>>);

struct Entry<T> {
    read_at: i64,
    value: T,
}

impl<T: Clone> Cache<T> {
    pub(super) const fn new() -> Self {
        Self(Mutex::new(BTreeMap::new()))
    }

    /// The value, if it was read after a time.
    pub(super) fn get(&self, key: &str, read_after: i64) -> Option<T> {
        let entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        entries.get(key).filter(|entry| entry.read_at > read_after).map(|entry| entry.value.clone())
    }

    pub(super) fn insert(&self, key: String, value: T, now: i64) {
        let mut entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        entries.retain(|_, entry| now - entry.read_at < LIFETIME_MS);
        if entries.len() >= ENTRIES_MAX {
            let oldest = entries.values().map(|entry| entry.read_at).min();
            entries.retain(|_, entry| Some(entry.read_at) != oldest);
        }
        entries.insert(key, Entry { read_at: now, value });
    }
}
