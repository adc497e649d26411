//! The summaries that a desk shows of its own work and its offers. They come from the caches, so a desk follows a
//! message without a query.

use crate::accounts::cluster_config;
use crate::content::message::{self, Author, Kind, View};
use crate::conversations::conversation::{self, Stage};
use crate::customers::contacts::labels;
use crate::lists::conversation_lists::{self, Labels, Summary, WORK_MAX};
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::thread_cache::state::{ConversationState, ThreadState};
use crate::touchpoints::touchpoint_configs;
use crate::{ConversationId, Result, Store};
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::Instant;

/// A desk's list is compared with the store's this often, in case a signal was lost unnoticed.
const WORK_COMPARED_EVERY: Duration = Duration::from_secs(300);
/// It is also compared at these times after an assignment that has not shown. After that, the conversation has probably
/// left the agent before it could show.
const MISSING_COMPARED_AFTER_S: [u64; 4] = [5, 15, 30, 60];
/// A transfer's note is looked for among this many of the thread's last messages.
const NOTE_WITHIN_MESSAGES: i64 = 10;

async fn summarise(store: &Store, thread: &ThreadState, state: &ConversationState) -> Result<Summary> {
    let row = &state.row;
    let labels::Labels { root, name, visitor } = labels::of(store, &row.contact).await?;
    let seen = state.seen_by(&row.owner);
    let unread = seen.map_or(state.totals.customer_texts, |seen| seen.unread_texts);
    let unread_notes = seen.map_or(state.totals.notes, |seen| seen.unread_notes);
    let labels = Labels {
        root,
        name,
        visitor,
        agent_name: cluster_config::name(store, &row.agent).await?,
        queue_name: cluster_config::name(store, &row.queue).await?,
        touchpoint_name: cluster_config::name(store, &row.touchpoint).await?,
        unread: if row.owner.is_empty() && row.stage != Stage::Inbox { 0 } else { unread },
        unread_notes: if row.owner.is_empty() { 0 } else { unread_notes },
    };
    let connector = touchpoint_configs::connector(store, &row.touchpoint).await?;
    let summary =
        Summary::of(store, row.clone(), row.details(store, &thread.thread)?, connector, state.call.clone());
    let case = thread.case(&row.case_id).map(|case| case.label(store.now()));
    Ok(Summary { labels, preview: state.totals.preview.clone(), tags: state.tags.clone(), case, ..summary })
}

/// One conversation. An ended one comes from the store, since the rights to it depend on its contact.
pub async fn one(store: &Store, id: &ConversationId) -> Result<Summary> {
    let is_live = conversation::get(&store.with_cached_rows(), id).await?.stage != Stage::Ended;
    if is_live { followed(store, id).await } else { conversation_lists::summary(store, id).await }
}

/// One conversation that its reader has just owned. It comes from the cache even if it has ended.
pub async fn followed(store: &Store, id: &ConversationId) -> Result<Summary> {
    let store = &store.with_cached_rows();
    let thread = thread_cache::get(store, Key::Conversation(id)).await?;
    match thread.as_ref().and_then(|thread| Some((thread, thread.conversation(id)?))) {
        Some((thread, state)) => summarise(store, thread, state).await,
        None => conversation_lists::summary(store, id).await,
    }
}

/// The live conversation with an id of the cluster. Without `may_query` it must be in the cache.
pub async fn routed(store: &Store, routing: &str, may_query: bool) -> Result<Option<Summary>> {
    let (store, key) = (&store.with_cached_rows(), Key::Routing(routing));
    let thread = if may_query {
        thread_cache::get(store, key).await?
    } else {
        thread_cache::at_hand(store, key).await?
    };
    match thread.as_ref().and_then(|thread| Some((thread, thread.routed(routing)?))) {
        Some((thread, state)) => summarise(store, thread, state).await.map(Some),
        None => Ok(None),
    }
}

/// The start of the note that an agent left for the next one, which is a note that no reply has followed.
///
/// Only a conversation that has notes can cost a query.
pub async fn transfer_note(store: &Store, routing: &str) -> Result<Option<String>> {
    let store = &store.with_cached_rows();
    let Some(cached) = thread_cache::at_hand(store, Key::Routing(routing)).await? else { return Ok(None) };
    let Some(state) = cached.routed(routing).filter(|state| state.totals.notes > 0) else { return Ok(None) };
    let after = (cached.thread.last_number - NOTE_WITHIN_MESSAGES).max(0);
    let recent = message::after(store, &cached.thread, View::Staff(&state.row.id), after).await?;
    let last_by_staff = recent.iter().rfind(|message| match message.head.kind {
        Kind::Note => true,
        Kind::Text => message.head.author == Author::Agent,
        _ => false,
    });
    Ok(last_by_staff.filter(|message| message.head.kind == Kind::Note).map(|note| note.body.preview()))
}

/// An agent's conversations, as one desk follows them. The store lists them once, and commits add those that come later.
#[derive(Default)]
pub struct Work {
    ids: BTreeSet<ConversationId>,
    /// When the store last listed them, and its count of gaps in the signals then.
    listed: Option<(Instant, u64)>,
    /// The cluster's count of assignments, and how many of those have shown here.
    assigned: u64,
    shown: u64,
    missing: Option<Missing>,
}

/// An assignment that has not shown yet.
#[derive(Clone, Copy)]
struct Missing {
    since: Instant,
    comparisons: usize,
}

impl Work {
    fn is_due_for_query(&self, store: &Store) -> bool {
        let is_old =
            |(at, gaps): (Instant, u64)| gaps != store.signal_gaps() || at.elapsed() >= WORK_COMPARED_EVERY;
        self.listed.is_none_or(is_old)
    }

    /// The time at which to read again even without a signal, because an assignment has not shown.
    #[must_use]
    pub fn due_at(&self) -> Option<Instant> {
        let Missing { since, comparisons } = self.missing?;
        Some(since + Duration::from_secs(*MISSING_COMPARED_AFTER_S.get(comparisons)?))
    }

    /// Counts the conversations that a reading has added.
    fn count_shown(&mut self, added: usize, was_due: bool) {
        self.shown += added as u64;
        let mut missing = self.missing.unwrap_or(Missing { since: Instant::now(), comparisons: 0 });
        missing.comparisons += usize::from(was_due);
        if missing.comparisons == MISSING_COMPARED_AFTER_S.len() {
            self.shown = self.assigned;
        }
        self.missing = (self.shown < self.assigned).then_some(missing);
    }

    /// Takes the cluster's count of the agent's assignments. It starts again with each session.
    pub fn expect(&mut self, assigned: u64) {
        if assigned < self.assigned {
            self.expire();
        } else if assigned > self.assigned {
            self.missing = None;
        }
        self.assigned = assigned;
    }

    /// Makes the next reading ask the store.
    pub fn expire(&mut self) {
        (self.listed, self.missing) = (None, None);
    }

    /// Where the cache disagrees with the store, it has missed a signal, and reads that thread again.
    async fn compare_with_store(&mut self, store: &Store, agent: &str) -> Result {
        let listed = (Instant::now(), store.signal_gaps());
        let stored = BTreeSet::from_iter(conversation_lists::live_ids(store, "owner", agent).await?);
        let cached = BTreeSet::from_iter(thread_cache::owned_by(store, agent));
        for id in stored.symmetric_difference(&cached) {
            thread_cache::get_current(store, Key::Conversation(id)).await?;
        }
        self.ids.extend(stored);
        self.listed = Some(listed);
        Ok(())
    }

    /// The conversations, oldest first.
    pub async fn read(&mut self, store: &Store, agent: &str) -> Result<Vec<Summary>> {
        let store = &store.with_cached_rows();
        let (former, is_first) = (self.ids.clone(), self.listed.is_none());
        let is_due = self.due_at().is_some_and(|at| at <= Instant::now());
        if is_due || self.is_due_for_query(store) {
            self.compare_with_store(store, agent).await?;
        }
        self.ids.extend(thread_cache::owned_by(store, agent));
        let mut work = Vec::new();
        for id in &self.ids {
            let Some(thread) = thread_cache::get(store, Key::Conversation(id)).await? else { continue };
            if let Some(state) = thread.conversation(id).filter(|state| state.row.owner == agent) {
                work.push(summarise(store, &thread, state).await?);
            }
        }
        self.ids = work.iter().map(|summary| summary.conversation.id.clone()).collect();
        if is_first {
            self.shown = self.assigned;
        } else {
            self.count_shown(self.ids.difference(&former).count(), is_due);
        }
        work.sort_by_key(|summary| summary.conversation.started_at);
        work.truncate(WORK_MAX);
        Ok(work)
    }
}
