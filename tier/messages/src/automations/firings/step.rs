//! The firing of a flow's step.

use super::deed::Deed;
use super::firing::Firing;
use super::request_keys::RequestKeys;
use super::seal::Seal;
use crate::automations::occasion::{Event, Occasion};
use crate::base::jobs;
use crate::conversations::conversations::Conversation;
use crate::conversations::threads::Thread;
use crate::delivery::deliveries;
use crate::delivery::outbox::Task;
use crate::{Result, Tx};
use flows::action::Action;
use flows::facts::Variables;

/// A step of a flow that does an action.
pub struct Step<'a> {
    /// The flow's id.
    pub flow: &'a str,
    /// With its connection's id.
    pub action: Action,
    /// The run's, at this step.
    pub variables: &'a Variables,
    /// The run's turn, if it waits for the deed.
    pub turn: Option<i64>,
}

/// Queues a step's action in a locked thread. Even a tag is left to a job, whose end may be the run's next input.
pub async fn queue_for_flow(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    step: Step<'_>,
) -> Result {
    let occasion = Occasion::present(tx, conversation, Event::Flow).await?;
    let name: Option<String> = tx.one("SELECT name FROM flow WHERE id = $1", args![step.flow]).await?;
    let mut firing = Firing::new(&occasion, &name.unwrap_or_default(), tx.now());
    (firing.flow, firing.turn) = (step.flow.to_owned(), step.turn);
    firing.set_variables(&Seal::of_thread(tx, thread)?, step.variables);
    firing.insert(tx).await?;

    let mut deed = Deed::new(&firing, 0);
    if step.action.connection().is_some() {
        deed.request_key = RequestKeys::of_flow(tx, &firing, step.variables).await?.key(tx, 0, &step.action);
    }
    deed.queue(tx, &firing, step.action, "").await?;
    if deed.is_local() {
        let task = Task::Act(deed.id);
        let place = task.place_for(tx, &occasion, &occasion.domain).await?;
        jobs::push(tx, &place, &task, None).await?;
    } else {
        jobs::release(tx, &deed.job).await?;
    }
    deliveries::next_change(tx, thread).await.map(drop)
}
