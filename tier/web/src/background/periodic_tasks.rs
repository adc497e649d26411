//! Periodic tasks. Each runs by itself, so one that fails or hangs stops no other.

use crate::{Result, Tier};
use futures::FutureExt;
use futures::future::BoxFuture;
use messages::Store;
use messages::accounts::domains::{self, Domain};
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;

const CLEAN_UP_EVERY: Duration = Duration::from_secs(600);

/// Runs a task now, and again after each pause. Its name labels its metric.
pub(super) fn repeat<F: Future<Output = Result> + Send + 'static>(
    tier: &Arc<Tier>,
    task: &'static str,
    pause: Duration,
    work: impl Fn(Arc<Tier>) -> F + Send + 'static,
) {
    let own = Arc::clone(tier);
    tier.spawn(async move {
        loop {
            own.activity.start_task(task);
            let round = AssertUnwindSafe(work(Arc::clone(&own)));
            let outcome = round.catch_unwind().await;
            own.activity.end_task(task, matches!(outcome, Ok(Ok(()))));
            match outcome {
                Ok(Ok(())) => {}
                Ok(Err(problem)) => tracing::warn!(task, %problem, "upkeep failed, and will be retried"),
                Err(_) => tracing::error!(task, "upkeep failed with a panic, and will be retried"),
            }
            tokio::time::sleep(pause).await;
        }
    });
}

/// Repeats a clean-up of the whole store.
pub(super) fn clean_up(
    tier: &Arc<Tier>,
    task: &'static str,
    work: fn(&Store) -> BoxFuture<'_, messages::Result>,
) {
    repeat(tier, task, CLEAN_UP_EVERY, move |tier| async move {
        tier.load.yield_to_conversations().await;
        Ok(work(&tier.store).await?)
    });
}

/// Repeats a clean-up for each account's id. If it fails for one, the others still get their turn.
pub(super) fn clean_up_accounts<F: Future<Output = Result> + Send + 'static>(
    tier: &Arc<Tier>,
    task: &'static str,
    work: impl Fn(Store, String) -> F + Copy + Send + Sync + 'static,
) {
    repeat(tier, task, CLEAN_UP_EVERY, move |tier| async move {
        let mut outcome: Result = Ok(());
        for (account, _) in domains::accounts(&tier.store).await? {
            tier.load.yield_to_conversations().await;
            outcome = outcome.and(work(tier.store.clone(), account).await);
        }
        outcome
    });
}

/// Repeats a clean-up for each domain. If it fails in one, the others still get their turn.
pub(super) fn clean_up_domains<F: Future<Output = Result> + Send + 'static>(
    tier: &Arc<Tier>,
    task: &'static str,
    work: fn(Store, Domain) -> F,
) {
    clean_up_accounts(tier, task, move |store, account| async move {
        let mut outcome: Result = Ok(());
        for domain in domains::list(&store, &account).await? {
            let id = domain.id.clone();
            if let Err(problem) = work(store.clone(), domain).await {
                tracing::warn!(task, domain = id, %problem, "upkeep failed in a domain");
                outcome = Err(problem);
            }
        }
        outcome
    });
}
