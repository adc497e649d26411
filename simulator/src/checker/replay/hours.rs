//! Tracks which queues are closed, and which conversations may wait in them meanwhile.

use super::Replay;
use crate::checker::model::{Event, Place};
use crate::checker::violation::Promise;
use routing::{ConversationId, QueueId};

/// What was due when a queue closed is done within this time, in microseconds, however much it is.
const LEFT_OVER_US: u64 = 5_000_000;

impl Replay<'_> {
    /// A queue opened or closed, or is served out, in which it makes offers.
    pub(super) fn queue_hours(&mut self, queue: QueueId, closed: bool, changes: bool, at_us: u64) {
        if closed {
            let since = self.closed.get(&queue).copied().flatten().unwrap_or(at_us);
            self.closed.insert(queue, changes.then_some(since));
        } else {
            self.closed.remove(&queue);
        }
    }

    /// Whether a queue makes offers.
    pub(super) fn makes_offers(&self, queue: QueueId) -> bool {
        !self.paused.contains(&queue) && !self.closed.contains_key(&queue)
    }

    /// the clock of a wait stands still while all its queues are closed and open again by themselves. (Below
    /// feature level 18 it runs; no history that is checked is of a day at such a level.)
    pub(super) fn waited_too_long(&mut self, event: &Event, id: ConversationId) {
        let Some(known) = self.conversations.get(&id) else { return };
        let waits = known.arrived_at.is_some() && known.owner.is_none() && known.offers.is_empty();
        let Some(Place::Queues(queues) | Place::Inbox(queues)) = known.place.as_ref().filter(|_| waits)
        else {
            return;
        };
        let since: Option<Vec<u64>> =
            queues.iter().map(|queue| self.closed.get(queue).copied().flatten()).collect();
        let Some(since) = since.and_then(|all| all.into_iter().max()) else { return };
        if event.at_us > since + LEFT_OVER_US {
            let what = format!("waited too long, in queues that were closed for {} µs", event.at_us - since);
            self.broken(Promise::R18, &[id.to_string()], what);
        }
    }
}
