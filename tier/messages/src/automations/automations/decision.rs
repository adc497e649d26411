//! The jobs of rules that need the store alone. Each is one transaction with its own removal, and so happens once.

use super::armed::Armed;
use super::bounds::{self, Verdict};
use super::context;
use super::progress::Progress;
use crate::automations::connections::health;
use crate::automations::firings::{Firing, Obstacle, State};
use crate::automations::occasion::Occasion;
use crate::base::jobs;
use crate::conversations::threads;
use crate::delivery::outbox::Job;
use crate::maintenance::replays;
use crate::{Result, Store, Tx};
use flows::rule::Needs;

/// Tests the rules that an occasion sets off, in their order, and fires those whose condition holds. All conditions see
/// the state before the first action.
pub async fn decide(store: &Store, job: &Job, occasion: &Occasion, base_url: &str) -> Result {
    let mut tx = store.begin().await?;
    let customer = lock_customer(&tx, occasion).await?;
    if !jobs::is_own(&tx, job).await? {
        return Ok(());
    }
    let replay = replays::of_event(&tx, occasion).await?;
    tx.set_replay(job.replay.or(replay));
    let rules = Armed::set_off_by(&tx, occasion, job.created_at).await?;
    let holdings = test(&tx, occasion, &rules, base_url).await?;
    for (rule, holds) in rules.iter().zip(&holdings).filter(|(rule, _)| !rule.content.condition.is_empty()) {
        let obstacle = holds.is_err().then_some(Obstacle::Condition);
        health::record_obstacle(&mut tx, &rule.id, health::CONDITION, obstacle);
    }
    for (rule, holds) in rules.iter().zip(holdings).filter(|(_, holds)| *holds != Ok(false)) {
        let verdict = match &customer {
            Some(customer) => bounds::judge(&tx, &rule.id, occasion, customer).await?,
            None => Verdict::Admitted,
        };
        if verdict == Verdict::Dropped {
            continue;
        }
        let firing = new_firing(&tx, rule, occasion, customer.as_deref().unwrap_or_default());
        let mut progress = Progress::lock(&mut tx, firing, base_url).await?;
        match holds {
            _ if verdict == Verdict::Stopped => progress.firing.stop(),
            Err(error) => progress.firing.fail(&progress.seal, &error),
            Ok(_) => {}
        }
        let is_due = progress.firing.state == State::Waiting;
        progress.begin(if is_due { &rule.content.actions } else { &[] }).await?;
    }
    jobs::finish(&tx, job).await?;
    tx.commit().await
}

/// Locks an occasion's thread, and returns the key of its customer; none for a queue's.
async fn lock_customer(tx: &Tx, occasion: &Occasion) -> Result<Option<String>> {
    if occasion.thread.is_empty() {
        return Ok(None);
    }
    bounds::customer(tx, &threads::lock(tx, &occasion.thread).await?).await.map(Some)
}

pub(super) fn new_firing(tx: &Tx, rule: &Armed, occasion: &Occasion, customer: &str) -> Firing {
    let mut firing = Firing::new(occasion, &rule.content.name, tx.now());
    (firing.rule, firing.customer) = (rule.id.clone(), customer.to_owned());
    firing
}

/// Whether each rule's condition holds, or else its error.
pub(super) async fn test(
    tx: &Tx,
    occasion: &Occasion,
    rules: &[Armed],
    base_url: &str,
) -> Result<Vec<std::result::Result<bool, String>>> {
    if rules.iter().all(|rule| rule.content.condition.is_empty()) {
        return Ok(vec![Ok(true); rules.len()]);
    }
    let needs = rules.iter().fold(Needs::default(), |needs, rule| needs | rule.content.condition_needs());
    let context = context::read(tx, occasion, needs, base_url).await?;
    Ok(rules.iter().map(|rule| context.holds(&rule.content.condition)).collect())
}

/// Does the deed with an id, which is a flow's tag, priority or note.
pub async fn act(store: &Store, job: &Job, deed: &str, base_url: &str) -> Result {
    let mut tx = store.begin().await?;
    tx.set_replay(job.replay);
    if let Some((mut progress, deed)) = Progress::of_deed(&mut tx, deed, base_url).await?
        && deed.state == State::Waiting
    {
        progress.start(vec![deed]).await?;
    }
    jobs::finish(&tx, job).await?;
    tx.commit().await
}
