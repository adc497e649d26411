//! Work that a restored store may be doing for the second time.
//!
//! A transaction is a *replay* if its cause, such as a timer or a mail, lies before the last restore. The jobs that it
//! queues are replays too, so the mark reaches everything that follows from that cause.

use crate::{Db, Store, Tx};

/// The cause of a replay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Replay {
    /// The time at which the work would first have been done.
    pub original_at: i64,
}

impl Db {
    /// The time of the last restore before this instance started.
    #[must_use]
    pub fn restored_at(&self) -> Option<i64> {
        self.restored_at
    }

    /// Set while the present work is a replay.
    #[must_use]
    pub fn replay(&self) -> Option<Replay> {
        self.replay
    }

    /// The replay for a cause at this time, if that was before the last restore.
    #[must_use]
    pub fn replay_of(&self, original_at: i64) -> Option<Replay> {
        (original_at < self.restored_at?).then_some(Replay { original_at })
    }
}

impl Store {
    /// The same store, aware of its last restore.
    #[must_use]
    pub fn with_restore(mut self, restored_at: Option<i64>) -> Self {
        self.db.restored_at = restored_at;
        self
    }

    /// A handle whose transactions all belong to this replay, if one is given.
    #[must_use]
    pub fn replaying(&self, replay: Option<Replay>) -> Self {
        let mut store = self.clone();
        store.db.replay = replay.or(self.replay);
        store
    }
}

impl Tx {
    /// Sets the replay that the following writes belong to.
    pub fn set_replay(&mut self, replay: Option<Replay>) {
        self.db.replay = replay;
    }

    /// Gives the time of the cause of the following writes. They are a replay if it was before the last restore.
    pub fn set_cause_time(&mut self, at: i64) {
        self.set_replay(self.replay_of(at));
    }
}
