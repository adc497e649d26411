//! The pauses between the attempts of a request.

use hyper::HeaderMap;
use std::time::Duration;
use tokio::time::Instant;

/// How long a server may fail before an import stops. It outlasts a restart.
pub(crate) const OUTAGE_MAX: Duration = Duration::from_secs(10 * 60);
const FIRST_PAUSE: Duration = Duration::from_millis(100);
const PAUSE_MAX: Duration = Duration::from_secs(10);
const RETRIES_MIN: u32 = 4;

/// Allows a few retries, and further ones for as long as its patience lasts.
pub(crate) struct Backoff {
    patience: Duration,
    first_failure: Option<Instant>,
    retries: u32,
}

impl Backoff {
    pub(crate) fn new(patience: Duration) -> Self {
        Self { patience, first_failure: None, retries: 0 }
    }

    /// Waits after a failure. It returns `false` if it is time to give up.
    pub(crate) async fn wait(&mut self, cause: &str) -> bool {
        let failing_for = self.first_failure.get_or_insert_with(Instant::now).elapsed();
        if self.retries >= RETRIES_MIN && failing_for >= self.patience {
            return false;
        }
        if self.retries == RETRIES_MIN {
            let minutes = self.patience.as_secs() / 60;
            eprintln!("Trying again for up to {minutes} minutes: {}", node::terminal::line(cause));
        }
        let pause = FIRST_PAUSE.saturating_mul(2_u32.saturating_pow(self.retries));
        tokio::time::sleep(pause.min(PAUSE_MAX)).await;
        self.retries += 1;
        true
    }
}

/// The value of a header such as `Retry-After`.
pub(crate) fn header_number(headers: &HeaderMap, name: &str) -> Option<u64> {
    headers.get(name)?.to_str().ok()?.trim().parse::<u32>().ok().map(u64::from)
}
