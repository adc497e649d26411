//! A domain's live conversations in memory, as the live view counts and filters them.
//!
//! The store lists them twice a minute. In between, the cache of threads has every change: a commit of any instance puts
//! its threads there, and they stay for longer than that.

use crate::conversations::activity;
use crate::conversations::conversation::{Conversation, Stage};
use crate::sql::Json;
use crate::thread_cache::access as thread_cache;
use crate::thread_cache::state::{ConversationState, ThreadState};
use crate::{ConversationId, Result, Store, ThreadId};
use channels::Channel;
use std::collections::HashMap;
use std::time::Duration;
use tokio::time::Instant;

/// With more live conversations, each figure and list is a query of its own.
const ENTRIES_MAX: usize = 50_000;
const LISTED_EVERY: Duration = Duration::from_secs(45);

record! {
    /// What the live view needs to know of a conversation.
    pub struct Entry {
        pub(super) id: ConversationId,
        pub(super) started_at: i64,
        pub(super) stage: Stage,
        pub(super) queue: String,
        pub(super) queues: Json<Vec<String>>,
        pub(super) channel: Channel,
        pub(super) touchpoint: String,
        pub(super) owner: String,
        /// The start of its open segment, or else its own.
        pub(super) waiting_at: i64,
        /// Since when its customer has been waiting for a reply, unless it is snoozed.
        pub(super) waits_since: Option<i64>,
        pub(super) tag_lines: String,
    }
}

impl Entry {
    fn of(state: &ConversationState) -> Self {
        let Conversation { id, started_at, stage, queue, queues, channel, touchpoint, owner, .. } =
            &state.row;
        let open_leg = state.legs.last().filter(|leg| leg.ended_at.is_none());
        Self {
            id: id.clone(),
            started_at: *started_at,
            stage: *stage,
            queue: queue.clone(),
            queues: queues.clone(),
            channel: *channel,
            touchpoint: touchpoint.clone(),
            owner: owner.clone(),
            waiting_at: open_leg.map_or(*started_at, |leg| leg.waiting_at),
            waits_since: state.row.waits_since.filter(|_| state.row.snoozed_until.is_none()),
            tag_lines: state.tags.join("\n"),
        }
    }
}

/// The live conversations of a thread at one version.
#[derive(Default)]
struct OfThread {
    version: i64,
    entries: Vec<Entry>,
}

/// Follows the live conversations of one domain.
pub struct Entries {
    domain: String,
    /// `None` if there are too many.
    threads: Option<HashMap<ThreadId, OfThread>>,
    /// When the store last listed them, and the cache's count of resets then.
    listed: Option<(Instant, u64)>,
}

impl Entries {
    /// It reads nothing yet.
    #[must_use]
    pub fn new(domain: &str) -> Self {
        Self { domain: domain.to_owned(), threads: None, listed: None }
    }

    /// The present entries, oldest first. `None` if there are too many.
    pub async fn read(&mut self, store: &Store) -> Result<Option<Vec<&Entry>>> {
        let resets = thread_cache::resets(store);
        if self.listed.is_none_or(|(at, then)| then != resets || at.elapsed() >= LISTED_EVERY) {
            let began = Instant::now();
            self.threads = list(store, &self.domain).await?;
            self.listed = Some((began, resets));
        }
        let Some(threads) = &mut self.threads else { return Ok(None) };
        let (states, deleted) = thread_cache::contents(store);
        states.iter().for_each(|state| update(threads, &self.domain, state));
        deleted.iter().for_each(|id| drop(threads.remove(id)));
        let mut entries: Vec<&Entry> = threads.values().flat_map(|thread| &thread.entries).collect();
        entries.sort_unstable_by_key(|entry| (entry.started_at, &entry.id));
        Ok(Some(entries))
    }
}

fn update(threads: &mut HashMap<ThreadId, OfThread>, domain: &str, state: &ThreadState) {
    let (id, version) = (&state.thread.id, state.thread.version);
    let is_live = |one: &&ConversationState| one.row.ended_at.is_none() && one.row.domain == domain;
    let present =
        || OfThread { version, entries: state.conversations.iter().filter(is_live).map(Entry::of).collect() };
    match threads.get_mut(id) {
        Some(known) if known.version >= version => {}
        Some(known) => *known = present(),
        None if state.conversations.iter().any(|one| is_live(&one)) => {
            drop(threads.insert(id.clone(), present()))
        }
        None => {}
    }
}

async fn list(store: &Store, domain: &str) -> Result<Option<HashMap<ThreadId, OfThread>>> {
    let sql = format!(
        "SELECT thread, (SELECT version FROM thread WHERE id = c.thread),
            id, started_at, stage, queue, queues, channel, touchpoint, owner,
            COALESCE((SELECT MAX(waiting_at) FROM leg WHERE conversation = c.id AND ended_at IS NULL), started_at),
            CASE WHEN snoozed_until IS NULL THEN {} END,
            (SELECT string_agg(name, '\n' ORDER BY name) FROM tag WHERE conversation = c.id)
        FROM conversation c WHERE domain = $1 AND ended_at IS NULL ORDER BY started_at, id LIMIT {}",
        activity::column("waits_since"),
        ENTRIES_MAX + 1
    );
    let rows: Vec<(ThreadId, (i64, Entry))> = store.all(&sql, args![domain]).await?;
    if rows.len() > ENTRIES_MAX {
        return Ok(None);
    }
    let mut threads: HashMap<ThreadId, OfThread> = HashMap::new();
    for (id, (version, entry)) in rows {
        let thread = threads.entry(id).or_default();
        thread.version = version;
        thread.entries.push(entry);
    }
    Ok(Some(threads))
}
