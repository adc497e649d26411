//! The bots that an instance keeps in memory, each at one revision.

use super::loaded_bot::LoadedBot;
use crate::fair_cache::FairCache;
use messages::self_service::bots::Bot;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The memory for all cached bots. Beyond it, loading a bot evicts others.
const BYTES_MAX: usize = 256 << 20;

#[derive(Default)]
pub(super) struct Cache(Mutex<FairCache<LoadedBot>>);

impl Cache {
    fn entries(&self) -> MutexGuard<'_, FairCache<LoadedBot>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn get(&self, id: &str, revision: &str) -> Option<Arc<LoadedBot>> {
        self.entries().get(id).filter(|loaded| loaded.bot.revision == revision)
    }

    /// Caches a bot in place of its previous revision. If two turns load the same revision, both get the first copy.
    pub(super) fn insert(&self, bot: Bot, account: &str, secret: String) -> Arc<LoadedBot> {
        let mut entries = self.entries();
        let loaded = match entries.remove(&bot.id) {
            Some(same) if same.bot.revision == bot.revision => same,
            former => Arc::new(LoadedBot::new(bot, account, secret, former.as_deref())),
        };
        entries.insert(account, &loaded.bot.id, Arc::clone(&loaded), BYTES_MAX);
        loaded
    }

    pub(super) fn remove(&self, id: &str) {
        self.entries().remove(id);
    }
}
