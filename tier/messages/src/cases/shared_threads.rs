//! Lets two cases share a customer's e-mail thread, as after a split.
//!
//! A stored thread has one conversation at a time. So a case whose thread has passed to another case continues in a copy of
//! it, and the customer's reply goes to the case of the e-mail that it answers.

use crate::cases::locking;
use crate::cases::row::Case;
use crate::conversations::conversation::{self, Origin};
use crate::conversations::lifecycle;
use crate::conversations::threads::{self, Thread};
use crate::customers::{blocks, opt_outs};
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::{ConversationId, Result, Tx, new_id};

/// The thread in which a locked case without a live conversation can have another one. A call has none. Nor has a case on
/// another channel than e-mail, while the customer's thread is busy with another case.
pub(crate) async fn free_thread(tx: &mut Tx, case: &Case) -> Result<Option<(TouchpointConfig, Thread)>> {
    let (thread, latest) = conversation::lock(tx, &case.conversation).await?;
    let config = touchpoint_configs::get(tx, &thread.touchpoint).await?;
    let Some(config) = config.filter(|_| latest.is_written() && !latest.is_side) else { return Ok(None) };
    let is_own = thread.conversation == latest.id
        || conversation::get(tx, &thread.conversation).await?.case_id == case.id;
    if is_own || !config.capabilities()?.has_letters {
        return Ok((!thread.open).then_some((config, thread)));
    }
    tx.require_locks("a copy of a thread")?;
    let details = latest.details(tx, &thread)?;
    let mut copy = threads::create(tx, &new_id(), &thread.touchpoint, &thread.contact, &details).await?;
    threads::change(tx, &copy.id, |row| row.agent_address.clone_from(&thread.agent_address)).await?;
    opt_outs::bind(tx, &config, &mut copy, &details.reply_to).await?;
    Ok(Some((config, copy)))
}

/// The thread for a reply to an e-mail of a conversation, if that is not the conversation's own. It has a live conversation.
pub(crate) async fn redirect(
    tx: &mut Tx,
    thread: &Thread,
    answered: &ConversationId,
) -> Result<Option<Thread>> {
    if thread.is_open_for(answered) {
        return Ok(None);
    }
    let answered = conversation::get(tx, answered).await?;
    let Some(case) = locking::find(tx, &answered.case_id).await? else { return Ok(None) };
    let has_thread = case.conversation == thread.conversation;
    if has_thread || answered.is_side || !case.can_continue(tx.now()) {
        return Ok(None);
    }
    // A case that has moved to another channel, or was merged with another customer's, comes back in the thread of the reply.
    let present = threads::get(tx, &case.thread).await?;
    let reaches_same_address = present.touchpoint == thread.touchpoint
        && present.details(tx)?.reply_to == thread.details(tx)?.reply_to;
    if !reaches_same_address || blocks::of(tx, &thread.contact).await?.is_some() {
        return Ok(None);
    }
    tx.require_locks("a reply to another thread of a case")?;
    let case = locking::lock(tx, &case.id).await?;
    let own = threads::lock(tx, &case.thread).await?;
    if own.is_open_for(&case.conversation) {
        return Ok(Some(own));
    }
    let Some((config, mut own)) = free_thread(tx, &case).await? else { return Ok(None) };
    lifecycle::return_to_owner(tx, &config, &mut own, case, Origin::Inbound).await?;
    Ok(Some(own))
}
