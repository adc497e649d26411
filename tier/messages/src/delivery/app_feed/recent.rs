//! The end of each feed in memory, so that an app which keeps up needs no query for what this instance has added.

use crate::base::signals::Subscription;
use crate::{Db, ThreadId};
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use store::cache::{Place, SignalledValues};

/// Makes up for a lost signal.
const LIFE: Duration = Duration::from_secs(20);
const ENTRIES_MAX: usize = 1_000;

record! {
    /// The message at a position of a feed.
    pub struct Position { pub(crate) position: i64, pub(crate) thread: ThreadId, pub(crate) number: i64 }
}

#[derive(Default)]
struct State {
    /// Without a gap, up to `last`.
    entries: VecDeque<Position>,
    last: i64,
    /// Whether the store was asked. Before that, another instance may have added later entries.
    is_confirmed: bool,
}

/// The end of one feed. It starts again when another instance adds to the feed.
pub(crate) struct Recent(Arc<Place<Mutex<State>>>);

impl Recent {
    /// The subscription is that to the feed's changes elsewhere.
    pub(crate) fn of(db: &Db, touchpoint: &str, subscribe: impl FnOnce() -> Subscription) -> Self {
        let all = db.extension::<SignalledValues<String, Mutex<State>>>();
        let place = all.place(&touchpoint.to_owned(), LIFE, subscribe);
        let _ = place.value.set(Mutex::default());
        Self(place)
    }

    fn state(&self) -> Option<MutexGuard<'_, State>> {
        self.0.value.get().map(|state| state.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Adds the entries of a commit.
    pub(crate) fn add(&self, entries: Vec<Position>) {
        let Some(mut state) = self.state() else { return };
        for entry in entries {
            if entry.position <= state.last {
                continue;
            }
            if entry.position > state.last + 1 {
                state.entries.clear();
            }
            if state.entries.len() >= ENTRIES_MAX {
                state.entries.pop_front();
            }
            state.last = entry.position;
            state.entries.push_back(entry);
        }
    }

    /// Records the last position that the store has given since this was made.
    pub(crate) fn confirm(&self, last: i64) {
        let Some(mut state) = self.state() else { return };
        if last > state.last {
            state.entries.clear();
            state.last = last;
        }
        state.is_confirmed = true;
    }

    /// Up to `count` entries after a position, if it has them all.
    pub(crate) fn after(&self, position: i64, count: usize) -> Option<Vec<Position>> {
        let state = self.state().filter(|state| state.is_confirmed)?;
        let missing = usize::try_from(state.last.checked_sub(position)?).ok()?;
        let start = state.entries.len().checked_sub(missing)?;
        Some(state.entries.range(start..).take(count).cloned().collect())
    }
}
