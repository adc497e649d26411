//! The workers of one lane of the outbox.

use super::{calls, outgoing, webhooks};
use crate::{Problem, Result, Tier, cluster};
use messages::conversations;
use messages::outbox::{self, Job, Lane, Task};
use messages::signals::Topic;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;

const AT_ONCE: usize = 32;
/// Between looks for retries that have fallen due.
const LOOK: Duration = Duration::from_millis(500);
const FIRST_PAUSE_MS: i64 = 250;

/// The lease of an attempt and the longest pause between attempts, in milliseconds.
fn times(lane: Lane) -> (i64, i64) {
    match lane {
        Lane::Cluster => (2 * cluster::CALL_MAX.as_millis() as i64, 5_000),
        Lane::Webhook => (2 * outgoing::REQUEST_MAX.as_millis() as i64, 300_000),
    }
}

pub(super) async fn work(tier: Arc<Tier>, lane: Lane) {
    let (mut queued, mut running) = (tier.store.subscribe(Topic::Outbox(lane)), JoinSet::new());
    loop {
        tokio::select! {
            _ = queued.changed() => {}
            Some(_) = running.join_next() => {}
            () = tokio::time::sleep(LOOK) => {}
        }
        while running.try_join_next().is_some() {}
        let taken = outbox::take(&tier.store, lane, AT_ONCE - running.len(), times(lane).0).await;
        for job in taken.map_err(Problem::from).unwrap_or_default() {
            running.spawn(attempt(Arc::clone(&tier), job));
        }
    }
}

async fn attempt(tier: Arc<Tier>, mut job: Job) {
    if let Err(problem) = carry_out(&tier, &mut job).await {
        let pause_ms = (FIRST_PAUSE_MS << job.attempts.min(20)).min(times(job.lane).1);
        if job.attempts > 1 && job.attempts.cast_unsigned().is_power_of_two() {
            let waited_ms = tier.store.now() - job.created_at;
            tracing::warn!(lane = job.lane.word(), conversation = job.conversation, waited_ms, %problem, "a call keeps failing");
        }
        // If this fails too, the end of the lease brings the job back.
        let _ = outbox::retry(&tier.store, &job, pause_ms).await;
    }
}

/// An error asks for another attempt.
async fn carry_out(tier: &Tier, job: &mut Job) -> Result {
    let conversation = conversations::get(&tier.store, &job.conversation).await?;
    let tx = match *job.task {
        Task::Deliver(position) => webhooks::deliver(tier, job, &conversation.touchpoint, position).await?,
        _ => calls::make(tier, job, &conversation).await?,
    };
    outbox::finish(&tx, job).await?;
    Ok(tx.commit().await?)
}
