//! Conversations that their owner has snoozed. Meanwhile they use as much capacity as idle ones.

use crate::accounts::cluster_config;
use crate::base::due_work::page_in_turns;
use crate::base::limits::PAGE;
use crate::base::refusals;
use crate::content::message::{self, Draft, Kind};
use crate::conversations::{agent_actions, conversation};
use crate::delivery::outbox::{self, Task};
use crate::{ConversationId, DAY_MS, Error, Result, Store, Tx};

const DAYS_MAX: i64 = 30;

/// Snoozes a conversation until a time. Without a time, it ends the snooze.
pub async fn set(tx: &mut Tx, id: &ConversationId, agent: &str, until: Option<i64>) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    agent_actions::check_serves(tx, &thread, &conversation, agent).await?;
    if conversation.is_call {
        return Err(refusals::not_for_calls());
    }
    thread.wake(tx);
    conversation.wake(tx);
    let Some(until) = until else { return end(tx, &conversation).await };
    if until <= tx.now() || until > tx.now() + DAYS_MAX * DAY_MS {
        let days = DAYS_MAX;
        return Err(Error::invalid(wording!(
            "bad_snooze",
            "choose a time within the next {days} days",
            days
        )));
    }
    let idle_due = (!conversation.idle).then(|| tx.now());
    // The customer's silence is expected now.
    conversation::change(tx, id, |row| {
        row.snoozed_until = Some(until);
        row.idle_due = idle_due;
        row.answered_at = None;
        row.warned_at = None;
    })
    .await?;
    let event =
        Draft::event(Kind::Event, "snoozed", &cluster_config::name(tx, agent).await?, &until.to_string());
    message::append(tx, &thread, &conversation, event).await.map(drop)
}

/// Ends the snooze of a locked conversation, if it has one.
pub(crate) async fn end(tx: &mut Tx, conversation: &conversation::Conversation) -> Result {
    if conversation.snoozed_until.is_none() {
        return Ok(());
    }
    if conversation.idle {
        outbox::push(tx, conversation, Task::Wake).await?;
    }
    conversation::change(tx, &conversation.id, conversation::Conversation::end_rest).await
}

/// Brings back a page of conversations whose time has come. True if there may be more.
pub async fn wake_due(store: &Store) -> Result<bool> {
    let sql = page_in_turns("SELECT id, domain AS owner, snoozed_until AS due_at FROM conversation");
    let due: Vec<ConversationId> = store.all(&sql, args![store.now()]).await?;
    for id in &due {
        let mut tx = store.begin().await?;
        let (thread, conversation) = conversation::lock(&tx, id).await?;
        if conversation.snoozed_until.is_some_and(|until| until <= tx.now()) {
            end(&mut tx, &conversation).await?;
            conversation::await_answer(&tx, id, tx.now()).await?;
            conversation.wake(&tx);
            let event = Draft::event(Kind::Event, "snooze_ended", "", "");
            message::append(&mut tx, &thread, &conversation, event).await?;
        }
        tx.commit().await?;
    }
    Ok(due.len() == PAGE)
}
