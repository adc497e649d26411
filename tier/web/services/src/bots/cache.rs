//! The bots that an instance keeps in memory, each at one revision.

use super::loaded_bot::LoadedBot;
use messages::self_service::bots::Bot;
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

/// The memory for all cached bots. Beyond it, loading a bot evicts others.
const BYTES_MAX: usize = 256 << 20;

struct Entry {
    loaded: Arc<LoadedBot>,
    used_at: Instant,
}

#[derive(Default)]
pub(super) struct Cache(Mutex<HashMap<String, Entry>>);

impl Cache {
    fn entries(&self) -> MutexGuard<'_, HashMap<String, Entry>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn get(&self, id: &str, revision: &str) -> Option<Arc<LoadedBot>> {
        let mut entries = self.entries();
        let entry = entries.get_mut(id).filter(|entry| entry.loaded.bot.revision == revision)?;
        entry.used_at = Instant::now();
        Some(Arc::clone(&entry.loaded))
    }

    /// Caches a bot in place of its previous revision. If two turns load the same revision, both get the first copy.
    pub(super) fn insert(&self, bot: Bot, account: &str, secret: String) -> Arc<LoadedBot> {
        let mut entries = self.entries();
        let loaded = match entries.remove(&bot.id).map(|entry| entry.loaded) {
            Some(same) if same.bot.revision == bot.revision => same,
            former => Arc::new(LoadedBot::new(bot, account, secret, former.as_deref())),
        };
        let mut bytes = loaded.bytes() + entries.values().map(|entry| entry.loaded.bytes()).sum::<usize>();
        while bytes > BYTES_MAX {
            let Some(entry) = next_to_evict(&entries).and_then(|id| entries.remove(&id)) else { break };
            bytes = bytes.saturating_sub(entry.loaded.bytes());
        }
        entries.insert(loaded.bot.id.clone(), Entry { loaded: Arc::clone(&loaded), used_at: Instant::now() });
        loaded
    }

    pub(super) fn remove(&self, id: &str) {
        self.entries().remove(id);
    }
}

/// The longest unused bot of the account that takes the most memory, so that one account cannot evict the others' bots.
fn next_to_evict(entries: &HashMap<String, Entry>) -> Option<String> {
    let mut bytes: HashMap<&str, usize> = HashMap::new();
    for Entry { loaded, .. } in entries.values() {
        *bytes.entry(&loaded.account).or_default() += loaded.bytes();
    }
    let (largest, _) = bytes.into_iter().max_by_key(|(_, bytes)| *bytes)?;
    let own = entries.iter().filter(|(_, entry)| entry.loaded.account == largest);
    own.min_by_key(|(_, entry)| entry.used_at).map(|(id, _)| id.clone())
}
