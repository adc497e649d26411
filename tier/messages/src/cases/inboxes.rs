//! The inboxes that list a case: that of its owner, or those of its queues.

use crate::Tx;
use crate::base::signals::Topic;
use crate::cases::row::Case;
use crate::cases::state::State;
use crate::conversations::conversation_row::{Conversation, Stage};
use crate::sql::Json;

/// The inboxes in which a case belongs. `live` is its latest conversation, if that takes the customer's messages.
///
/// Work that is offered to agents is listed only if it is an e-mail, so that chats keep their order and their pace.
pub(crate) fn of(case: &Case, live: Option<&Conversation>) -> Vec<String> {
    if case.state != State::Open || !case.is_waiting {
        return Vec::new();
    }
    let is_routed = |live: &Conversation| matches!(live.stage, Stage::Queued | Stage::Offered);
    match live {
        Some(live) if live.stage != Stage::Inbox && !(is_routed(live) && live.can_wait()) => Vec::new(),
        _ if case.is_reserved() => vec![case.owner.clone()],
        Some(live) if live.stage == Stage::Inbox || live.channel.has_letters() => live.queues.0.clone(),
        Some(_) => Vec::new(),
        None if case.queue.is_empty() => Vec::new(),
        None => vec![case.queue.clone()],
    }
}

/// Wakes the desks that list a case.
pub(crate) fn wake_row(tx: &Tx, case: &Case) {
    if !case.inboxes.is_empty() {
        tx.wake(Topic::InboxRow(&case.conversation));
        case.inboxes.iter().for_each(|inbox| tx.wake(Topic::Inbox(inbox)));
    }
}

/// Lists a case in other inboxes.
pub(crate) fn set(tx: &Tx, case: &mut Case, inboxes: Vec<String>) {
    if *case.inboxes != inboxes {
        wake_row(tx, case);
        tx.wake(Topic::InboxCounts(&case.domain));
        case.inboxes = Json(inboxes);
    }
}
