//! Triggers rules. The job that evaluates them is queued in the transaction of the event itself, so there is exactly
//! one.
//!
//! An event for which no rule exists costs no query. All threads here are locked.

use crate::automations::trigger_event::{Event, TriggerEvent, Undelivered};
use crate::base::jobs;
use crate::conversations::conversation::{self, Conversation};
use crate::delivery::outbox::Task;
use crate::{ConversationId, Result, ThreadId, Tx};

/// Records an event of a conversation, which is in the state that the event has left.
pub(crate) async fn fire(tx: &mut Tx, conversation: &Conversation, event: Event, at: i64) -> Result {
    if conversation.is_enquiry {
        return Ok(());
    }
    raise(tx, TriggerEvent::of(conversation, event, at)).await
}

/// Records that a message has not arrived. A notice that an app has missed is no such message.
pub(crate) async fn fire_undelivered(tx: &mut Tx, thread: &ThreadId, number: i64, cause: &str) -> Result {
    let sql = "SELECT conversation FROM message WHERE thread = $1 AND number = $2 AND kind = 'text'";
    let Some(id) = tx.one::<ConversationId>(sql, args![thread, number]).await? else { return Ok(()) };
    let trigger_event = TriggerEvent::of(&conversation::get(tx, &id).await?, Event::DeliveryFailed, tx.now());
    let undelivered = Some(Undelivered { number, cause: cause.to_owned() });
    raise(tx, TriggerEvent { undelivered, ..trigger_event }).await
}

/// Queues the evaluation of an event, if a rule waits for it.
pub(crate) async fn raise(tx: &mut Tx, trigger_event: TriggerEvent) -> Result {
    let sql = "SELECT MIN(armed_at) FROM rule WHERE domain = $1 AND event = $2 AND is_enabled = 1";
    let armed_at: Option<Option<i64>> =
        tx.cached().one(sql, args![trigger_event.domain, trigger_event.event.word()]).await?;
    if armed_at.flatten().is_some_and(|armed_at| armed_at <= trigger_event.enabled_before(tx.now())) {
        // A conversation's first message is stored after its start.
        tx.write_last("decisions".to_owned(), |tx| Box::pin(queue(tx, trigger_event)));
    }
    Ok(())
}

async fn queue(tx: &mut Tx, trigger_event: TriggerEvent) -> Result {
    let task = Task::EvaluateRules(Box::new(trigger_event.clone().with_last_number(tx).await?));
    let place = task.place_for(tx, &trigger_event, &trigger_event.domain).await?;
    jobs::push(tx, &place, &task, None).await
}
