//! Queues the action of a flow step as a rule run.

use super::action_run::ActionRun;
use super::encryption::LogCipher;
use super::idempotency_keys::RequestKeys;
use super::rule_run::RuleRun;
use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::base::jobs;
use crate::conversations::conversation::Conversation;
use crate::conversations::threads::Thread;
use crate::delivery::delivery_status;
use crate::delivery::outbox::Task;
use crate::{Result, Tx};
use flows::action::Action;
use flows::facts::Variables;

/// A step of a flow that does an action.
pub struct Step<'a> {
    /// The flow's id.
    pub flow: &'a str,
    /// The action, with its connection named by id.
    pub action: Action,
    /// The flow run's variables at this step.
    pub variables: &'a Variables,
    /// The run's turn, if it waits for the action run.
    pub turn: Option<i64>,
}

/// Queues a step's action in a locked thread. Even a tag is left to a job, whose end may be the run's next input.
pub async fn queue_for_flow(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    step: Step<'_>,
) -> Result {
    let trigger_event = TriggerEvent::present(tx, conversation, Event::Flow).await?;
    let name: Option<String> = tx.one("SELECT name FROM flow WHERE id = $1", args![step.flow]).await?;
    let mut rule_run = RuleRun::new(&trigger_event, &name.unwrap_or_default(), tx.now());
    (rule_run.flow, rule_run.turn) = (step.flow.to_owned(), step.turn);
    rule_run.set_variables(&LogCipher::of_thread(tx, thread)?, step.variables);
    rule_run.insert(tx).await?;

    let mut action_run = ActionRun::new(&rule_run, 0);
    if step.action.connection().is_some() {
        action_run.request_key =
            RequestKeys::of_flow(tx, &rule_run, step.variables).await?.key(tx, 0, &step.action);
    }
    action_run.queue(tx, &rule_run, step.action, "").await?;
    if action_run.is_local() {
        let task = Task::RunLocalAction(action_run.id);
        let place = task.place_for(tx, &trigger_event, &trigger_event.domain).await?;
        jobs::push(tx, &place, &task, None).await?;
    } else {
        jobs::release(tx, &action_run.job).await?;
    }
    delivery_status::next_change(tx, thread).await.map(drop)
}
