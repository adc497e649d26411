//! Ends a conversation while its case goes on, or goes away.

use crate::cases::row::{Case, Reservation};
use crate::cases::state::State;
use crate::cases::{changes, locking};
use crate::conversations::conversation::{self, Conversation, Ending, Stage};
use crate::conversations::endings;
use crate::delivery::outbox::{self, Task};
use crate::self_service::runs::{self, RunEvent};
use crate::{ConversationId, Error, Result, Tx};

/// A change of a case must not hang up on its customer.
pub(crate) fn check_no_call(open: &[Conversation]) -> Result {
    if open.iter().all(Conversation::is_written) {
        return Ok(());
    }
    Err(Error::conflict(wording!("case_has_call", "this case has a call under way: end that first")))
}

/// Ends a live conversation of a locked case, which stays as it is. The caller saves the case.
pub(crate) async fn detach(tx: &mut Tx, case: &mut Case, id: &ConversationId) -> Result {
    let (mut thread, mut live) = conversation::lock(tx, id).await?;
    endings::close_without_case(tx, &mut thread, &live).await?;
    runs::note(tx, &mut thread, &mut live, RunEvent::Left).await?;
    if case.reservation == Reservation::Moving {
        case.reservation = Reservation::Assigned;
    }
    if live.stage == Stage::Flow {
        return endings::end_unrouted(tx, &mut live, Ending::Automatic).await;
    }
    live.wake(tx);
    outbox::push(tx, &live, Task::EndWithCase(State::Open)).await
}

/// Follows the cluster's refusal to move a conversation with its case, as after too many transfers. The case then waits
/// without it, so that the move takes effect all the same.
pub async fn follow_refused_move(tx: &mut Tx, id: &ConversationId) -> Result {
    let mut case = locking::lock(tx, &conversation::get(tx, id).await?.case_id).await?;
    let open = locking::open_conversations(tx, &case).await?;
    if !case.is_waiting || !open.iter().any(|live| live.id == *id && live.can_wait()) {
        return Ok(());
    }
    detach(tx, &mut case, id).await?;
    changes::refresh(tx, &mut case).await
}
