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

impl State {
    fn add(&mut self, entry: Position) {
        if entry.position <= self.last {
            return;
        }
        if entry.position > self.last + 1 {
            self.entries.clear();
        }
        if self.entries.len() >= ENTRIES_MAX {
            self.entries.pop_front();
        }
        self.last = entry.position;
        self.entries.push_back(entry);
    }

    fn confirm(&mut self, last: i64) {
        if last > self.last {
            self.entries.clear();
            self.last = last;
        }
        self.is_confirmed = true;
    }

    fn after(&self, position: i64, count: usize) -> Option<Vec<Position>> {
        let missing = usize::try_from(self.last.checked_sub(position)?).ok()?;
        let start = self.entries.len().checked_sub(missing)?;
        self.is_confirmed.then(|| self.entries.range(start..).take(count).cloned().collect())
    }
}

/// The end of one feed. It starts again when another instance adds to the feed.
pub(crate) struct Recent(Arc<Place<Mutex<State>>>);

impl Recent {
    /// The subscription is that to the feed's changes elsewhere.
    pub(crate) fn of(db: &Db, touchpoint: &str, subscribe: impl FnOnce() -> Subscription) -> Self {
        let all = db.memory::<SignalledValues<String, Mutex<State>>>();
        let place = all.place(&touchpoint.to_owned(), LIFE, subscribe);
        let _ = place.value.set(Mutex::default());
        Self(place)
    }

    fn state(&self) -> Option<MutexGuard<'_, State>> {
        self.0.value.get().map(|state| state.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Adds the entries of a commit.
    pub(crate) fn add(&self, entries: Vec<Position>) {
        if let Some(mut state) = self.state() {
            entries.into_iter().for_each(|entry| state.add(entry));
        }
    }

    /// Records the last position that the store has given since this was made.
    pub(crate) fn confirm(&self, last: i64) {
        if let Some(mut state) = self.state() {
            state.confirm(last);
        }
    }

    /// Up to `count` entries after a position, if it has them all.
    pub(crate) fn after(&self, position: i64, count: usize) -> Option<Vec<Position>> {
        self.state()?.after(position, count)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_answers_only_where_it_has_every_entry() {
        for (what, confirmed, added, cursor, expected) in [
            ("an app that keeps up", Some(4), vec![5, 6], 4, Some(vec![5, 6])),
            ("nothing is new", Some(4), vec![], 4, Some(vec![])),
            ("the store was not asked", None, vec![5, 6], 4, None),
            ("an app that is behind", Some(4), vec![5], 3, None),
            ("an app that is ahead", Some(4), vec![5], 6, None),
            ("another instance has added one", Some(4), vec![5, 7], 5, None),
            ("two commits end out of order", Some(4), vec![6, 5], 5, Some(vec![6])),
        ] {
            let mut state = State::default();
            confirmed.into_iter().for_each(|last| state.confirm(last));
            added.into_iter().for_each(|position| state.add(Position { position, ..Position::default() }));
            let found =
                state.after(cursor, 10).map(|all| all.iter().map(|one| one.position).collect::<Vec<_>>());
            assert_eq!(found, expected, "{what}");
        }
    }
}
