//! Keeps the HTML of the articles that were read last.

use messages::{Doubt, Memory};
use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// When the newer half has this much, it replaces the older one.
const HALF_BYTES_MAX: usize = 8 << 20;
/// What an entry takes besides its HTML.
const ENTRY_BYTES: usize = 256;

/// All that an article's HTML depends on.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Key {
    /// The start of its links, which names the help centre.
    pub(super) root: String,
    pub(super) domain: String,
    pub(super) revision: i64,
    pub(super) article: i64,
    pub(super) reader_language: String,
}

#[derive(Default)]
struct Halves {
    newer: HashMap<Key, String>,
    newer_bytes: usize,
    older: HashMap<Key, String>,
}

#[derive(Default)]
pub(super) struct PageCache(Mutex<Halves>);

impl Memory for PageCache {
    const FORGOTTEN_AFTER: Option<Doubt> = Some(Doubt::Restore);
}

impl PageCache {
    fn halves(&self) -> MutexGuard<'_, Halves> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn get(&self, key: &Key) -> Option<String> {
        let halves = self.halves();
        halves.newer.get(key).or_else(|| halves.older.get(key)).cloned()
    }

    pub(super) fn insert(&self, key: Key, html: String) {
        let mut halves = self.halves();
        if halves.newer_bytes >= HALF_BYTES_MAX {
            *halves = Halves { older: std::mem::take(&mut halves.newer), ..Halves::default() };
        }
        halves.newer_bytes += html.len() + ENTRY_BYTES;
        halves.newer.insert(key, html);
    }
}
