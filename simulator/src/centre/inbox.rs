//! An agent's inbox. It is read at each change notification, as the page does, and an agent with spare capacity pulls
//! from it.

use super::figures::Measure;
use super::handling::Agent;
use super::http::Fault;
use super::responses::{Page, Row};
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use serde_json::{Value, json};
use std::sync::Arc;
use tokio::sync::{Notify, watch};
use tokio::time::Instant;

/// An agent takes one of so many oldest conversations, so that not all reach for the same.
const CHOICE: usize = 10;

pub(super) struct Inbox {
    pub(super) agent: Arc<Agent>,
    pub(super) hints: Arc<Notify>,
    pub(super) has_room: watch::Receiver<bool>,
    /// The queues from which the agent takes.
    pub(super) queues: Vec<String>,
    pub(super) random: ChaCha8Rng,
}

impl Inbox {
    pub(super) async fn run(mut self) {
        let mut shown = Page { rows: Vec::new(), next: None };
        loop {
            let outcome = tokio::select! {
                () = self.hints.notified() => self.read(json!({})).await.map(|page| shown = page),
                Ok(()) = self.has_room.changed() => Ok(()),
            };
            let outcome = match outcome {
                Ok(()) if *self.has_room.borrow() => self.take(&mut shown).await,
                outcome => outcome,
            };
            if let Err(fault) = outcome {
                self.agent.shared.meter.note_failure(fault);
            }
        }
    }

    async fn read(&self, filter: Value) -> Result<Page, Fault> {
        let began = Instant::now();
        let mut page: Page =
            self.agent.caller.call("/api/conversations/inbox", json!({ "filter": filter })).await?;
        self.agent.shared.meter.record(Measure::Inbox, began);
        page.rows.retain(|row| self.queues.contains(&row.queue));
        page.rows.truncate(CHOICE);
        Ok(page)
    }

    async fn take(&mut self, shown: &mut Page) -> Result<(), Fault> {
        // Behind a backlog, the agent's own queues show only with a filter.
        for queue in self.queues.iter().filter(|_| shown.next.is_some()) {
            if shown.rows.is_empty() {
                shown.rows = self.read(json!({ "queue": queue })).await?.rows;
            }
        }
        if !shown.rows.is_empty() {
            let Row { routing, .. } = shown.rows.remove(self.random.random_range(0..shown.rows.len()));
            self.agent.attempt("Assign", json!({ "conversation": routing })).await;
        }
        Ok(())
    }
}
