//! Runs calculations at a low priority, away from the threads that carry messages.

use super::Pool;
use crate::{Error, Result};
use tokio::sync::oneshot;

/// Starts a thread at a low priority. An unprivileged thread cannot get its priority back, so it cannot be a pool's.
pub fn spawn_at_low_priority(name: &str, work: impl FnOnce() + Send + 'static) -> std::io::Result<()> {
    let run = move || {
        lower_priority();
        work();
    };
    std::thread::Builder::new().name(name.to_owned()).spawn(run).map(drop)
}

/// Only Linux has a nice value for each thread. Elsewhere the same call would slow down the whole process.
fn lower_priority() {
    #[cfg(target_os = "linux")]
    {
        // This is a tenth of a contended core. With the lowest priority, a busy machine would finish no job in time.
        const NICE_INCREMENT: i32 = 10;
        if let Err(error) = rustix::process::nice(NICE_INCREMENT) {
            tracing::warn!(%error, "a calculation runs at normal priority");
        }
    }
}

impl Pool {
    /// Runs a calculation on such a thread. It keeps its turn until it ends, even if its caller has gone.
    pub async fn compute<T: Send + 'static>(
        &'static self,
        account: &str,
        destination: &str,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T> {
        let turn = self.take(account, destination, 1).await;
        let (sender, receiver) = oneshot::channel();
        let run = move || {
            let _turn = turn;
            let _ = sender.send(work());
        };
        spawn_at_low_priority("calculation", run).map_err(Error::database)?;
        receiver
            .await
            .map_err(|_| Error::Unusable("a calculation has failed: see the server's log".to_owned()))
    }
}
