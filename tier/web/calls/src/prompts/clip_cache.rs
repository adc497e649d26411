//! Keeps the clips that were played last, with a share for each account.

use audio::Clip;
use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use tokio::sync::OnceCell;

const BYTES_MAX: usize = 128 << 20;
/// About 70 minutes of audio.
const ACCOUNT_BYTES_MAX: usize = 32 << 20;
/// A smaller clip counts as this much, which bounds the number of entries.
const ENTRY_BYTES_MIN: usize = 16 << 10;

/// One call reads the clip while the others wait.
type Slot = Arc<OnceCell<Clip>>;

#[derive(Default)]
pub(super) struct ClipCache(Mutex<Entries>);

#[derive(Default)]
struct Entries {
    by_clip: HashMap<String, Entry>,
    uses: u64,
}

struct Entry {
    account: String,
    bytes: usize,
    last_use: u64,
    slot: Slot,
}

impl ClipCache {
    pub(super) fn slot(&self, account: &str, clip: &str, bytes: usize) -> Slot {
        let mut entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        entries.uses += 1;
        let last_use = entries.uses;
        if let Some(entry) = entries.by_clip.get_mut(clip) {
            entry.last_use = last_use;
            return Arc::clone(&entry.slot);
        }
        let slot = Slot::default();
        let bytes = bytes.max(ENTRY_BYTES_MIN);
        let entry = Entry { account: account.to_owned(), bytes, last_use, slot: Arc::clone(&slot) };
        entries.by_clip.insert(clip.to_owned(), entry);
        entries.shrink_to(ACCOUNT_BYTES_MAX, |entry| entry.account == account);
        entries.shrink_to(BYTES_MAX, |_| true);
        slot
    }
}

impl Entries {
    /// Of the entries that count, keeps the most recently used ones that fit.
    fn shrink_to(&mut self, bytes_max: usize, counts: impl Fn(&Entry) -> bool) {
        let counted = self.by_clip.values().filter(|entry| counts(entry));
        let mut sizes: Vec<(u64, usize)> = counted.map(|entry| (entry.last_use, entry.bytes)).collect();
        sizes.sort_unstable();
        let mut total = 0;
        for (last_use, bytes) in sizes.into_iter().rev() {
            total += bytes;
            if total > bytes_max {
                self.by_clip.retain(|_, entry| entry.last_use > last_use || !counts(entry));
                return;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: usize = 1 << 20;

    #[test]
    fn an_account_displaces_only_its_own_unused_clips() {
        let cache = ClipCache::default();
        let neighbour = cache.slot("small", "greeting", MIB);
        let music = cache.slot("large", "music", MIB);
        let unused = cache.slot("large", "unused", MIB);
        for number in 0..200 {
            cache.slot("large", &number.to_string(), MIB);
            cache.slot("large", "music", MIB);
        }
        assert!(Arc::ptr_eq(&neighbour, &cache.slot("small", "greeting", MIB)));
        assert!(Arc::ptr_eq(&music, &cache.slot("large", "music", MIB)));
        assert!(!Arc::ptr_eq(&unused, &cache.slot("large", "unused", MIB)));
    }

    #[test]
    fn all_accounts_together_stay_within_the_total() {
        let cache = ClipCache::default();
        for number in 0..200 {
            cache.slot(&number.to_string(), &number.to_string(), MIB);
        }
        assert_eq!(cache.0.lock().unwrap().by_clip.len(), BYTES_MAX / MIB);
    }
}
