//! Takes planning jobs whenever this instance has a free worker.

use super::job_kind::Runner;
use super::running_job::{RunningJob, Worker};
use futures::TryFutureExt;
use messages::accounts::domains;
use std::sync::{Arc, Weak};
use tokio::sync::Semaphore;
use tokio::time::timeout;
use web_base::tasks::due::LOOK_EVERY;
use web_base::{Result, Tier};
use workforce::jobs::{Attempt, Failure, Payload};

/// With two workers, a short job need not wait for a long one.
const WORKERS_DEFAULT: u8 = 2;

/// An instance has one more worker, for an account that has none. So no account can make the others wait.
pub(super) async fn take_jobs(tier: Arc<Tier>, runners: Vec<Runner>) {
    let count = usize::from(tier.config.planning_workers.unwrap_or(WORKERS_DEFAULT));
    if count == 0 {
        return;
    }
    let places = Arc::new(Semaphore::new(count + 1));
    let kinds: Vec<&str> = runners.iter().map(|runner| runner.kind).collect();
    let mut workers: Vec<Weak<Worker>> = Vec::new();
    while let Ok(place) = Arc::clone(&places).acquire_owned().await {
        let left_out = || {
            let busy = workers.iter().filter_map(Weak::upgrade).map(|worker| worker.account.clone());
            Some(Vec::from_iter(busy)).filter(|accounts| accounts.len() >= count).unwrap_or_default()
        };
        let attempt = next_attempt(&tier, &kinds, left_out).await;
        let runner = runners.iter().find(|runner| runner.kind == attempt.kind);
        let runner = *runner.expect("only known kinds are taken");
        let worker = Arc::new(Worker { account: attempt.owner.account.clone(), _place: place });
        workers.retain(|worker| worker.strong_count() > 0);
        workers.push(Arc::downgrade(&worker));
        tier.tasks.spawn(run(Arc::clone(&tier), runner, attempt, worker));
    }
}

/// Waits for a job. The store is only asked when there is reason to expect one.
async fn next_attempt(tier: &Tier, kinds: &[&str], left_out: impl Fn() -> Vec<String>) -> Attempt {
    loop {
        let was_added_here = timeout(LOOK_EVERY, tier.planning_job_added.notified()).await.is_ok();
        if !was_added_here && !tier.due.has(|due| due.has_planning_jobs) {
            continue;
        }
        tier.load.yield_to_conversations().await;
        match Attempt::take(&tier.store, kinds, &left_out()).await {
            Ok(Some(attempt)) => return attempt,
            Ok(None) => {}
            Err(error) => tracing::warn!(%error, "taking a planning job failed, and will be retried"),
        }
    }
}

async fn run(tier: Arc<Tier>, runner: Runner, attempt: Attempt, worker: Arc<Worker>) {
    let work = work(&tier, runner, &attempt, worker).map_err(|problem| Failure::from(problem.into_wording()));
    if let Err(error) = attempt.run(&tier.store, work, runner.time_max, tier.stop.cancelled()).await {
        tracing::warn!(job = attempt.id, %error, "a planning job's outcome was not stored, so it will run again");
    }
}

async fn work(tier: &Arc<Tier>, runner: Runner, attempt: &Attempt, worker: Arc<Worker>) -> Result<Payload> {
    let job = RunningJob {
        domain: domains::get(&tier.store, &attempt.owner.domain).await?,
        tier: Arc::clone(tier),
        area: attempt.owner.area.0.clone(),
        progress: attempt.progress.clone(),
        worker,
    };
    (runner.run)(&job, attempt.request.clone()).await
}
