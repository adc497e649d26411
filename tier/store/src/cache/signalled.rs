//! Values that an instance shares among its readers until a signal says that they have changed.

use super::{Doubt, Memory, lock};
use crate::signals::Subscription;
use std::collections::HashMap;
use std::hash::Hash;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::sync::OnceCell;
use tokio::time::Instant;

/// At this count the cache starts again from nothing.
const VALUES_MAX: usize = 100_000;
const SWEPT_EVERY: Duration = Duration::from_secs(10);

/// The place of a value that is being read, or was read. Its subscription is older than the reading.
pub struct Place<V> {
    /// Empty until a reader has filled it.
    pub value: OnceCell<V>,
    changes: Subscription,
    expires_at: Instant,
}

impl<V> Place<V> {
    fn is_current(&self) -> bool {
        !self.changes.has_pending_signal() && Instant::now() < self.expires_at
    }
}

/// A cache whose values each depend on a topic.
pub struct SignalledValues<K, V>(Mutex<Places<K, V>>);

struct Places<K, V> {
    by_key: HashMap<K, Arc<Place<V>>>,
    swept_at: Instant,
}

impl<K, V> Default for SignalledValues<K, V> {
    fn default() -> Self {
        Self(Mutex::new(Places { by_key: HashMap::new(), swept_at: Instant::now() }))
    }
}

impl<K: Send + 'static, V: Send + Sync + 'static> Memory for SignalledValues<K, V> {
    const FORGOTTEN_AFTER: Option<Doubt> = Some(Doubt::UnknownCommit);
}

impl<K: Hash + Eq + Clone, V> SignalledValues<K, V> {
    /// A key's place. It is a new one after a signal, and after `life`, which makes up for a lost signal.
    pub fn place(&self, key: &K, life: Duration, subscribe: impl FnOnce() -> Subscription) -> Arc<Place<V>> {
        let mut places = lock(&self.0);
        if let Some(place) = places.by_key.get(key).filter(|place| place.is_current()) {
            return Arc::clone(place);
        }
        if places.swept_at.elapsed() >= SWEPT_EVERY {
            places.by_key.retain(|_, place| place.is_current());
            places.swept_at = Instant::now();
        }
        if places.by_key.len() >= VALUES_MAX {
            places.by_key.clear();
        }
        let place = Place { value: OnceCell::new(), changes: subscribe(), expires_at: Instant::now() + life };
        let place = Arc::new(place);
        places.by_key.insert(key.clone(), Arc::clone(&place));
        place
    }
}
