//! An agent's inbox. As in the page, the socket keeps it up to date, and an agent with spare capacity pulls from it.

use super::figures::Measure;
use super::handling::Agent;
use super::http::Fault;
use super::requests::Command;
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

/// The conversations of a page that an agent may take.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Choice {
    /// The cluster's ids.
    conversations: Vec<String>,
    has_next_page: bool,
}

impl Choice {
    fn among<'a>(rows: impl Iterator<Item = &'a Row>, queues: &[String], has_next_page: bool) -> Self {
        let own = rows.filter(|row| queues.contains(&row.queue)).take(CHOICE);
        Self { conversations: own.map(|row| row.routing.clone()).collect(), has_next_page }
    }
}

/// The rows that a socket has sent, of the queues from which the agent takes.
#[derive(Default)]
pub(super) struct SentRows(HashMap<String, Row>);

impl SentRows {
    /// Applies an update, and gives the choice on the first page.
    pub(super) fn apply(
        &mut self,
        InboxUpdate { oldest, newest, rows }: InboxUpdate,
        queues: &[String],
    ) -> Choice {
        for row in rows {
            if queues.contains(&row.queue) {
                self.0.insert(row.id.clone(), row);
            } else {
                self.0.remove(&row.id);
            }
        }
        self.0.retain(|id, _| {
            oldest.ids.contains(id) || newest.as_ref().is_some_and(|page| page.ids.contains(id))
        });
        Choice::among(oldest.ids.iter().filter_map(|id| self.0.get(id)), queues, oldest.next.is_some())
    }
}

pub(super) struct Inbox {
    pub(super) agent: Arc<Agent>,
    /// Its first page; `None` after a hint to read it.
    pub(super) pages: watch::Receiver<Option<Choice>>,
    pub(super) has_room: watch::Receiver<bool>,
    pub(super) random: ChaCha8Rng,
}

impl Inbox {
    pub(super) async fn run(mut self) {
        let mut shown = Choice::default();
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

    async fn latest(&mut self) -> Result<Choice, Fault> {
        let sent = self.pages.borrow_and_update().clone();
        match sent {
            Some(choice) => Ok(choice),
            None => self.read(json!({})).await,
        }
    }

    async fn read(&self, filter: Value) -> Result<Choice, Fault> {
        let began = Instant::now();
        let page: Page =
            self.agent.caller().call("/api/conversations/inbox", json!({ "filter": filter })).await?;
        self.agent.shared.meter.record(Measure::Inbox, began);
        Ok(Choice::among(page.rows.iter(), &self.agent.inboxes, page.next.is_some()))
    }

    async fn take(&mut self, Choice { conversations, has_next_page }: &mut Choice) -> Result<(), Fault> {
        // Behind a backlog, the agent's own queues show only with a filter.
        for queue in &self.agent.inboxes {
            if *has_next_page && conversations.is_empty() {
                *conversations = self.read(json!({ "queue": queue })).await?.conversations;
            }
        }
        if !conversations.is_empty() {
            let conversation = &conversations.remove(self.random.random_range(0..conversations.len()));
            self.agent.attempt(Command::Assign { conversation }).await;
        }
        Ok(())
    }
}
