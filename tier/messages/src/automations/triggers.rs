//! Triggers rules. The job that evaluates them is queued in the transaction of the event itself, so there is exactly
//! one.
//!
//! An event for which no rule exists costs no query. All threads here are locked.

use crate::automations::trigger_event::{Event, TriggerEvent, Undelivered};
use crate::base::jobs;
use crate::conversations::conversation::Conversation;
use crate::delivery::outbox::Task;
use crate::maintenance::rerouting;
use crate::{Result, Tx};

/// Records an event of a conversation, which is in the state that the event has left.
pub(crate) async fn fire(tx: &mut Tx, conversation: &Conversation, event: Event, at: i64) -> Result {
    if conversation.is_enquiry {
        return Ok(());
    }
    raise(tx, TriggerEvent::of(conversation, event, at)).await
}

/// Records that a message has not arrived.
pub(crate) async fn fire_undelivered(
    tx: &mut Tx,
    conversation: &Conversation,
    number: i64,
    cause: &str,
) -> Result {
    let trigger_event = TriggerEvent::of(conversation, Event::DeliveryFailed, tx.now());
    let undelivered = Some(Undelivered { number, cause: cause.to_owned() });
    raise(tx, TriggerEvent { undelivered, ..trigger_event }).await
}

/// The rules whose action a transaction is running.
#[derive(Default)]
struct Causes(Vec<String>);

/// Sets the rules that the following events of a transaction are caused by.
pub(crate) fn set_causes(tx: &Tx, rules: Vec<String>) {
    tx.with_notes(|causes: &mut Causes| causes.0 = rules);
}

/// Queues the evaluation of an event, if a rule waits for it.
#[store::boxed_future]
pub(crate) async fn raise(tx: &mut Tx, mut trigger_event: TriggerEvent) -> Result {
    let sql = "SELECT event, MIN(armed_at) FROM rule WHERE domain = $1 AND is_enabled = 1 GROUP BY event";
    let armed = tx.cached().even_if_empty().all::<(String, i64)>(sql, args![trigger_event.domain]).await?;
    let enabled_before = trigger_event.enabled_before(tx.now());
    if armed
        .iter()
        .any(|(event, armed_at)| event == trigger_event.event.word() && *armed_at <= enabled_before)
    {
        trigger_event.caused_by = tx.with_notes(|causes: &mut Causes| causes.0.clone()).unwrap_or_default();
        // A conversation's first message is stored after its start.
        tx.write_last("decisions".to_owned(), |tx| Box::pin(queue(tx, trigger_event)));
    }
    Ok(())
}

async fn queue(tx: &mut Tx, trigger_event: TriggerEvent) -> Result {
    if rerouting::is_lost(tx, &trigger_event.conversation).await? {
        return Ok(());
    }
    let task = Task::EvaluateRules(Box::new(trigger_event.clone().with_last_number(tx).await?));
    let place = task.place_for(tx, &trigger_event, &trigger_event.domain).await?;
    jobs::push(tx, &place, &task, None).await
}
