//! Decides when an outage of the database is logged as an error.

use super::PROBE_MAX;
use std::time::Duration;
use tokio::time::Instant;

/// A shorter outage, such as a failover, needs no person.
const ERROR_AFTER: Duration = Duration::from_secs(10);
const ERROR_EVERY: Duration = Duration::from_secs(60);

/// A series of failed probes.
pub(super) struct Outage {
    started_at: Instant,
    next_error_at: Instant,
}

impl Outage {
    /// Starts with a probe that has just failed, after running for `probe_time`.
    ///
    /// A probe exceeds its timeout only if this process was paused. That time is not counted against the database.
    pub(super) fn new(now: Instant, probe_time: Duration) -> Self {
        let started_at = now - probe_time.min(PROBE_MAX);
        Self { started_at, next_error_at: started_at + ERROR_AFTER }
    }

    pub(super) fn seconds(&self, now: Instant) -> u64 {
        (now - self.started_at).as_secs()
    }

    /// Says whether an error is due, and if so, schedules the next.
    pub(super) fn take_due_error(&mut self, now: Instant) -> bool {
        let is_due = now >= self.next_error_at;
        if is_due {
            self.next_error_at = now + ERROR_EVERY;
        }
        is_due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The first probe starts at second 0. Gives those of the failures that are logged as errors.
    fn errors(failures: &[u64]) -> Vec<u64> {
        let start = Instant::now();
        let at = |second: u64| start + Duration::from_secs(second);
        let mut outage = Outage::new(at(failures[0]), Duration::from_secs(failures[0]));
        failures.iter().copied().filter(|&second| outage.take_due_error(at(second))).collect()
    }

    #[test]
    fn logs_an_error_after_ten_seconds_and_then_every_minute() {
        assert_eq!(errors(&[4, 9, 14, 19, 73, 74]), [14, 74]);
        assert_eq!(errors(&[0, 9, 10, 11]), [10]);
    }

    #[test]
    fn does_not_count_a_pause_of_the_process() {
        assert_eq!(errors(&[18, 23, 28]), [28]);
    }
}
