//! A signal that all windows share. Their reactions are spread over time, so that no message waits for all of them.

use messages::base::signals::Subscription;
use messages::encryption;
use std::time::Duration;
use tokio::time::{Instant, sleep_until};
use web_base::admission::load::Load;

/// These reactions can wait for conversations under way.
const SLOWDOWN_WHEN_BUSY: u32 = 4;

#[derive(Clone, Copy)]
pub(crate) struct Pace {
    /// The instance's time for one window's reaction. A round of all windows takes that many times as long.
    pub(crate) per_window: Duration,
    /// Between two reactions of one window.
    pub(crate) pause_min: Duration,
}

/// A change that waits for its window's turn.
#[derive(Clone, Copy)]
struct Due {
    at: Instant,
    is_signalled: bool,
}

pub(crate) struct StaggeredSignal {
    changes: Subscription,
    pace: Pace,
    due: Option<Due>,
    /// The end of the last round.
    rests_until: Instant,
}

impl StaggeredSignal {
    pub(crate) fn new(changes: Subscription, pace: Pace) -> Self {
        Self { changes, pace, due: None, rests_until: Instant::now() }
    }

    /// As [`Subscription::changed`], at a random moment of the next round. Safe to cancel.
    pub(crate) async fn changed(&mut self, windows: u32, load: &Load) -> bool {
        let due = match self.due {
            Some(due) => due,
            None => {
                if Instant::now() < self.rests_until {
                    sleep_until(self.rests_until).await;
                }
                let is_signalled = self.changes.changed().await;
                let slowdown = if load.is_busy() { SLOWDOWN_WHEN_BUSY } else { 1 };
                let (now, round) = (Instant::now(), self.pace.per_window * windows * slowdown);
                self.rests_until = now + round.max(self.pace.pause_min * slowdown);
                let at = now + round * u32::from(encryption::random::<1>()[0]) / 256;
                *self.due.insert(Due { at, is_signalled })
            }
        };
        sleep_until(due.at).await;
        self.due = None;
        due.is_signalled
    }
}
