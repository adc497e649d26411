//! The workers of one lane of jobs.

use super::{calls, media, retry, sends, warnings, webhooks};
use crate::{OUTGOING_MAX, PROVIDER_MAX, Problem, Tier, cluster};
use channels::Cause;
use futures::FutureExt;
use messages::jobs::{self, Limits, Place, Queued};
use messages::outbox::{Job, Lane, Task};
use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::{self, JoinSet};

/// Between looks for retries that have fallen due.
const LOOK: Duration = Duration::from_millis(500);
/// Between attempts while the cluster or the store fails.
const PAUSE_MAX_MS: i64 = 5_000;

fn limits(lane: Lane) -> Limits {
    let (places, attempt_max) = match lane {
        Lane::Cluster => (128, cluster::CALL_MAX),
        Lane::Webhook => (512, OUTGOING_MAX),
        Lane::Provider => (512, PROVIDER_MAX),
        Lane::Media => (128, PROVIDER_MAX),
        Lane::Notice => (8, PROVIDER_MAX),
    };
    Limits { places, per_account: 64, per_destination: 32, lease_ms: 2 * attempt_max.as_millis() as i64 }
}

pub(super) async fn work(tier: Arc<Tier>, lane: Lane) {
    let limits = limits(lane);
    let mut queued = tier.store.subscribe(Queued(lane.word()));
    let mut attempts = JoinSet::new();
    let mut places = HashMap::<task::Id, Place>::new();
    loop {
        let running: Vec<&Place> = places.values().collect();
        let taken = jobs::take(&tier.store, lane.word(), &limits, &running).await;
        let taken: Vec<Job> = taken.map_err(Problem::from).unwrap_or_default();
        let mut ended = None;
        if taken.is_empty() {
            tokio::select! {
                _ = queued.changed() => {}
                Some(first) = attempts.join_next_with_id() => ended = Some(first),
                () = tokio::time::sleep(LOOK) => {}
            }
        }
        for job in taken {
            let place = job.place.clone();
            places.insert(attempts.spawn(attempt(Arc::clone(&tier), job).boxed()).id(), place);
        }
        for ended in ended.into_iter().chain(std::iter::from_fn(|| attempts.try_join_next_with_id())) {
            places.remove(&ended.map_or_else(|failed| failed.id(), |(id, ())| id));
        }
    }
}

async fn attempt(tier: Arc<Tier>, mut job: Job) {
    let (outcome, cause) = match job.task.clone() {
        Task::Deliver(position) | Task::Redeliver(position) => {
            (webhooks::deliver(&tier, &mut job, position).await, Cause::Store)
        }
        Task::Send(number) => (sends::send(&tier, &mut job, number).await, Cause::Store),
        Task::Warn => (warnings::send(&tier, &job).await, Cause::Store),
        Task::Fetch(fetch) => (media::fetch(&tier, &job, &fetch).await, Cause::Store),
        Task::Start(_) | Task::Idle | Task::Wake | Task::Leave => {
            (calls::make(&tier, &mut job).await, Cause::Cluster)
        }
    };
    let Err(problem) = outcome else { return };
    let fault = cause.with(problem);
    let pause_ms = retry::pause_after(&fault, &job, PAUSE_MAX_MS);
    // If this fails too, the end of the lease brings the job back.
    if let Ok(tx) = tier.store.begin().await
        && retry::later(&tx, &job, &fault, pause_ms).await.is_ok()
    {
        let _ = tx.commit().await;
    }
}
