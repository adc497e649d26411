//! The store's clock. Tests advance it manually instead of waiting for timeouts.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};
use std::time::{Instant, UNIX_EPOCH};

/// A day, in milliseconds.
pub const DAY_MS: i64 = 86_400_000;

/// Clocks that differ by more disagree.
const DIFFERENCE_MAX_MS: i64 = 2_000;

/// A source of Unix time. Clones show the same time.
///
/// Jobs and leases are due by it, so a clock that was ahead for a moment would hold them up for as long as it was ahead.
/// Once the database has confirmed the machine's clock, a jump counts only when the database confirms that too.
#[derive(Debug, Clone)]
pub struct Clock {
    is_running: bool,
    ahead_ms: Arc<AtomicI64>,
    began: Instant,
    /// The Unix time of `began`, by the last confirmed reading; 0 without one.
    began_ms: Arc<AtomicI64>,
    /// The outcome of the last comparison, so that a difference is logged once.
    agrees: Arc<AtomicBool>,
}

impl Clock {
    /// The machine's clock.
    #[must_use]
    pub fn system() -> Self {
        Self { is_running: true, ..Self::stopped_at(0) }
    }

    /// A clock that moves by [`Self::advance`] alone.
    #[must_use]
    pub fn stopped_at(unix_ms: i64) -> Self {
        Self {
            is_running: false,
            ahead_ms: Arc::new(unix_ms.into()),
            began: Instant::now(),
            began_ms: Arc::default(),
            agrees: Arc::new(true.into()),
        }
    }

    /// Unix time in milliseconds.
    #[must_use]
    pub fn now(&self) -> i64 {
        self.ahead_ms.load(Ordering::Relaxed) + if self.is_running { self.real_ms() } else { 0 }
    }

    /// The time without [`Self::advance`], for values that another program checks by its own clock.
    #[must_use]
    pub fn real_ms(&self) -> i64 {
        self.without_jump(system_ms())
    }

    fn without_jump(&self, system_ms: i64) -> i64 {
        let began_ms = self.began_ms.load(Ordering::Relaxed);
        let expected_ms = began_ms + self.began.elapsed().as_millis() as i64;
        let has_jumped = began_ms != 0 && (system_ms - expected_ms).abs() > DIFFERENCE_MAX_MS;
        if has_jumped { expected_ms } else { system_ms }
    }

    /// Takes a reading of the database's clock.
    pub(crate) fn compare(&self, database_ms: i64) {
        self.confirm(system_ms(), database_ms);
    }

    fn confirm(&self, system_ms: i64, database_ms: i64) {
        let ahead_ms = system_ms - database_ms;
        let agrees = ahead_ms.abs() <= DIFFERENCE_MAX_MS;
        if agrees {
            self.began_ms.store(system_ms - self.began.elapsed().as_millis() as i64, Ordering::Relaxed);
        }
        let has_agreed = self.agrees.swap(agrees, Ordering::Relaxed);
        if has_agreed && !agrees {
            tracing::warn!(ahead_ms, "this machine's clock differs from the database's: set the wrong one");
        }
    }

    /// Moves this clock and its clones forward.
    pub fn advance(&self, ms: i64) {
        self.ahead_ms.fetch_add(ms, Ordering::Relaxed);
    }
}

fn system_ms() -> i64 {
    UNIX_EPOCH.elapsed().map_or(0, |since| since.as_millis() as i64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_jump_counts_once_the_database_has_made_it_too() {
        let clock = Clock::system();
        let day = |system_day: i64| clock.without_jump(system_day * DAY_MS) / DAY_MS;
        assert_eq!(day(7), 7, "nothing was confirmed");
        for (what, system_day, database_day, shown_day) in [
            ("both agree", 1, 1, 1),
            ("the machine jumps", 5, 1, 1),
            ("the database jumps", 1, 5, 1),
            ("both have jumped", 5, 5, 5),
        ] {
            clock.confirm(system_day * DAY_MS, database_day * DAY_MS);
            assert_eq!(day(system_day), shown_day, "{what}");
        }
    }
}
