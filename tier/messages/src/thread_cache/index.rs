//! The states that an instance has, by each of their keys.

use super::state::ThreadState;
use crate::{ConversationId, ThreadId};
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;

/// Beyond this, the states that were used longest ago are dropped.
const BYTES_MAX: usize = 256 << 20;
/// What an entry without a state counts as.
const ENTRY_BYTES: usize = 200;
/// A thread that no agent has is dropped after this time without use.
const UNUSED_MAX: Duration = Duration::from_secs(60);
/// The same for any other. An open desk uses each of its threads once a minute.
const OWNED_UNUSED_MAX: Duration = Duration::from_secs(300);

/// A name of a thread.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Key<'a> {
    Id(&'a ThreadId),
    Handle(&'a str),
    /// One of its conversations.
    Conversation(&'a ConversationId),
    /// The cluster's id of one of its live conversations.
    Routing(&'a str),
}

impl Key<'_> {
    pub(super) fn fits(self, state: &ThreadState) -> bool {
        match self {
            Self::Id(id) => state.thread.id == *id,
            Self::Handle(handle) => state.thread.handle == handle,
            Self::Conversation(id) => state.conversation(id).is_some(),
            Self::Routing(routing) => state.routed(routing).is_some(),
        }
    }
}

struct Entry {
    /// `None` if the thread was deleted. The entry then keeps a late reader from bringing it back.
    state: Option<Arc<ThreadState>>,
    bytes: usize,
    used_at: Instant,
}

#[derive(Default)]
pub(super) struct Index {
    entries: HashMap<ThreadId, Entry>,
    handles: HashMap<String, ThreadId>,
    conversations: HashMap<ConversationId, ThreadId>,
    routings: HashMap<String, ThreadId>,
    /// The live conversations of each agent.
    owners: HashMap<String, BTreeSet<ConversationId>>,
    bytes: usize,
    /// Counts the times at which states were dropped before their time. A state that was being read meanwhile may be wrong too.
    pub(super) resets: u64,
}

fn has_same_keys(one: &ThreadState, other: &ThreadState) -> bool {
    fn keys(state: &ThreadState) -> impl Iterator<Item = (&ConversationId, &String, &String, bool)> {
        let rows = state.conversations.iter().map(|conversation| &conversation.row);
        rows.map(|row| (&row.id, &row.routing, &row.owner, row.ended_at.is_none()))
    }
    one.thread.handle == other.thread.handle && keys(one).eq(keys(other))
}

impl Index {
    pub(super) fn get(&mut self, key: Key<'_>) -> Option<Arc<ThreadState>> {
        let id = match key {
            Key::Id(id) => id,
            Key::Handle(handle) => self.handles.get(handle)?,
            Key::Conversation(id) => self.conversations.get(id)?,
            Key::Routing(routing) => self.routings.get(routing)?,
        };
        let entry = self.entries.get_mut(id)?;
        entry.used_at = Instant::now();
        entry.state.clone()
    }

    pub(super) fn owned_by(&self, agent: &str) -> Vec<ConversationId> {
        self.owners.get(agent).into_iter().flatten().cloned().collect()
    }

    /// The id and version of each state.
    pub(super) fn versions(&self) -> Vec<(ThreadId, i64)> {
        let states = self.entries.values().filter_map(|entry| entry.state.as_ref());
        states.map(|state| (state.thread.id.clone(), state.thread.version)).collect()
    }

    /// All states, and the ids of the threads that were deleted.
    pub(super) fn contents(&self) -> (Vec<Arc<ThreadState>>, Vec<ThreadId>) {
        let states = self.entries.values().filter_map(|entry| entry.state.clone());
        let deleted = self.entries.iter().filter(|(_, entry)| entry.state.is_none());
        (states.collect(), deleted.map(|(id, _)| id.clone()).collect())
    }

    /// Adds a state, unless it has a later one.
    pub(super) fn insert(&mut self, state: Arc<ThreadState>) {
        let former = match self.entries.get(&state.thread.id).map(|entry| &entry.state) {
            Some(Some(former)) if former.thread.version < state.thread.version => Some(Arc::clone(former)),
            Some(_) => return,
            None => None,
        };
        if !former.as_ref().is_some_and(|former| has_same_keys(former, &state)) {
            former.iter().for_each(|former| self.remove_keys(former));
            self.add_keys(&state);
        }
        self.put(state.thread.id.clone(), Some(state));
    }

    /// Records that a thread was deleted.
    pub(super) fn delete(&mut self, id: ThreadId) {
        self.remove(&id);
        self.put(id, None);
    }

    fn put(&mut self, id: ThreadId, state: Option<Arc<ThreadState>>) {
        let bytes = state.as_ref().map_or(ENTRY_BYTES, |state| state.bytes());
        let former = self.entries.insert(id, Entry { state, bytes, used_at: Instant::now() });
        self.bytes = self.bytes + bytes - former.map_or(0, |former| former.bytes);
        if self.bytes > BYTES_MAX {
            self.make_room();
        }
    }

    pub(super) fn remove(&mut self, id: &ThreadId) -> Option<Arc<ThreadState>> {
        let Entry { state, bytes, .. } = self.entries.remove(id)?;
        self.bytes -= bytes;
        state.inspect(|state| self.remove_keys(state))
    }

    /// Drops a state that differs from the store's, unless it has changed since it was compared.
    pub(super) fn remove_version(&mut self, id: &ThreadId, version: i64) -> Option<Arc<ThreadState>> {
        let state = self.entries.get(id)?.state.as_ref()?;
        (state.thread.version == version).then(|| self.remove(id)).flatten()
    }

    pub(super) fn clear(&mut self) {
        *self = Self { resets: self.resets + 1, ..Self::default() };
    }

    /// Drops the states that nobody has used lately.
    pub(super) fn remove_unused(&mut self) {
        let is_unused = |entry: &Entry| {
            let mut conversations = entry.state.iter().flat_map(|state| &state.conversations);
            let is_owned = conversations.any(|conversation| !conversation.row.owner.is_empty());
            entry.used_at.elapsed() > if is_owned { OWNED_UNUSED_MAX } else { UNUSED_MAX }
        };
        let unused = self.entries.iter().filter(|(_, entry)| is_unused(entry));
        for id in unused.map(|(id, _)| id.clone()).collect::<Vec<_>>() {
            self.remove(&id);
        }
    }

    /// Drops an eighth of the states, so that sorting them is seldom needed.
    fn make_room(&mut self) {
        self.resets += 1;
        let mut by_use: Vec<_> = self.entries.iter().map(|(id, entry)| (entry.used_at, id.clone())).collect();
        by_use.sort_unstable();
        for (_, id) in by_use {
            if self.bytes <= BYTES_MAX / 8 * 7 {
                break;
            }
            self.remove(&id);
        }
    }

    fn add_keys(&mut self, state: &ThreadState) {
        let id = &state.thread.id;
        self.handles.insert(state.thread.handle.clone(), id.clone());
        for row in state.conversations.iter().map(|conversation| &conversation.row) {
            self.conversations.insert(row.id.clone(), id.clone());
            if row.ended_at.is_none() && !row.routing.is_empty() {
                self.routings.insert(row.routing.clone(), id.clone());
            }
            if row.ended_at.is_none() && !row.owner.is_empty() {
                self.owners.entry(row.owner.clone()).or_default().insert(row.id.clone());
            }
        }
    }

    fn remove_keys(&mut self, state: &ThreadState) {
        let id = &state.thread.id;
        // Another thread may have taken its handle over.
        if self.handles.get(&state.thread.handle) == Some(id) {
            self.handles.remove(&state.thread.handle);
        }
        for row in state.conversations.iter().map(|conversation| &conversation.row) {
            self.conversations.remove(&row.id);
            if self.routings.get(&row.routing) == Some(id) {
                self.routings.remove(&row.routing);
            }
            let Some(owned) = self.owners.get_mut(&row.owner) else { continue };
            owned.remove(&row.id);
            if owned.is_empty() {
                self.owners.remove(&row.owner);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_index_drops_the_states_that_were_used_longest_ago_with_their_keys() {
        const STATE_BYTES: usize = 1 << 20;
        let mut index = Index::default();
        for number in 0..2 * BYTES_MAX / STATE_BYTES {
            let mut state = ThreadState::default();
            state.thread.id = crate::new_id().into();
            state.thread.handle = number.to_string();
            state.thread.details = vec![0; STATE_BYTES];
            index.insert(Arc::new(state));
            assert!(index.get(Key::Handle("0")).is_some(), "the one in use stays");
            assert!(index.entries.len() <= BYTES_MAX / STATE_BYTES);
        }
        assert!(index.get(Key::Handle("1")).is_none());
        assert_eq!(index.handles.len(), index.entries.len());
    }
}
