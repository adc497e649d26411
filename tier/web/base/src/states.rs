//! One value of each type, so that the base can hold the state of the crates above it.

use std::any::Any;
use std::sync::OnceLock;

const TYPES_MAX: usize = 32;

/// The slots fill from the start and never change, so reading takes no lock.
#[derive(Default)]
pub(crate) struct States([OnceLock<Box<dyn Any + Send + Sync>>; TYPES_MAX]);

impl States {
    pub(crate) fn get<T: Any + Send + Sync>(&self, create: impl Fn() -> T) -> &T {
        let found = self.0.iter().find_map(|slot| slot.get_or_init(|| Box::new(create())).downcast_ref());
        found.expect("an instance has too many types of state: raise TYPES_MAX")
    }
}
