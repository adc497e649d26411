//! Values that all handles of an open store share, and the events that make an instance forget them.

use super::lock;
use crate::signals::Doubt;
use std::any::{Any, TypeId};
use std::collections::HashMap;
use std::sync::{Arc, Mutex};

/// Something that an instance keeps in memory about its store. [`Db::memory`](crate::Db::memory) returns it.
pub trait Memory: Any + Default + Send + Sync {
    /// The least event after which it starts again from its default. `None` is only for the instance's own work, such as
    /// its locks, which says nothing about the database.
    const FORGOTTEN_AFTER: Option<Doubt>;
}

struct Entry {
    value: Arc<dyn Any + Send + Sync>,
    forgotten_after: Option<Doubt>,
}

#[derive(Default)]
pub(crate) struct Memories(Mutex<HashMap<TypeId, Entry>>);

impl Memories {
    pub(crate) fn get<T: Memory>(&self) -> Arc<T> {
        let new = || Entry { value: Arc::new(T::default()), forgotten_after: T::FORGOTTEN_AFTER };
        let value = Arc::clone(&lock(&self.0).entry(TypeId::of::<T>()).or_insert_with(new).value);
        value.downcast().expect("values are kept by their type")
    }

    /// Work under way keeps the old value, so nothing that it puts back there is used again.
    pub(super) fn forget(&self, doubt: Doubt) {
        let is_doubted = |entry: &Entry| entry.forgotten_after.is_some_and(|least| least <= doubt);
        let forgotten: Vec<_> = lock(&self.0).extract_if(|_, entry| is_doubted(entry)).collect();
        // They may be large, and are freed without the lock.
        drop(forgotten);
    }
}
