//! The mean of the round trips to a peer.

use std::time::Duration;

#[derive(Default)]
pub(super) struct RoundTrips {
    sum: Duration,
    count: u32,
}

impl RoundTrips {
    pub(super) fn add(&mut self, round_trip: Duration) {
        self.sum += round_trip;
        self.count += 1;
    }

    pub(super) fn mean_ms(&self) -> Option<u32> {
        Some(self.sum.checked_div(self.count)?.as_millis() as u32)
    }
}
