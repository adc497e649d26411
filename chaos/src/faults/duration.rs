//! Controls how long a fault lasts.

use std::cell::Cell;
use std::time::Duration;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

pub struct Hold {
    lasts: Duration,
    /// The run's abort.
    pub stop: CancellationToken,
    since: Cell<Option<Instant>>,
    until: Cell<Option<Instant>>,
}

impl Hold {
    pub fn new(lasts: Duration, stop: CancellationToken) -> Self {
        Self { lasts, stop, since: Cell::new(None), until: Cell::new(None) }
    }

    /// Called once the fault has taken effect. It returns when the fault is to be undone.
    pub async fn wait(&self) {
        self.since.set(Some(Instant::now()));
        self.stop.run_until_cancelled(sleep(self.lasts)).await;
        self.until.set(Some(Instant::now()));
    }

    /// `None` if the fault never took effect.
    pub fn period(&self) -> Option<std::ops::Range<Instant>> {
        Some(self.since.get()?..self.until.get()?)
    }
}
