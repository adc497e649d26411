//! Tells how busy an instance is, by how long its work waits. Work that can wait yields first, then new conversations.
//! Conversations under way never do.

use crate::Tier;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::time::{Instant, sleep};

const SAMPLED_EVERY: Duration = Duration::from_millis(50);
/// A sample moves the average by this part of its difference, so the average covers about a second.
const SMOOTHING: u32 = 16;
/// One long pause, as of a slow disk, must not count as overload.
const SAMPLE_MAX: Duration = Duration::from_millis(250);
const BUSY_FROM: Duration = Duration::from_millis(50);
const OVERLOADED_FROM: Duration = Duration::from_millis(100);
/// With fewer writes a second, a delay has another cause, and holding work back would not shorten it.
const WRITES_PER_S_MIN: u64 = 150;
/// Work that can wait still gets a turn after this time.
const YIELD_MAX: Duration = Duration::from_secs(5);

#[derive(Default)]
pub struct Load {
    /// The average time for which a task waits for a processor, and then a write for its batch.
    delay_us: AtomicU64,
}

impl Load {
    fn delay(&self) -> Duration {
        Duration::from_micros(self.delay_us.load(Ordering::Relaxed))
    }

    fn add_sample(&self, sample: Duration) {
        let average = (self.delay() * (SMOOTHING - 1) + sample.min(SAMPLE_MAX)) / SMOOTHING;
        self.delay_us.store(average.as_micros() as u64, Ordering::Relaxed);
    }

    /// Whether work that can wait should.
    pub fn is_busy(&self) -> bool {
        self.delay() >= BUSY_FROM
    }

    pub fn refuses_new_conversations(&self) -> bool {
        self.delay() >= OVERLOADED_FROM
    }

    /// Waits while the instance is busy, for a few seconds at most.
    pub async fn yield_to_conversations(&self) {
        let began = Instant::now();
        while self.is_busy() && began.elapsed() < YIELD_MAX {
            sleep(SAMPLED_EVERY * SMOOTHING / 4).await;
        }
    }
}

/// Keeps the instance's [`Load`] up to date.
pub async fn watch(tier: Arc<Tier>) {
    let (mut counted_at, mut counted, mut has_traffic) = (Instant::now(), 0, false);
    loop {
        let began = Instant::now();
        sleep(SAMPLED_EVERY).await;
        let writes = tier.store.write_load();
        if counted_at.elapsed() >= Duration::from_secs(1) {
            has_traffic = (writes.total - counted) * 1_000
                >= WRITES_PER_S_MIN * counted_at.elapsed().as_millis() as u64;
            (counted_at, counted) = (Instant::now(), writes.total);
        }
        let delay = began.elapsed().saturating_sub(SAMPLED_EVERY) + writes.delay;
        tier.load.add_sample(if has_traffic { delay } else { Duration::ZERO });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_lasting_delay_counts_and_work_that_can_wait_yields_first() {
        for (delay_ms, samples, is_busy, refuses) in [
            (30, 100, false, false),
            (60_000, 2, false, false),
            (80, 100, true, false),
            (150, 100, true, true),
        ] {
            let load = Load::default();
            (0..samples).for_each(|_| load.add_sample(Duration::from_millis(delay_ms)));
            assert_eq!(
                (load.is_busy(), load.refuses_new_conversations()),
                (is_busy, refuses),
                "{delay_ms} ms"
            );
        }
    }
}
