//! Keeps the indexes within the instance's memory limit.

use super::loaded::Loaded;
use crate::fair_cache::{FairCache, Weighed};
use messages::{Doubt, Memory};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// Held while a workspace's index is built, so that this happens once for all who wait.
type LoadingLock = Arc<tokio::sync::Mutex<()>>;

impl Weighed for Loaded {
    fn bytes(&self) -> usize {
        self.bytes
    }
}

#[derive(Default)]
pub(super) struct Cache {
    indexes: Mutex<FairCache<Loaded>>,
    /// One for each workspace that was searched.
    locks: Mutex<HashMap<String, LoadingLock>>,
}

impl Memory for Cache {
    const FORGOTTEN_AFTER: Option<Doubt> = Some(Doubt::Restore);
}

impl Cache {
    pub(super) fn indexes(&self) -> MutexGuard<'_, FairCache<Loaded>> {
        self.indexes.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn loading_lock(&self, domain: &str) -> LoadingLock {
        let mut locks = self.locks.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(locks.entry(domain.to_owned()).or_default())
    }
}
