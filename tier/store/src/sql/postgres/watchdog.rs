//! Distinguishes a slow statement from a lost one: a new connection asks the server which of its processes are working.

use super::connect::{Backend, Dialer, backend_columns};
use crate::Result;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, sleep, timeout};

const ROUND: Duration = Duration::from_secs(1);
/// Between looks, however many statements are late.
const PAUSE: Duration = Duration::from_millis(500);

struct ActiveBackends {
    at: Instant,
    working: Vec<Backend>,
}

pub(super) struct Watchdog {
    questions: mpsc::Sender<()>,
    latest: watch::Receiver<ActiveBackends>,
}

impl Watchdog {
    pub(super) fn start(dialer: Arc<Dialer>) -> Self {
        let (questions, mut asked) = mpsc::channel(1);
        let (report, latest) = watch::channel(ActiveBackends { at: Instant::now(), working: Vec::new() });
        tokio::spawn(async move {
            while asked.recv().await.is_some() {
                if let Ok(Ok(working)) = timeout(dialer.connect_max * 2, look(&dialer)).await {
                    report.send_replace(ActiveBackends { at: Instant::now(), working });
                }
                sleep(PAUSE).await;
            }
        });
        Self { questions, latest }
    }

    /// Returns when a backend has not been seen at work for this many seconds in a row. They are counted and not read
    /// from the clock, so that a pause of this process is not blamed on the server.
    pub(super) async fn silence(&self, backend: Backend, seconds: u32) {
        let mut unseen = 0;
        while unseen < seconds {
            let since = Instant::now();
            sleep(ROUND).await;
            let latest = self.latest.borrow();
            let is_working = latest.at >= since && latest.working.contains(&backend);
            unseen = if is_working { 0 } else { unseen + 1 };
            // A full channel holds the same question.
            let _ = self.questions.try_send(());
        }
    }
}

async fn look(dialer: &Dialer) -> Result<Vec<Backend>> {
    let sql = format!(
        "SELECT {} FROM pg_stat_activity WHERE datname = current_database()
            AND state NOT LIKE 'idle%' AND wait_event_type IS DISTINCT FROM 'Client'",
        backend_columns("pid")
    );
    Backend::list(&dialer.dial(None).await?.client, &sql).await
}
