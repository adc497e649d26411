//! Measures inbox reads and the arrival of new conversations.

use crate::PATIENCE;
use crate::http::Http;
use crate::sends::Thread;
use crate::site::Site;
use anyhow::{Context, Result};
use serde::Deserialize;
use serde_json::json;
use std::time::Duration;
use tokio::sync::{Notify, watch};
use tokio::time::{Instant, sleep_until, timeout};

/// Its rows are skipped: their parsing would take the instance's processor.
#[derive(Deserialize)]
pub struct Inbox {
    pub count: u64,
}

/// The first page, without filters.
pub async fn read(staff: &mut Http) -> Result<Inbox> {
    staff.call("/api/conversations/inbox", json!({ "filter": {} })).await
}

#[derive(Default)]
struct Log {
    under_way: usize,
    times: Vec<Duration>,
}

/// The reads of all desks.
#[derive(Clone, Default)]
pub struct Reads(watch::Sender<Log>);

impl Reads {
    /// As the page does: at its start and at each hint. Hints during a read make one more.
    pub async fn follow(&self, mut staff: Http, hints: &Notify) -> Result<()> {
        loop {
            let start = Instant::now();
            self.0.send_modify(|log| log.under_way += 1);
            read(&mut staff).await?;
            self.0.send_modify(|log| {
                log.under_way -= 1;
                log.times.push(start.elapsed());
            });
            hints.notified().await;
        }
    }

    /// Waits for a moment without reads, so that a measure does not inherit any.
    pub async fn await_calm(&self) -> Result<()> {
        let mut log = self.0.subscribe();
        let calm = timeout(PATIENCE, log.wait_for(|log| log.under_way == 0)).await;
        drop(calm.context("the reads of the inbox do not end")??);
        Ok(())
    }

    /// The times of the reads since the last call.
    pub fn take(&self) -> Vec<Duration> {
        let mut times = Vec::new();
        self.0.send_modify(|log| times = std::mem::take(&mut log.times));
        times
    }
}

/// Starts evenly spaced conversations in the inbox, each with a message.
pub async fn trickle(site: &Site, per_minute: u32, span: std::ops::Range<Instant>) -> Result<()> {
    let Some(pause) = Duration::from_secs(60).checked_div(per_minute) else { return Ok(()) };
    let mut app = site.inbox_app().await?;
    for due in (0..).map(|number| span.start + pause * number).take_while(|due| *due < span.end) {
        sleep_until(due).await;
        Thread::begin(&mut app).await?.send(&mut app, 0).await?;
    }
    Ok(())
}
