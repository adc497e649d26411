//! Notices a backlog of conversations that wait for their start at the cluster. Only so many start at once, so the
//! follower may keep up while that backlog grows without a limit.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::Instant;

const LATE_FROM_MS: i64 = 3_000;
/// This many late starts without a pause are a backlog. A few may have waited for an instance that has died.
const BACKLOG_FROM: usize = 64;
const PAUSE_MIN: Duration = Duration::from_secs(2);

/// The late starts of a domain since the last pause.
struct Series {
    count: usize,
    last_at: Instant,
}

/// By domain. Every instance takes jobs from the backlog, so each can judge by its own.
#[derive(Default)]
pub(super) struct LateStarts(Mutex<HashMap<String, Series>>);

impl LateStarts {
    fn current(&self) -> MutexGuard<'_, HashMap<String, Series>> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|_, series| series.last_at.elapsed() < PAUSE_MIN);
        all
    }

    /// Counts a start that the cluster has taken. While the cluster is away, customers are still admitted.
    pub(super) fn note(&self, domain: &str, waited_ms: i64) {
        if waited_ms >= LATE_FROM_MS {
            let mut all = self.current();
            let count = all.get(domain).map_or(0, |series| series.count) + 1;
            all.insert(domain.to_owned(), Series { count, last_at: Instant::now() });
        }
    }

    pub(super) fn has_backlog(&self, domain: &str) -> bool {
        self.current().get(domain).is_some_and(|series| series.count >= BACKLOG_FROM)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn only_many_late_starts_in_a_row_are_a_backlog() {
        for (starts, waited_ms, every_ms, is_backlog) in [
            (64, 3_000, 100, true),
            (63, 60_000, 100, false),
            (500, 2_999, 1, false),
            (500, 9_000, 2_000, false),
        ] {
            let late = LateStarts::default();
            for _ in 0..starts {
                tokio::time::advance(Duration::from_millis(every_ms)).await;
                late.note("busy", waited_ms);
            }
            assert_eq!(
                [late.has_backlog("busy"), late.has_backlog("other")],
                [is_backlog, false],
                "{starts}"
            );
            tokio::time::advance(PAUSE_MIN).await;
            assert!(!late.has_backlog("busy"));
        }
    }
}
