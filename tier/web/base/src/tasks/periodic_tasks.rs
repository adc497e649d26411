//! Periodic tasks. Each runs by itself, so one that fails or hangs stops no other.

use crate::{Result, Tier};
use futures::future::BoxFuture;
use futures::{FutureExt, TryFutureExt};
use messages::Store;
use messages::accounts::domains::{self, Domain};
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Mutex;

const CLEAN_UP_EVERY: Duration = Duration::from_secs(600);

tokio::task_local! {
    /// The domains to which a test has limited the current round. A regular round covers all.
    pub static ONLY_DOMAINS: Vec<Domain>;
}

/// A round of a task. It returns the time by which to lengthen the next pause.
type Work = Box<dyn Fn(Arc<Tier>) -> BoxFuture<'static, Result<Duration>> + Send>;

pub struct PeriodicTask {
    /// It labels the task's metric.
    pub name: &'static str,
    /// Locked during a round, so that a round which a test asks for follows the regular one.
    work: Mutex<Work>,
}

impl PeriodicTask {
    /// Runs one round, and returns the time by which to lengthen the next pause.
    pub async fn run(&self, tier: &Arc<Tier>) -> Duration {
        let task = self.name;
        let work = self.work.lock().await;
        tier.activity.start_task(task);
        let round = AssertUnwindSafe(work(Arc::clone(tier)));
        let outcome = round.catch_unwind().await;
        tier.activity.end_task(task, matches!(outcome, Ok(Ok(_))));
        match outcome {
            Ok(Ok(extra_pause)) => return extra_pause,
            Ok(Err(problem)) => tracing::warn!(task, %problem, "upkeep failed, and will be retried"),
            Err(_) => tracing::error!(task, "upkeep failed with a panic, and will be retried"),
        }
        Duration::ZERO
    }
}

/// Runs a task now, and again after each pause.
pub fn repeat<F: Future<Output = Result> + Send + 'static>(
    tier: &Arc<Tier>,
    name: &'static str,
    pause: Duration,
    work: impl Fn(Arc<Tier>) -> F + Send + 'static,
) {
    repeat_with_extra_pause(tier, name, pause, move |tier| work(tier).map_ok(|()| Duration::ZERO));
}

/// As [`repeat`], for a task that returns the time by which to lengthen its next pause.
pub fn repeat_with_extra_pause<F: Future<Output = Result<Duration>> + Send + 'static>(
    tier: &Arc<Tier>,
    name: &'static str,
    pause: Duration,
    work: impl Fn(Arc<Tier>) -> F + Send + 'static,
) {
    let work: Work = Box::new(move |tier| work(tier).boxed());
    start(tier, Arc::new(PeriodicTask { name, work: Mutex::new(work) }), pause);
}

fn start(tier: &Arc<Tier>, task: Arc<PeriodicTask>, pause: Duration) {
    #[cfg(debug_assertions)]
    tier.tracker.add_task(Arc::clone(&task));
    let own = Arc::clone(tier);
    tier.spawn(async move {
        loop {
            let extra_pause = task.run(&own).await;
            tokio::time::sleep(pause + extra_pause).await;
        }
    });
}

/// Whether the current round covers a domain.
pub fn covers(domain: &str) -> bool {
    ONLY_DOMAINS.try_with(|only| only.iter().any(|one| one.id == domain)).unwrap_or(true)
}

/// The ids of the accounts that the current round covers.
pub async fn covered_accounts(store: &Store) -> Result<Vec<String>> {
    let is_covered = |account: &String| {
        ONLY_DOMAINS.try_with(|only| only.iter().any(|domain| domain.account == *account)).unwrap_or(true)
    };
    let accounts = domains::accounts(store).await?;
    Ok(accounts.into_iter().map(|(id, _)| id).filter(is_covered).collect())
}

/// Repeats a clean-up of the whole store.
pub fn clean_up(tier: &Arc<Tier>, task: &'static str, work: fn(&Store) -> BoxFuture<'_, messages::Result>) {
    repeat(tier, task, CLEAN_UP_EVERY, move |tier| async move {
        tier.load.yield_to_conversations().await;
        Ok(work(&tier.store).await?)
    });
}

/// Repeats a clean-up for each account's id. If it fails for one, the others still get their turn.
pub fn clean_up_accounts<F: Future<Output = Result> + Send + 'static>(
    tier: &Arc<Tier>,
    task: &'static str,
    work: impl Fn(Store, String) -> F + Copy + Send + Sync + 'static,
) {
    repeat(tier, task, CLEAN_UP_EVERY, move |tier| async move {
        let mut outcome: Result = Ok(());
        for account in covered_accounts(&tier.store).await? {
            tier.load.yield_to_conversations().await;
            outcome = outcome.and(work(tier.store.clone(), account).await);
        }
        outcome
    });
}

/// Repeats a clean-up for each domain. If it fails in one, the others still get their turn.
pub fn clean_up_domains<F: Future<Output = Result> + Send + 'static>(
    tier: &Arc<Tier>,
    task: &'static str,
    work: fn(Store, Domain) -> F,
) {
    clean_up_accounts(tier, task, move |store, account| async move {
        let mut outcome: Result = Ok(());
        let mut covered = domains::list(&store, &account).await?;
        covered.retain(|domain| covers(&domain.id));
        for domain in covered {
            let id = domain.id.clone();
            if let Err(problem) = work(store.clone(), domain).await {
                tracing::warn!(task, domain = id, %problem, "upkeep failed in a domain");
                outcome = Err(problem);
            }
        }
        outcome
    });
}
