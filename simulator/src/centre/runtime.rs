//! The generator's runtime. Waking up for an event takes longer than handling it, so it wakes up sparingly.

use std::cell::Cell;
use std::time::{Duration, Instant};
use tokio::runtime::{Builder, Runtime};

/// The mean time between a thread's wake-ups is at least this. It is also the most that an event is delayed.
const WAKE_UP_GAP: Duration = Duration::from_micros(500);
/// Wake-ups that may follow each other at once, so that a light load is never delayed.
const BURST: u32 = 200;

/// A runtime for [`run`](super::run()). Several threads also wake each other, so one is cheapest.
///
/// # Errors
/// The system refuses a thread or a file.
pub fn runtime(threads: usize) -> std::io::Result<Runtime> {
    thread_local!(static WAKE_UPS: WakeUps = WakeUps(Cell::new(Instant::now())));
    let mut builder = if threads == 1 { Builder::new_current_thread() } else { Builder::new_multi_thread() };
    let gather_events = || std::thread::sleep(WAKE_UPS.with(|wake_ups| wake_ups.pause(Instant::now())));
    builder.worker_threads(threads).on_thread_park(gather_events).enable_all().build()
}

/// The moment up to which a thread has used its wake-ups.
struct WakeUps(Cell<Instant>);

impl WakeUps {
    /// Counts a wake-up, and gives the time for which events must gather before it.
    fn pause(&self, now: Instant) -> Duration {
        self.0.set(self.0.get().max(now) + WAKE_UP_GAP);
        (self.0.get() - now).saturating_sub(WAKE_UP_GAP * BURST)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_lasting_flood_of_events_is_delayed() {
        let mut now = Instant::now();
        let wake_ups = WakeUps(Cell::new(now));
        // The longest pause, and the time for all.
        let mut wake_up = |count: u32, gap: Duration| {
            let (began, mut longest) = (now, Duration::ZERO);
            for _ in 0..count {
                let pause = wake_ups.pause(now);
                (now, longest) = (now + pause + gap, longest.max(pause));
            }
            (longest, now - began)
        };
        assert_eq!(wake_up(1_000, WAKE_UP_GAP * 2).0, Duration::ZERO);
        assert_eq!(wake_up(BURST, Duration::ZERO).0, Duration::ZERO);
        assert_eq!(wake_up(1_000, Duration::ZERO), (WAKE_UP_GAP, WAKE_UP_GAP * 1_000));
    }
}
