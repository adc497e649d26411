//! Checks that wait clocks pause while queues are closed: part of R-18.

use super::Step;
use crate::callback::EXPIRED;
use crate::event::{Ending, EventKind, Place};
use crate::hours::HoursState;
use crate::view::{ConversationView, DomainView, Stage};
use crate::{QueueId, feature_level};

/// Whether a conversation waits in queues alone that are closed and open again by themselves after this wall time: then
/// nothing ends its wait until one of them does.
pub(super) fn stands_still(view: &DomainView, c: &ConversationView, wall_ms: u64) -> bool {
    let opens_again = |queue: &QueueId| {
        let hours = view.queues.get(queue).and_then(|queue| queue.hours.as_ref());
        let closed = hours.filter(|hours| hours.state == HoursState::Closed);
        closed.is_some_and(|hours| hours.until_ms.is_some_and(|until_ms| until_ms > wall_ms))
    };
    let Stage::Waiting(Place::Queues(queues) | Place::Inbox(queues)) = &c.stage else { return false };
    view.level >= feature_level::WAITS && !queues.is_empty() && queues.iter().all(opens_again)
}

/// Conversations that ended for having waited too long while nothing could have been done about it.
pub(super) fn ended_while_closed(step: &Step<'_>) -> Vec<String> {
    // What was due before the queue closed ends all the same.
    let Some(before) = step.before.filter(|before| !before.summary.pending) else { return Vec::new() };
    if step.events.iter().any(|event| matches!(event.kind, EventKind::QueueDeleted(_))) {
        return Vec::new();
    }
    let too_long = |ending: &Ending| match ending {
        Ending::Expired => true,
        Ending::Closed { reason, .. } => reason == EXPIRED,
        _ => false,
    };
    let ended = step.events.iter().filter_map(|event| match &event.kind {
        EventKind::Ended { conversation, ending, .. } if too_long(ending) => {
            before.conversations.get(conversation)
        }
        _ => None,
    });
    let in_vain = ended.filter(|c| stands_still(before, c, step.entry.wall_ms));
    in_vain.map(|c| format!("{} waited too long in queues that were closed: {:?}", c.id, c.stage)).collect()
}
