//! The latest commits that an instance knows of. A database that lacks one of them has gone back in time.
//!
//! Each transaction that writes also raises a row of `last_commit`. A row belongs to one instance, and serves one of its
//! transactions at a time, so nobody waits for it, and no other instance can cover up its loss.

use crate::{Clock, DAY_MS, new_id};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A row that has not been raised for this time is deleted.
pub(crate) const KEPT_MS: i64 = DAY_MS;

/// The time of each writer's last commit.
pub(crate) type CommitTimes = BTreeMap<String, i64>;

#[derive(Default)]
struct State {
    known: CommitTimes,
    idle_writers: Vec<String>,
}

pub(crate) struct LastCommits {
    clock: Clock,
    state: Mutex<State>,
}

/// A transaction's turn at a row. If it is dropped, the row is not used again: its commit may still hold the lock.
pub(crate) struct Writer {
    all: Arc<LastCommits>,
    pub(crate) id: String,
    pub(crate) committed_at: i64,
}

impl LastCommits {
    pub(crate) fn new(clock: Clock) -> Arc<Self> {
        Arc::new(Self { clock, state: Mutex::default() })
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn take_writer(self: &Arc<Self>) -> Writer {
        let mut state = self.state();
        let id = state.idle_writers.pop().unwrap_or_else(new_id);
        let committed_at = self.clock.now().max(state.known.get(&id).map_or(0, |former| former + 1));
        Writer { all: Arc::clone(self), id, committed_at }
    }

    /// Take them before reading the rows that they are compared with.
    pub(crate) fn known(&self) -> CommitTimes {
        self.state().known.clone()
    }

    /// Whether stored rows lack a known commit. A row that is missing may have expired, also by a clock that is ahead.
    pub(crate) fn is_any_lost(&self, known: &CommitTimes, stored: &CommitTimes) -> bool {
        let may_have_expired = |at: i64| self.clock.now() - at > KEPT_MS / 2;
        known.iter().any(|(writer, at)| stored.get(writer).map_or(!may_have_expired(*at), |own| own < at))
    }

    /// Takes in the stored rows, so that a loss is noticed even if the instance that has made the commit is gone.
    pub(crate) fn add(&self, stored: CommitTimes) {
        let (mut state, now) = (self.state(), self.clock.now());
        state.known.retain(|_, at| now - *at < KEPT_MS);
        for (writer, at) in stored {
            state.note(writer, at);
        }
    }

    /// Starts again, after a loss has been dealt with.
    pub(crate) fn clear(&self) {
        *self.state() = State::default();
    }
}

impl State {
    fn note(&mut self, writer: String, committed_at: i64) {
        let known = self.known.entry(writer).or_default();
        *known = committed_at.max(*known);
    }
}

impl Writer {
    pub(crate) fn note_commit(self) {
        let mut state = self.all.state();
        state.note(self.id.clone(), self.committed_at);
        state.idle_writers.push(self.id);
    }

    /// Its transaction has ended without a commit.
    pub(crate) fn give_back(self) {
        self.all.state().idle_writers.push(self.id);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: i64 = 10 * DAY_MS;

    #[test]
    fn a_commit_is_lost_if_its_row_is_older_or_missing_before_its_time() {
        let commits = LastCommits::new(Clock::stopped_at(NOW));
        for (what, known_at, stored_at, is_lost) in [
            ("the same commit", NOW, Some(NOW), false),
            ("a later commit whose answer was lost", NOW, Some(NOW + 1), false),
            ("an earlier commit", NOW, Some(NOW - 1), true),
            ("no row", NOW - 1_000, None, true),
            ("a row that has expired", NOW - KEPT_MS, None, false),
            ("an earlier commit, after a long outage", NOW - KEPT_MS, Some(NOW - KEPT_MS - 1), true),
        ] {
            let row = |at| ("writer".to_owned(), at);
            let (known, stored) = ([row(known_at)].into(), stored_at.map(row).into_iter().collect());
            assert_eq!(commits.is_any_lost(&known, &stored), is_lost, "{what}");
        }
    }

    #[test]
    fn commits_within_a_millisecond_differ_and_a_row_in_doubt_is_not_used_again() {
        let commits = LastCommits::new(Clock::stopped_at(NOW));
        commits.take_writer().note_commit();
        let in_doubt = commits.take_writer();
        assert_eq!(in_doubt.committed_at, NOW + 1);
        let id = in_doubt.id.clone();
        drop(in_doubt);
        assert_ne!(commits.take_writer().id, id);
        assert_eq!(commits.known(), [(id, NOW)].into());
    }
}
