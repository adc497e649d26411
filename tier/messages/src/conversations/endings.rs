//! The end of the contact with a customer, and of a conversation that the cluster does not have.

use crate::automations::trigger_event::Event;
use crate::automations::triggers;
use crate::cases::tracking::{self, End};
use crate::content::message::{self, Draft, Kind};
use crate::conversations::conversation::{self, Conversation, Ending, Stage};
use crate::conversations::threads::{self, Thread};
use crate::voice::call_record;
use crate::{Result, Tx};

/// Ends the contact with the customer: the next message starts a new conversation.
pub(crate) async fn end_contact(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &Conversation,
    notice: &str,
) -> Result {
    end_contact_with(tx, thread, conversation, Draft::event(Kind::Notice, notice, "", "")).await
}

/// Ends the contact with a given notice. A call gets its outcome in place of the notice.
#[store::boxed_future]
pub(crate) async fn end_contact_with(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &Conversation,
    notice: Draft,
) -> Result {
    close_thread(tx, thread, conversation, notice).await?;
    tracking::end(tx, conversation, End::Deliberate).await
}

/// Ends a contact that the cluster has refused or lost. That solves no case.
pub(crate) async fn interrupt(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &Conversation,
    notice: &str,
) -> Result {
    close_thread(tx, thread, conversation, Draft::event(Kind::Notice, notice, "", "")).await?;
    tracking::end(tx, conversation, End::Interrupted).await
}

/// Ends the contact, and leaves the case to the caller.
pub(crate) async fn close_without_case(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &Conversation,
) -> Result {
    close_thread(tx, thread, conversation, Draft::event(Kind::Notice, "ended", "", "")).await
}

async fn close_thread(
    tx: &mut Tx,
    thread: &mut Thread,
    conversation: &Conversation,
    notice: Draft,
) -> Result {
    let was_open = std::mem::take(&mut thread.open);
    threads::change(tx, &thread.id, |row| row.open = false).await?;
    conversation::change(tx, &conversation.id, |row| {
        row.waits_since = None;
        row.answered_at = None;
        row.snoozed_until = None;
    })
    .await?;
    let notice = if conversation.is_call {
        let call = call_record::close(tx, conversation).await?;
        if was_open {
            crate::accounts::daily_limits::count_call_minutes(tx, &call).await?;
        }
        call.ending()
    } else {
        notice
    };
    message::append(tx, thread, conversation, notice).await.map(drop)
}

/// Ends a conversation that the cluster does not have.
pub(crate) async fn end_unrouted(tx: &mut Tx, conversation: &mut Conversation, ending: Ending) -> Result {
    end_unseen(tx, conversation, ending).await?;
    triggers::fire(tx, conversation, Event::Ended, tx.now()).await
}

/// Ends a conversation that only holds a message, and whose start triggered no rule.
pub(crate) async fn end_unseen(tx: &mut Tx, conversation: &mut Conversation, ending: Ending) -> Result {
    (conversation.stage, conversation.ended_at, conversation.ending) = (Stage::Ended, Some(tx.now()), ending);
    conversation.save(tx).await
}
