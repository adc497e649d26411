//! An agent's inbox. As in the page, the socket keeps it up to date, and an agent with spare capacity pulls from it.

use super::figures::Measure;
use super::handling::Agent;
use super::http::Fault;
use super::responses::{InboxUpdate, Page, Row};
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use serde_json::{Value, json};
use std::collections::HashMap;
use std::sync::Arc;
use tokio::sync::watch;
use tokio::time::Instant;

/// An agent takes one of so many oldest conversations, so that not all reach for the same.
const CHOICE: usize = 10;

/// The rows that a socket has sent.
#[derive(Default)]
pub(super) struct SentRows(HashMap<String, Row>);

impl SentRows {
    /// Applies an update, and gives the first page.
    pub(super) fn apply(&mut self, InboxUpdate { oldest, newest, rows }: InboxUpdate) -> Page {
        self.0.extend(rows.into_iter().map(|row| (row.id.clone(), row)));
        self.0.retain(|id, _| {
            oldest.ids.contains(id) || newest.as_ref().is_some_and(|page| page.ids.contains(id))
        });
        Page { rows: oldest.ids.iter().filter_map(|id| self.0.get(id).cloned()).collect(), next: oldest.next }
    }
}

pub(super) struct Inbox {
    pub(super) agent: Arc<Agent>,
    /// Its first page; `None` after a hint to read it.
    pub(super) pages: watch::Receiver<Option<Page>>,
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
                Ok(()) = self.pages.changed() => self.latest().await.map(|page| shown = page),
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

    async fn latest(&mut self) -> Result<Page, Fault> {
        let sent = self.pages.borrow_and_update().clone();
        match sent {
            Some(page) => Ok(self.choice(page)),
            None => self.read(json!({})).await,
        }
    }

    async fn read(&self, filter: Value) -> Result<Page, Fault> {
        let began = Instant::now();
        let page: Page =
            self.agent.caller.call("/api/conversations/inbox", json!({ "filter": filter })).await?;
        self.agent.shared.meter.record(Measure::Inbox, began);
        Ok(self.choice(page))
    }

    fn choice(&self, mut page: Page) -> Page {
        page.rows.retain(|row| self.queues.contains(&row.queue));
        page.rows.truncate(CHOICE);
        page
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
