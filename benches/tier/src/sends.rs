//! Sends messages through the app channel.

use crate::http::Http;
use crate::site::{Site, text};
use crate::{CONVERSATIONS, PATIENCE};
use anyhow::{Result, ensure};
use futures::future::try_join_all;
use serde_json::json;
use std::time::Duration;
use store::new_id;
use tokio::time::{Instant, sleep_until};

/// Messages a second.
pub const USUAL_RATE: u32 = 500;
/// For the senders to connect.
const LEAD: Duration = Duration::from_millis(500);

pub struct Thread(String);

impl Thread {
    /// That of a new customer.
    pub async fn begin(app: &mut Http) -> Result<Self> {
        let thread = app.post("/apps/v1/Start", json!({ "customer": { "id": new_id() } })).await?;
        text(&thread["id"]).map(Self)
    }

    /// The text is the number, in 80 characters.
    pub async fn send(&self, app: &mut Http, number: u32) -> Result<()> {
        let message = json!({ "thread": self.0, "id": new_id(), "text": format!("{number:080}") });
        app.post("/apps/v1/Send", message).await.map(drop)
    }

    pub async fn close(&self, app: &mut Http) -> Result<()> {
        app.post("/apps/v1/Close", json!({ "thread": self.0 })).await.map(drop)
    }
}

pub async fn begin_threads(site: &Site) -> Result<Vec<Thread>> {
    let (mut app, mut threads) = (site.app().await?, Vec::new());
    for _ in 0..CONVERSATIONS {
        threads.push(Thread::begin(&mut app).await?);
    }
    Ok(threads)
}

/// Evenly spaced messages. Times count from the moment at which each was due, so a server that falls behind is not
/// excused.
#[derive(Clone, Copy)]
pub struct Schedule {
    pub start: Instant,
    /// Between two messages.
    pace: Duration,
}

impl Schedule {
    pub fn soon() -> Self {
        Self::soon_at(USUAL_RATE)
    }

    pub fn soon_at(rate: u32) -> Self {
        Self { start: Instant::now() + LEAD, pace: Duration::from_secs(1) / rate }
    }

    pub fn due(self, number: u32) -> Instant {
        self.start + self.pace * number
    }

    /// Sends the messages that are due before `end` gives an earlier time. Returns the time until each answer.
    pub async fn send(
        self,
        site: &Site,
        threads: &[Thread],
        end: impl Fn() -> Option<Instant>,
    ) -> Result<Vec<Duration>> {
        let sender = async |(first, thread): (u32, &Thread)| -> Result<Vec<Duration>> {
            let (mut app, mut times) = (site.app().await?, Vec::new());
            for number in (first..).step_by(threads.len()) {
                let due = self.due(number);
                sleep_until(due).await;
                if end().is_some_and(|end| end <= due) {
                    break;
                }
                ensure!(due.elapsed() < PATIENCE, "the sends fell behind");
                thread.send(&mut app, number).await?;
                times.push(due.elapsed());
            }
            Ok(times)
        };
        Ok(try_join_all((0..).zip(threads).map(sender)).await?.concat())
    }
}
