//! Manual operations on rule runs: start one, retry an action, or stop the runs of a rule.

use super::enabled::EnabledRule;
use super::evaluation;
use super::loop_limits::{self, PER_CONVERSATION_MAX, PER_CUSTOMER_MAX, Verdict};
use super::progress::Progress;
use crate::automations::rule_runs::{ActionRun, State};
use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::base::jobs::{HELD_UNTIL, Queued};
use crate::conversations::conversation;
use crate::delivery::outbox::Lane;
use crate::sql::Json;
use crate::{ConversationId, Error, Result, Tx};
use flows::action::Action;

async fn enabled(tx: &Tx, rule: &str) -> Result<EnabledRule> {
    let is_off = || wording!("rule_is_off", "this rule is disabled or deleted: only an enabled rule runs");
    EnabledRule::find(tx, rule).await?.ok_or_else(|| Error::conflict(is_off()))
}

/// Runs a rule for a conversation as it is now, in the name of a user, and returns the rule run's id.
pub async fn run_manually(
    tx: &mut Tx,
    rule: &str,
    conversation: &ConversationId,
    user: &str,
    base_url: &str,
) -> Result<String> {
    run_those(tx, rule, conversation, user, base_url, |_| true).await
}

/// The same for some of the rule's actions.
pub(super) async fn run_those(
    tx: &mut Tx,
    rule: &str,
    conversation: &ConversationId,
    user: &str,
    base_url: &str,
    is_wanted: fn(&Action) -> bool,
) -> Result<String> {
    let (thread, conversation) = conversation::lock(tx, conversation).await?;
    let rule = enabled(tx, rule).await?;
    let trigger_event = TriggerEvent::present(tx, &conversation, Event::Manual).await?;
    if evaluation::test(tx, &trigger_event, std::slice::from_ref(&rule), base_url).await? != [Ok(true)] {
        return Err(condition_not_met());
    }
    let customer = loop_limits::customer(tx, &thread).await?;
    if loop_limits::judge(tx, &rule.id, &trigger_event, &customer).await? != Verdict::Admitted {
        let (per_conversation, per_hour) = (PER_CONVERSATION_MAX, PER_CUSTOMER_MAX);
        return Err(Error::conflict(wording!(
            "fired_too_often",
            "a rule runs at most {per_conversation} times for a conversation, and {per_hour} times an hour for a contact",
            per_conversation,
            per_hour
        )));
    }
    let mut rule_run = evaluation::new_rule_run(tx, &rule, &trigger_event, &customer);
    user.clone_into(&mut rule_run.fired_by);
    let mut progress = Progress::lock(tx, rule_run, base_url).await?;
    progress.begin_those(&rule.content.actions, is_wanted).await?;
    Ok(progress.rule_run.id)
}

pub(super) fn condition_not_met() -> Error {
    Error::conflict(wording!(
        "condition_not_met",
        "this conversation does not meet the rule's condition, so nothing was done"
    ))
}

/// Queues a domain's failed or unclear action run again; false for any other.
///
/// It takes the action as its rule has it now, and builds its request again, so that a fixed rule helps. It goes behind
/// the requests that its conversation has waiting.
pub async fn retry(tx: &mut Tx, domain: &str, action_run: &str, base_url: &str) -> Result<bool> {
    let Some((mut progress, mut action_run)) = Progress::of_action_run(tx, action_run, base_url).await?
    else {
        return Ok(false);
    };
    if action_run.domain != domain || !matches!(action_run.state, State::Failed | State::Unclear) {
        return Ok(false);
    }
    let action = match action_run.rule.as_str() {
        "" => action_run.action.0.clone(),
        rule => {
            let sql = "SELECT action FROM deed WHERE firing = $1 AND id <> $2";
            let others: Vec<Json<Action>> =
                progress.tx.all(sql, args![action_run.rule_run, action_run.id]).await?;
            successor(&action_run, &enabled(progress.tx, rule).await?.content.actions, &others)?.clone()
        }
    };
    if action != *action_run.action {
        action_run.edition += 1;
    }
    let sql = "SELECT id FROM deed WHERE firing = $1 AND position < $2 AND state = 'waiting'
        ORDER BY position DESC LIMIT 1";
    let before: String =
        progress.tx.one(sql, args![action_run.rule_run, action_run.position]).await?.unwrap_or_default();
    action_run.queue(progress.tx, &progress.rule_run, action, &before).await?;
    progress.start(Vec::from_iter(before.is_empty().then_some(action_run))).await.map(|()| true)
}

/// Finds an action run's action in the edited rule: the same action, the one of its kind at its position, or the only
/// one of its kind. Actions that belong to another action run of the same rule run are skipped.
fn successor<'a>(
    action_run: &ActionRun,
    actions: &'a [Action],
    others: &[Json<Action>],
) -> Result<&'a Action> {
    let is_alike = |action: &&Action| {
        action.kind() == action_run.kind && !others.iter().any(|other| other.0 == **action)
    };
    let same = actions.iter().find(|action| **action == *action_run.action);
    let in_place = actions.get(action_run.position as usize).filter(is_alike);
    let only = actions.iter().find(is_alike).filter(|_| actions.iter().filter(is_alike).count() == 1);
    same.or(in_place).or(only).ok_or_else(|| {
        Error::conflict(wording!(
            "action_is_gone",
            "the rule no longer has this action, so it cannot be retried"
        ))
    })
}

/// Ends the pauses of a rule's action runs. If it was disabled or deleted, they then fail without a request.
pub async fn wake_action_runs(tx: &mut Tx, rule: &str) -> Result {
    tx.wake(Queued(Lane::Automation.word()));
    let sql = format!(
        "UPDATE job SET due_at = $2 WHERE id IN (SELECT id FROM job
            WHERE id IN (SELECT d.job FROM firing f JOIN deed d ON d.firing = f.id WHERE f.rule = $1 AND f.state = 'waiting')
            AND is_running = 0 AND due_at > $2 AND due_at < $3 {})",
        tx.dialect.locking("FOR UPDATE SKIP LOCKED")
    );
    tx.run(&sql, args![rule, tx.now(), HELD_UNTIL]).await
}
