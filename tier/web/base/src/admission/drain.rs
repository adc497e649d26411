//! Moves an instance's sockets to the others before it stops, a few at a time. All at once they would take longer to
//! come back than their desks' sessions last.

use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::{Instant, sleep_until};
use tokio_util::sync::CancellationToken;

/// Between the ends of two sockets, unless there are too many for [`DRAIN_MAX`].
const INTERVAL: Duration = Duration::from_millis(8);
/// The chart's grace period must exceed it.
const DRAIN_MAX: Duration = Duration::from_secs(40);

pub struct Drain {
    stop: CancellationToken,
    /// A stop cancels it too.
    started: CancellationToken,
    open: AtomicU32,
    schedule: Mutex<Schedule>,
}

struct Schedule {
    next_end: Instant,
    interval: Duration,
}

/// Counts an open socket.
struct Open<'a>(&'a AtomicU32);

impl Drop for Open<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

impl Drain {
    pub(crate) fn new(stop: &CancellationToken) -> Self {
        let schedule = Mutex::new(Schedule { next_end: Instant::now(), interval: Duration::ZERO });
        Self { stop: stop.clone(), started: stop.child_token(), open: AtomicU32::new(0), schedule }
    }

    fn schedule(&self) -> MutexGuard<'_, Schedule> {
        self.schedule.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// From then on the instance is not ready, and takes no socket.
    pub fn has_started(&self) -> bool {
        self.started.is_cancelled()
    }

    /// Returns when the last socket has had its turn.
    pub async fn run(&self) {
        let (began, open) = (Instant::now(), self.open.load(Ordering::Relaxed));
        let interval = INTERVAL.min(DRAIN_MAX / open.max(1));
        *self.schedule() = Schedule { next_end: began, interval };
        self.started.cancel();
        sleep_until(began + interval * open).await;
    }

    /// Serves a socket until its turn to move has come, or the instance stops.
    pub(crate) async fn serve(&self, socket: impl Future<Output = ()>) {
        self.open.fetch_add(1, Ordering::Relaxed);
        let _open = Open(&self.open);
        let turn = async {
            self.started.cancelled().await;
            let end = self.take_turn();
            self.stop.run_until_cancelled(sleep_until(end)).await;
        };
        tokio::select! {
            () = socket => {}
            () = turn => {}
        }
    }

    fn take_turn(&self) -> Instant {
        let mut schedule = self.schedule();
        let end = schedule.next_end;
        schedule.next_end = end + schedule.interval;
        end
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::future::join_all;

    #[tokio::test(start_paused = true)]
    async fn sockets_end_evenly_and_within_the_limit() {
        for (sockets, in_first_second, took_ms) in
            [(0, 0, 0), (10, 10, 80), (1_000, 125, 8_000), (10_000, 250, 40_000)]
        {
            let (drain, began) = (Drain::new(&CancellationToken::new()), Instant::now());
            let serve = || async {
                drain.serve(std::future::pending()).await;
                began.elapsed()
            };
            let run = async {
                while drain.open.load(Ordering::Relaxed) < sockets {
                    tokio::task::yield_now().await;
                }
                drain.run().await;
            };
            let (ends, ()) = tokio::join!(join_all((0..sockets).map(|_| serve())), run);
            assert_eq!(ends.iter().filter(|end| end.as_secs() == 0).count(), in_first_second, "{sockets}");
            assert_eq!(began.elapsed().as_millis(), took_ms, "{sockets}");
        }
    }
}
