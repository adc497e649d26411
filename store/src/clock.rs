//! The time of a store. Tests move it by hand, and wait for no time-out.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

/// A day, in milliseconds.
pub const DAY_MS: i64 = 86_400_000;

/// A source of Unix time. Clones show the same time.
#[derive(Debug, Clone)]
pub struct Clock {
    is_running: bool,
    ahead_ms: Arc<AtomicI64>,
}

impl Clock {
    /// The machine's clock.
    #[must_use]
    pub fn system() -> Self {
        Self { is_running: true, ahead_ms: Arc::default() }
    }

    /// A clock that moves by [`Self::advance`] alone.
    #[must_use]
    pub fn stopped_at(unix_ms: i64) -> Self {
        Self { is_running: false, ahead_ms: Arc::new(unix_ms.into()) }
    }

    /// Unix time in milliseconds.
    #[must_use]
    pub fn now(&self) -> i64 {
        let system = std::time::UNIX_EPOCH.elapsed().map_or(0, |since| since.as_millis() as i64);
        self.ahead_ms.load(Ordering::Relaxed) + if self.is_running { system } else { 0 }
    }

    /// Moves this clock and its clones forward.
    pub fn advance(&self, ms: i64) {
        self.ahead_ms.fetch_add(ms, Ordering::Relaxed);
    }
}
