//! Detects panics that would otherwise go unnoticed, because the runtime ends only the task that panicked.

use crate::determinism::elapsed;
use crate::report::Broken;
use std::panic;
use std::sync::{Mutex, PoisonError};

/// The code whose panics the product catches itself: it takes the domain out of service.
const CORE: &str = "routing/src/";
/// Panics that are kept.
const KEPT_MAX: usize = 5;

static SEEN: Mutex<Vec<Broken>> = Mutex::new(Vec::new());

/// Notes every panic of this process from now on.
pub(super) fn watch() {
    let usual = panic::take_hook();
    panic::set_hook(Box::new(move |panic| {
        let place = panic.location().map(ToString::to_string).unwrap_or_default();
        if !place.contains(CORE) {
            let at_ms = u64::try_from(elapsed().as_millis()).unwrap_or(u64::MAX);
            let seen = format!("{place}: {}", panic.payload_as_str().unwrap_or("says nothing"));
            let mut all = SEEN.lock().unwrap_or_else(PoisonError::into_inner);
            if all.len() < KEPT_MAX {
                all.push(Broken { promise: "panic".to_owned(), at_ms, seen, before: Vec::new() });
            }
        }
        usual(panic);
    }));
}

/// What was noted.
pub(super) fn take() -> Vec<Broken> {
    std::mem::take(&mut SEEN.lock().unwrap_or_else(PoisonError::into_inner))
}
