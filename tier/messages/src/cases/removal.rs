//! Spam and deleted cases. Both leave the lists at once, can be restored for 30 days, and are then erased. Spam also leaves
//! the figures, and its sender is blocked.

use crate::cases::row::{Case, Removal};
use crate::cases::state::State;
use crate::cases::{changes, detaching, history, locking, reopening};
use crate::content::message::{Draft, Kind};
use crate::conversations::conversation::{Conversation, Stage};
use crate::customers::blocks;
use crate::reporting::facts;
use crate::{Result, Tx};

/// Removes a locked case, or restores it.
pub(crate) async fn set(tx: &mut Tx, mut case: Case, removal: Removal, by: &str) -> Result {
    tx.require_locks("the removal of a case")?;
    if removal == case.removal {
        return Ok(());
    }
    if removal == Removal::None {
        return restore(tx, case, by).await;
    }
    let open = locking::open_conversations(tx, &case).await?;
    detaching::check_no_call(&open)?;
    for live in &open {
        detaching::detach(tx, &mut case, &live.id).await?;
    }
    let now = tx.now();
    match case.state {
        State::Closed => {}
        State::Solved => case.closes_at = case.closes_at.min(Some(now)),
        State::Open | State::Pending | State::OnHold => {
            // If it is restored, its customer has been waiting all along.
            let reply_clock = (case.sla.awaits_since, case.sla.reply);
            changes::enter(tx, &mut case, State::Closed).await?;
            (case.sla.0.awaits_since, case.sla.0.reply) = reply_clock;
        }
    }
    case.removal = removal;
    case.removed_at.get_or_insert(now);
    changes::refresh(tx, &mut case).await?;
    history::add(tx, &case, &format!("case_{}", removal.word()), by, "").await?;
    if removal == Removal::Spam {
        if blocks::of(tx, &case.contact).await?.is_none_or(|block| block.until.is_some()) {
            blocks::add(tx, &case.contact, 0, by).await?;
        }
        facts::cases::forget(tx, &case).await?;
        for ended in
            locking::conversations(tx, &case.id).await?.iter().filter(|one| one.stage == Stage::Ended)
        {
            facts::forget(tx, &ended.id).await?;
        }
    }
    Ok(())
}

/// A case that its removal has closed opens again.
async fn restore(tx: &mut Tx, mut case: Case, by: &str) -> Result {
    let was_unsolved = case.state == State::Closed && case.removed_at == Some(case.state_since);
    // An earlier block had another reason.
    let block = blocks::of(tx, &case.contact).await?;
    if case.removal == Removal::Spam && block.is_some_and(|block| Some(block.at) >= case.removed_at) {
        blocks::lift(tx, &case.contact).await?;
    }
    (case.removal, case.removed_at) = (Removal::None, None);
    let line = Draft::event(Kind::Event, "case_restored", by, "");
    if was_unsolved {
        return reopening::resume(tx, case, line).await;
    }
    changes::refresh(tx, &mut case).await?;
    history::append(tx, &case, line).await
}

/// Takes a conversation that has just ended out of the figures, if its case has been marked as spam.
pub(crate) async fn forget_if_spam(tx: &Tx, conversation: &Conversation) -> Result {
    let case = locking::lock_of(tx, conversation).await?;
    if case.is_some_and(|case| case.removal == Removal::Spam) {
        tx.require_locks("the facts of spam")?;
        facts::forget(tx, &conversation.id).await?;
    }
    Ok(())
}
