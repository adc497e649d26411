//! Remembers the conversations that no other one continues, which is nearly all. A desk then shows them without a query.

use crate::base::signals::Topic;
use crate::{ConversationId, Store, Tx};
use std::sync::Arc;
use std::time::Duration;
use store::cache::{Place, SignalledValues};

/// Makes up for a lost signal.
const LIFE: Duration = Duration::from_secs(300);

/// A place has a value if its conversation has no follow-up.
type Cache = SignalledValues<ConversationId, ()>;

/// What this instance knows of one conversation's follow-ups.
pub struct Known(Arc<Place<()>>);

impl Known {
    /// Get it before asking the store.
    #[must_use]
    pub fn of(store: &Store, id: &ConversationId) -> Self {
        Self(store.memory::<Cache>().place(id, LIFE, || store.subscribe(Topic::FollowUps(id))))
    }

    /// Whether there is none.
    #[must_use]
    pub fn has_none(&self) -> bool {
        self.0.value.initialized()
    }

    /// Records that the store has none.
    pub fn set_none(&self) {
        let _ = self.0.value.set(());
    }
}

/// Records that a new conversation has none.
pub(super) fn add_new(tx: &Tx, id: &ConversationId) {
    Known(tx.memory::<Cache>().place(id, LIFE, || tx.subscribe(Topic::FollowUps(id)))).set_none();
}
