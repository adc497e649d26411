//! The bots that an instance keeps in memory, each at one revision.

use super::loaded::Loaded;
use messages::bots::Bot;
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

/// Memory of all. Beyond it the longest unused go, whenever another is loaded.
const BYTES_MAX: usize = 256 << 20;

struct Entry {
    loaded: Arc<Loaded>,
    used_at: Instant,
}

#[derive(Default)]
pub(super) struct Cache(Mutex<HashMap<String, Entry>>);

impl Cache {
    fn entries(&self) -> MutexGuard<'_, HashMap<String, Entry>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn get(&self, id: &str, revision: &str) -> Option<Arc<Loaded>> {
        let mut entries = self.entries();
        let entry = entries.get_mut(id).filter(|entry| entry.loaded.bot.revision == revision)?;
        entry.used_at = Instant::now();
        Some(Arc::clone(&entry.loaded))
    }

    /// Keeps a bot in place of its former revision. Of two turns that have read the same one, both get the first's.
    pub(super) fn insert(&self, bot: Bot, secret: String) -> Arc<Loaded> {
        let mut entries = self.entries();
        let loaded = match entries.remove(&bot.id).map(|entry| entry.loaded) {
            Some(same) if same.bot.revision == bot.revision => same,
            former => Arc::new(Loaded::new(bot, secret, former.as_deref())),
        };
        let mut bytes = loaded.bytes() + entries.values().map(|entry| entry.loaded.bytes()).sum::<usize>();
        while bytes > BYTES_MAX {
            let oldest = entries.iter().min_by_key(|(_, entry)| entry.used_at).map(|(id, _)| id.clone());
            let Some(entry) = oldest.and_then(|id| entries.remove(&id)) else { break };
            bytes = bytes.saturating_sub(entry.loaded.bytes());
        }
        entries.insert(loaded.bot.id.clone(), Entry { loaded: Arc::clone(&loaded), used_at: Instant::now() });
        loaded
    }

    pub(super) fn remove(&self, id: &str) {
        self.entries().remove(id);
    }
}
