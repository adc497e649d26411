//! Tracks whether a group is in use, which decides whether it may quiesce.

use super::load_meter::LoadMeter;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use tokio::sync::Notify;

/// One group's use. Telling of it is cheap, for every command and every read.
pub struct Activity {
    used: AtomicBool,
    handing_over: AtomicBool,
    look: Arc<Notify>,
    /// How much work it is.
    pub meter: LoadMeter,
}

impl Activity {
    /// An idle group. `look` is notified of changes that cannot wait for the next periodic check.
    pub fn new(look: Arc<Notify>) -> Activity {
        Activity {
            used: AtomicBool::new(false),
            handing_over: AtomicBool::new(false),
            look,
            meter: LoadMeter::default(),
        }
    }

    /// Records a read or write, which wakes the group at the next check. Until then, the reader or writer renews the
    /// lease that it needs.
    pub fn used(&self) {
        self.used.store(true, Ordering::Relaxed);
    }

    /// This node is about to give its leadership away: from now on it claims none in this term.
    pub fn handing_over(&self) {
        self.handing_over.store(true, Ordering::Relaxed);
        self.look.notify_one();
    }

    /// Whether it was used since the last time this was asked.
    pub fn take_used(&self) -> bool {
        self.used.swap(false, Ordering::Relaxed)
    }

    /// Whether leadership was to be given away since the last time this was asked.
    pub fn take_handing_over(&self) -> bool {
        self.handing_over.swap(false, Ordering::Relaxed)
    }
}
