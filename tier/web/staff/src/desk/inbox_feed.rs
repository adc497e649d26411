//! Sends a window its agent's inbox after each change, with only those rows that the page lacks.

use super::staggered_signal::{Pace, StaggeredSignal};
use messages::ConversationId;
use messages::base::signals::Topic;
use messages::cases::lists::inbox::{self, Reader, Row};
use serde_json::value::RawValue;
use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;
use web_base::Caller;
use web_base::Result;
use web_base::api::answers;

/// A busy instance with many windows sends each of them fewer updates.
const PACE: Pace = Pace { per_window: Duration::from_micros(200), pause_min: Duration::from_millis(500) };

answers! {
    /// The first page of an inbox.
    pub(crate) struct InboxPage {
        /// The latest conversations of its cases.
        ids: Vec<ConversationId>,
        /// The offset of the next page, if there is one.
        next: Option<usize>,
    }

    /// An agent's inbox.
    pub(crate) struct InboxUpdate {
        /// In the inbox's order. Released load testers know it by this name.
        #[serde(rename = "oldest")]
        first_page: InboxPage,
        /// The conversations of that page that were not in the last update, or have changed since.
        #[ts(as = "Vec<messages::lists::conversation_lists::Summary>")]
        rows: Vec<Box<RawValue>>,
        count: i64,
        /// The agent's queues.
        queues: Vec<String>,
    }
}

pub(crate) struct InboxFeed {
    queues: Vec<String>,
    pub(crate) changes: StaggeredSignal,
    /// The rows of the last update. `None` unless the page has asked for updates; it then gets only hints.
    sent: Option<HashMap<ConversationId, Row>>,
    /// Whether the last update had no case, and the queues are still the same.
    pub(crate) is_empty: bool,
}

fn subscribe(caller: &Caller, queues: &[String]) -> StaggeredSignal {
    let inboxes = queues.iter().map(String::as_str).chain([caller.agent()]);
    StaggeredSignal::new(caller.store().subscribe_to_any(inboxes.map(Topic::Inbox)).one_of_many(), PACE)
}

impl InboxFeed {
    pub(crate) fn new(caller: &Caller) -> Self {
        Self { queues: Vec::new(), changes: subscribe(caller, &[]), sent: None, is_empty: false }
    }

    /// Follows the agent's present queues. An update comes at once.
    pub(crate) async fn renew(&mut self, caller: &Caller) -> Result {
        self.queues = caller.queues().await?;
        self.changes = subscribe(caller, &self.queues);
        self.is_empty = false;
        Ok(())
    }

    /// As [`Self::renew`], if the agent's queues have changed.
    pub(crate) async fn follow_queues(&mut self, caller: &Caller) -> Result {
        if caller.queues().await? == self.queues { Ok(()) } else { self.renew(caller).await }
    }

    /// Sends updates from now on, starting with all rows.
    pub(crate) async fn start(&mut self, caller: &Caller) -> Result {
        self.sent = Some(HashMap::new());
        self.renew(caller).await
    }

    pub(crate) async fn next_update(&mut self, caller: &Caller) -> Result<Option<InboxUpdate>> {
        let Some(sent) = &mut self.sent else { return Ok(None) };
        let (store, queues) = (caller.store(), &self.queues);
        let reader = Reader { domain: &caller.domain.id, agent: caller.agent(), queues };
        let (entries, has_more) = reader.first_page(store).await?;
        let mut ids = Vec::from_iter(entries.into_iter().map(|entry| entry.conversation));
        let next = has_more.then_some(ids.len());
        let present = inbox::rows(store, &ids, caller.domain.settings.preview).await?;
        let is_sent = |id: &ConversationId, row: &Row| {
            sent.get(id).is_some_and(|former| Arc::ptr_eq(former, row) || former.get() == row.get())
        };
        let rows = present
            .iter()
            .filter(|(id, row)| !is_sent(id, row))
            .map(|(_, row)| RawValue::to_owned(row))
            .collect();
        *sent = present.into_iter().collect();
        ids.retain(|id| sent.contains_key(id));
        let count = if has_more { reader.count(store).await? } else { ids.len() as i64 };
        self.is_empty = sent.is_empty();
        Ok(Some(InboxUpdate { first_page: InboxPage { ids, next }, rows, count, queues: queues.clone() }))
    }
}
