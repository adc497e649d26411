//! Runs a calculation on a thread of its own, at a low priority.

use super::failure;
use messages::fair_pool::spawn_at_low_priority;
use messages::{Error, Result};
use planning::progress::{Progress, Stopped};
use tokio::sync::oneshot;

/// Runs `work`, and passes its progress to `on_progress` on the same thread. If this future is dropped, the work is
/// stopped at its next report. A panic becomes an error.
pub async fn calculate<T: Send + 'static>(
    mut on_progress: impl FnMut(f64) + Send + 'static,
    work: impl FnOnce(&mut dyn Progress) -> T + Send + 'static,
) -> Result<T> {
    let (sender, receiver) = oneshot::channel();
    let run = move || {
        let result = work(&mut |done: f64| {
            on_progress(done);
            if sender.is_closed() { Err(Stopped) } else { Ok(()) }
        });
        // Nobody waits for a calculation that was stopped.
        let _ = sender.send(result);
    };
    if let Err(error) = spawn_at_low_priority("planning", run) {
        tracing::error!(%error, "a thread for planning could not be started");
        return Err(Error::conflict(failure::internal()));
    }
    receiver.await.map_err(|_| {
        tracing::error!("a planning calculation failed with a panic");
        Error::conflict(failure::internal())
    })
}
