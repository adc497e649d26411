//! Keeps the indexes within the instance's memory limit.

use super::loaded::Loaded;
use messages::{Doubt, Memory};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

/// Held while a workspace's index is built, so that this happens once for all who wait.
type LoadingLock = Arc<tokio::sync::Mutex<()>>;

struct Entry {
    account: String,
    lock: LoadingLock,
    loaded: Option<Arc<Loaded>>,
    used_at: Instant,
}

impl Entry {
    fn bytes(&self) -> usize {
        self.loaded.as_ref().map_or(0, |loaded| loaded.bytes)
    }
}

/// One entry for each workspace that was searched.
#[derive(Default)]
pub(super) struct Cache(Mutex<HashMap<String, Entry>>);

impl Memory for Cache {
    const FORGOTTEN_AFTER: Option<Doubt> = Some(Doubt::Restore);
}

impl Cache {
    fn entries(&self) -> MutexGuard<'_, HashMap<String, Entry>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn get(&self, domain: &str) -> Option<Arc<Loaded>> {
        let mut entries = self.entries();
        let entry = entries.get_mut(domain)?;
        entry.used_at = Instant::now();
        entry.loaded.clone()
    }

    pub(super) fn loading_lock(&self, account: &str, domain: &str) -> LoadingLock {
        let empty = || Entry {
            account: account.to_owned(),
            lock: Arc::default(),
            loaded: None,
            used_at: Instant::now(),
        };
        Arc::clone(&self.entries().entry(domain.to_owned()).or_insert_with(empty).lock)
    }

    pub(super) fn bytes(&self) -> usize {
        self.entries().values().map(Entry::bytes).sum()
    }

    /// Keeps an index whose loading lock the caller holds. Returns the displaced ones, which take time to free.
    pub(super) fn insert(&self, domain: &str, loaded: Arc<Loaded>, bytes_max: usize) -> Vec<Arc<Loaded>> {
        let mut entries = self.entries();
        let mut displaced = Vec::new();
        if let Some(entry) = entries.get_mut(domain) {
            entry.used_at = Instant::now();
            displaced.extend(entry.loaded.replace(loaded));
        }
        while entries.values().map(Entry::bytes).sum::<usize>() > bytes_max {
            let Some(entry) = next_to_evict(&mut entries, domain) else { break };
            displaced.extend(entry.loaded.take());
        }
        displaced
    }
}

/// The longest unused index of the account that takes the most memory, so that a large account displaces its own first.
fn next_to_evict<'a>(entries: &'a mut HashMap<String, Entry>, spared: &str) -> Option<&'a mut Entry> {
    let mut bytes: HashMap<String, usize> = HashMap::new();
    for entry in entries.values() {
        *bytes.entry(entry.account.clone()).or_default() += entry.bytes();
    }
    let candidates = entries.iter_mut().filter(|(domain, entry)| *domain != spared && entry.bytes() > 0);
    candidates
        .map(|(_, entry)| entry)
        .max_by_key(|entry| (bytes[&entry.account], std::cmp::Reverse(entry.used_at)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_large_account_displaces_its_own_indexes_first() {
        let cache = Cache::default();
        for (account, domain, bytes) in
            [("small", "shop", 10), ("large", "north", 50), ("large", "south", 50)]
        {
            let loaded = Loaded { bytes, ..Loaded::default() };
            cache.loading_lock(account, domain);
            cache.insert(domain, Arc::new(loaded), 100);
        }
        assert_eq!(["shop", "north", "south"].map(|domain| cache.get(domain).is_some()), [true, false, true]);
    }
}
