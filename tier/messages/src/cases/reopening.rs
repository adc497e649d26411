//! Opens a case again without a message through its channel, as after a reminder, a bounce or an import.

use crate::cases::row::Case;
use crate::cases::state::State;
use crate::cases::{changes, history, locking, notices, returning, shared_threads};
use crate::content::message::Draft;
use crate::conversations::conversation::{self, Origin};
use crate::conversations::{lifecycle, snoozes};
use crate::{Result, Tx};

/// Brings a locked case back to its owner, and adds a line with the cause. If it cannot have a conversation, it is open in
/// the lists without one.
#[store::boxed_future]
pub(crate) async fn resume(tx: &mut Tx, mut case: Case, cause: Draft) -> Result {
    if let Some(open) = locking::open_conversations(tx, &case).await?.pop() {
        case.point_at(&open);
        conversation::await_answer(tx, &open.id, tx.now()).await?;
        open.wake(tx);
        changes::refresh(tx, &mut case).await?;
    } else if case.is_reserved() {
        changes::refresh(tx, &mut case).await?;
    } else if let Some((config, mut thread)) = shared_threads::free_thread(tx, &case).await? {
        let id = case.id.clone();
        let next = lifecycle::return_to_owner(tx, &config, &mut thread, case, Origin::Outbound).await?;
        conversation::await_answer(tx, &next.id, tx.now()).await?;
        case = locking::lock(tx, &id).await?;
    } else {
        changes::enter(tx, &mut case, State::Open).await?;
        changes::save(tx, &mut case).await?;
    }
    notices::tell_followers(tx, &case, "").await?;
    history::append(tx, &case, cause).await
}

/// Lets a locked case await a reply, at the desk that has it or in an inbox. It routes nothing, sends no notice and
/// triggers no rule.
#[store::boxed_future]
pub(crate) async fn open_quietly(tx: &mut Tx, mut case: Case, cause: Draft) -> Result {
    if let Some(open) = locking::open_conversations(tx, &case).await?.pop() {
        case.point_at(&open);
        snoozes::end(tx, &open).await?;
        conversation::await_answer(tx, &open.id, tx.now()).await?;
        open.wake(tx);
    } else if case.state != State::Open {
        // The reports count a closed case as reopened too.
        if case.state == State::Closed {
            case.state = State::Solved;
        }
        changes::enter_quietly(tx, &mut case, State::Open).await?;
        returning::place_quietly(tx, &mut case).await?;
    }
    case.sla.0.awaits_since.get_or_insert(tx.now());
    changes::refresh(tx, &mut case).await?;
    history::append(tx, &case, cause).await
}
