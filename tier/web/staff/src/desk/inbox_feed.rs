//! Sends a window its agent's inbox after each change, with only those rows that the page lacks.

use super::staggered_signal::{Pace, StaggeredSignal};
use futures::TryFutureExt;
use messages::ConversationId;
use messages::base::signals::Topic;
use messages::lists::conversation_lists::Summary;
use messages::lists::inbox_pages::{self, Position, Row};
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
    /// The first page of an inbox in one order.
    pub(crate) struct InboxPage {
        ids: Vec<ConversationId>,
        /// The position of the next page, if there is one.
        next: Option<Position>,
    }

    /// An agent's inbox.
    pub(crate) struct InboxUpdate {
        oldest: InboxPage,
        /// Absent if the other page is the whole inbox.
        newest: Option<InboxPage>,
        /// The conversations of both pages that were not in the last update, or have changed since.
        #[ts(as = "Vec<Summary>")]
        rows: Vec<Box<RawValue>>,
        count: i64,
        /// The voicemails that wait beside those conversations.
        voicemails: i64,
        /// The agent's queues.
        queues: Vec<String>,
    }
}

pub(crate) struct InboxFeed {
    queues: Vec<String>,
    pub(crate) changes: StaggeredSignal,
    /// The rows of the last update. `None` unless the page has asked for updates; it then gets only hints.
    sent: Option<HashMap<ConversationId, Row>>,
    /// Whether the last update had no conversation or voicemail, and the queues are still the same.
    pub(crate) is_empty: bool,
}

fn subscribe(caller: &Caller, queues: &[String]) -> StaggeredSignal {
    StaggeredSignal::new(
        caller.store().subscribe_to_any(queues.iter().map(|queue| Topic::Inbox(queue))),
        PACE,
    )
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
        let page = |newest_first| {
            inbox_pages::first_page(store, queues, newest_first).map_ok(|(ids, next)| InboxPage { ids, next })
        };
        let mut oldest = page(false).await?;
        let mut newest = if oldest.next.is_some() { Some(page(true).await?) } else { None };
        let mut ids: Vec<ConversationId> =
            newest.iter().chain([&oldest]).flat_map(|page| page.ids.clone()).collect();
        ids.sort();
        ids.dedup();
        let present = inbox_pages::rows(store, &ids, caller.domain.settings.preview).await?;
        let is_sent = |id: &ConversationId, row: &Row| {
            sent.get(id).is_some_and(|former| Arc::ptr_eq(former, row) || former.get() == row.get())
        };
        let rows = present
            .iter()
            .filter(|(id, row)| !is_sent(id, row))
            .map(|(_, row)| RawValue::to_owned(row))
            .collect();
        *sent = present.into_iter().collect();
        for page in newest.iter_mut().chain([&mut oldest]) {
            page.ids.retain(|id| sent.contains_key(id));
        }
        let count = match newest {
            Some(_) => inbox_pages::count(store, &caller.domain.id, queues).await?,
            None => oldest.ids.len() as i64,
        };
        let voicemails = inbox_pages::voicemails(store, &caller.domain.id, queues).await?;
        self.is_empty = sent.is_empty() && voicemails == 0;
        Ok(Some(InboxUpdate { oldest, newest, rows, count, voicemails, queues: queues.clone() }))
    }
}
