//! Keeps large values within a memory limit, so that one account cannot displace those of the others.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::sync::Arc;
use std::time::Instant;

/// A value whose size may grow while it is cached.
pub(crate) trait Weighed {
    fn bytes(&self) -> usize;
}

struct Entry<T> {
    account: String,
    value: Arc<T>,
    used_at: Instant,
}

pub(crate) struct FairCache<T>(HashMap<String, Entry<T>>);

impl<T> Default for FairCache<T> {
    fn default() -> Self {
        Self(HashMap::new())
    }
}

impl<T: Weighed> FairCache<T> {
    pub(crate) fn get(&mut self, key: &str) -> Option<Arc<T>> {
        let entry = self.0.get_mut(key)?;
        entry.used_at = Instant::now();
        Some(Arc::clone(&entry.value))
    }

    pub(crate) fn remove(&mut self, key: &str) -> Option<Arc<T>> {
        self.0.remove(key).map(|entry| entry.value)
    }

    pub(crate) fn bytes(&self) -> usize {
        self.0.values().map(|entry| entry.value.bytes()).sum()
    }

    /// Returns the displaced values, which may take time to free. The new one stays, even if it is too large.
    pub(crate) fn insert(
        &mut self,
        account: &str,
        key: &str,
        value: Arc<T>,
        bytes_max: usize,
    ) -> Vec<Arc<T>> {
        let mut displaced = Vec::from_iter(self.remove(key));
        self.0.insert(key.to_owned(), Entry { account: account.to_owned(), value, used_at: Instant::now() });
        while self.bytes() > bytes_max {
            let Some(next) = self.next_to_evict(key) else { break };
            displaced.extend(self.remove(&next));
        }
        displaced
    }

    /// The longest unused value of the account that takes the most memory.
    fn next_to_evict(&self, spared: &str) -> Option<String> {
        let mut bytes: HashMap<&String, usize> = HashMap::new();
        for entry in self.0.values() {
            *bytes.entry(&entry.account).or_default() += entry.value.bytes();
        }
        let candidates = self.0.iter().filter(|(key, _)| *key != spared);
        let next = candidates.max_by_key(|(_, entry)| (bytes[&entry.account], Reverse(entry.used_at)));
        next.map(|(key, _)| key.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    impl Weighed for usize {
        fn bytes(&self) -> usize {
            *self
        }
    }

    #[test]
    fn a_large_account_displaces_its_own_values_first() {
        let mut cache = FairCache::<usize>::default();
        for (account, key, bytes) in [("small", "shop", 10), ("large", "north", 50), ("large", "south", 50)] {
            cache.insert(account, key, Arc::new(bytes), 100);
        }
        assert_eq!(["shop", "north", "south"].map(|key| cache.get(key).is_some()), [true, false, true]);
    }
}
