//! Evaluates rules and runs their local actions. Each job is removed in its own transaction, so it happens exactly
//! once.

use super::context;
use super::enabled::EnabledRule;
use super::loop_limits::{self, Verdict};
use super::progress::Progress;
use crate::accounts::domains;
use crate::automations::connections::health;
use crate::automations::rule_runs::{RuleFailure, RuleRun, State};
use crate::automations::trigger_event::TriggerEvent;
use crate::base::computing::{Work, compute};
use crate::base::jobs;
use crate::conversations::threads;
use crate::delivery::outbox::Job;
use crate::maintenance::rerouting;
use crate::{Result, Store, Tx};
use flows::rule::Needs;

/// Evaluates the rules that an event triggers, in their order, and fires those whose condition holds. All conditions
/// see the state before the first action.
pub async fn decide(store: &Store, job: &Job, trigger_event: &TriggerEvent, base_url: &str) -> Result {
    let mut tx = store.begin().await?;
    let customer = lock_customer(&tx, trigger_event).await?;
    if !jobs::is_own(&tx, job).await? {
        return Ok(());
    }
    let replay = rerouting::of_event(&tx, trigger_event).await?;
    tx.set_replay(job.replay.or(replay));
    let rules = EnabledRule::triggered_by(&tx, trigger_event, job.created_at).await?;
    let holdings = test(&tx, trigger_event, &rules, base_url).await?;
    for (rule, holds) in rules.iter().zip(&holdings).filter(|(rule, _)| !rule.content.condition.is_empty()) {
        let rule_failure = holds.is_err().then_some(RuleFailure::Condition);
        health::record_rule_failure(&mut tx, &rule.id, health::CONDITION, rule_failure);
    }
    for (rule, holds) in rules.iter().zip(holdings).filter(|(_, holds)| *holds != Ok(false)) {
        let verdict = match &customer {
            Some(customer) => loop_limits::judge(&tx, &rule.id, trigger_event, customer).await?,
            None => Verdict::Admitted,
        };
        if verdict == Verdict::Dropped {
            continue;
        }
        let rule_run = new_rule_run(&tx, rule, trigger_event, customer.as_deref().unwrap_or_default());
        let mut progress = Progress::lock(&mut tx, rule_run, base_url).await?;
        match holds {
            _ if verdict == Verdict::Stopped => progress.rule_run.stop(),
            Err(error) => progress.rule_run.fail(&progress.cipher, &error),
            Ok(_) => {}
        }
        let is_due = progress.rule_run.state == State::Waiting;
        progress.begin(if is_due { &rule.content.actions } else { &[] }).await?;
    }
    jobs::finish(&tx, job).await?;
    tx.commit().await
}

/// Locks a trigger event's thread, and returns the key of its customer; none for a queue's.
async fn lock_customer(tx: &Tx, trigger_event: &TriggerEvent) -> Result<Option<String>> {
    if trigger_event.thread.is_empty() {
        return Ok(None);
    }
    loop_limits::customer(tx, &threads::lock(tx, &trigger_event.thread).await?).await.map(Some)
}

pub(super) fn new_rule_run(
    tx: &Tx,
    rule: &EnabledRule,
    trigger_event: &TriggerEvent,
    customer: &str,
) -> RuleRun {
    let mut rule_run = RuleRun::new(trigger_event, &rule.content.name, tx.now());
    (rule_run.rule, rule_run.customer) = (rule.id.clone(), customer.to_owned());
    rule_run
}

/// Whether each rule's condition holds, or else its error.
pub(super) async fn test(
    tx: &Tx,
    trigger_event: &TriggerEvent,
    rules: &[EnabledRule],
    base_url: &str,
) -> Result<Vec<std::result::Result<bool, String>>> {
    if rules.iter().all(|rule| rule.content.condition.is_empty()) {
        return Ok(vec![Ok(true); rules.len()]);
    }
    let needs = rules.iter().fold(Needs::default(), |needs, rule| needs | rule.content.condition_needs());
    let context = context::read(tx, trigger_event, needs, base_url).await?;
    let conditions: Vec<String> = rules.iter().map(|rule| rule.content.condition.clone()).collect();
    let has_patterns = conditions.iter().any(|condition| condition.contains("matches"));
    let evaluate = move || conditions.iter().map(|condition| context.holds(condition)).collect();
    if !has_patterns {
        return Ok(evaluate());
    }
    compute(&domains::get(tx, &trigger_event.domain).await?.account, Work::Runs, evaluate).await
}

/// Executes the action run with an id, which is a flow's tag, priority or note.
pub async fn run_flow_action(store: &Store, job: &Job, action_run: &str, base_url: &str) -> Result {
    let mut tx = store.begin().await?;
    tx.set_replay(job.replay);
    if let Some((mut progress, action_run)) = Progress::of_action_run(&mut tx, action_run, base_url).await?
        && action_run.state == State::Waiting
    {
        progress.start(vec![action_run]).await?;
    }
    jobs::finish(&tx, job).await?;
    tx.commit().await
}
