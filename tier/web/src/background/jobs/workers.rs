//! The workers of one lane of jobs.

use super::{
    admin_alerts, app_webhooks, cluster_jobs, flow_requests, incoming_webhooks, media, provider_requests,
    retry, rule_actions, sends, test_messages, unread_reminders,
};
use crate::{Problem, Tier};
use futures::FutureExt;
use messages::automations::rules;
use messages::base::jobs::{self, Limits, Place, Queued};
use messages::delivery::outbox::{Job, Lane, Task};
use messages::maintenance::held_messages;
use outside::Cause;
use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::{self, JoinSet};
use tokio::time::Instant;

/// The interval between polls for jobs that have become due.
const POLL_EVERY: Duration = Duration::from_millis(jobs::throttle::LOOK_AHEAD_MS.cast_unsigned());
/// Between attempts while the cluster or the store fails.
const PAUSE_MAX_MS: i64 = 5_000;
/// The jobs of an instance that has died wait this long.
const LEASE: Duration = Duration::from_secs(20);
const RENEWED_EVERY: Duration = Duration::from_secs(5);

fn limits(lane: Lane) -> Limits {
    let (places, per_account, per_destination) = match lane {
        Lane::Cluster | Lane::Media => (128, 64, 32),
        Lane::Webhook => (512, 64, 32),
        // These need the store alone, and must leave it room for the responses to further webhooks.
        Lane::Intake => (16, 12, 8),
        // Sends also wait here for their turn.
        Lane::Provider => (512, 256, 32),
        // A bot may think for minutes.
        Lane::Flow => (1_024, 512, 256),
        Lane::Notice => (12, 8, 6),
        Lane::Rule => (8, 6, 4),
        // Services limit their rates, and the requests under way at a 429 are refused too.
        Lane::Automation => (256, 64, 8),
    };
    let is_throttled = matches!(lane, Lane::Provider | Lane::Automation);
    Limits { places, per_account, per_destination, lease_ms: LEASE.as_millis() as i64, is_throttled }
}

/// A job that this instance works on.
struct Running {
    id: String,
    place: Place,
}

pub(crate) async fn work(tier: Arc<Tier>, lane: Lane) {
    let limits = limits(lane);
    let mut queued = tier.store.subscribe(Queued(lane.word()));
    let mut attempts = JoinSet::new();
    let mut running = HashMap::<task::Id, Running>::new();
    let mut renewed_at = Instant::now();
    loop {
        if renewed_at.elapsed() >= RENEWED_EVERY {
            let ids: Vec<&String> = running.values().map(|job| &job.id).collect();
            if jobs::renew(&tier.store, &limits, &ids).await.is_ok() {
                renewed_at = Instant::now();
            }
        }
        let places: Vec<&Place> = running.values().map(|job| &job.place).collect();
        let taken = jobs::take(&tier.store, lane.word(), &limits, &places).await;
        let taken: Vec<Job> = taken.map_err(Problem::from).unwrap_or_default();
        let mut ended = None;
        if taken.is_empty() {
            tokio::select! {
                _ = queued.changed() => {}
                Some(first) = attempts.join_next_with_id() => ended = Some(first),
                () = tokio::time::sleep(POLL_EVERY) => {}
            }
        }
        for job in taken {
            let noted = Running { id: job.id.clone(), place: job.place.clone() };
            running.insert(attempts.spawn(attempt(Arc::clone(&tier), job).boxed()).id(), noted);
        }
        for ended in ended.into_iter().chain(std::iter::from_fn(|| attempts.try_join_next_with_id())) {
            running.remove(&ended.map_or_else(|failed| failed.id(), |(id, ())| id));
        }
    }
}

async fn attempt(tier: Arc<Tier>, mut job: Job) {
    let _listed = tier.activity.start_job(&job);
    if let Some(wait_ms) = job.turn_at.and_then(|at| u64::try_from(at - tier.store.now()).ok()) {
        tokio::time::sleep(Duration::from_millis(wait_ms)).await;
    }
    let (outcome, cause) = match job.task.clone() {
        Task::Send(_) | Task::Mail(_) | Task::Publish(_) | Task::Deliver(_) | Task::Redeliver(_)
            if job.replay.is_some() =>
        {
            (held_messages::hold(&tier.store, &job).await.map_err(Problem::from), Cause::Store)
        }
        // Administrators still have the notice on their pages.
        Task::Warn if job.replay.is_some() => (retry::never(&tier.store, &job).await, Cause::Store),
        Task::Publish(number) => {
            (held_messages::publish(&tier.store, &job, number).await.map_err(Problem::from), Cause::Store)
        }
        Task::Deliver(position) | Task::Redeliver(position) => {
            (app_webhooks::deliver(&tier, &mut job, position).await, Cause::Store)
        }
        Task::Send(number) => (sends::send(&tier, &mut job, number).await, Cause::Store),
        Task::Warn => (admin_alerts::send(&tier, &job).await, Cause::Store),
        Task::Mail(answers) => (unread_reminders::send(&tier, &mut job, answers).await, Cause::Store),
        Task::Fetch(fetch) => (media::fetch(&tier, &job, &fetch).await, Cause::Store),
        Task::ProcessWebhook(id) => (incoming_webhooks::read(&tier, &job, &id).await, Cause::Store),
        Task::Receipt(_) | Task::FetchName | Task::Check => {
            (provider_requests::run(&tier, &job).await, Cause::Store)
        }
        Task::RoundTrip(id) => (test_messages::send(&tier, &job, &id).await, Cause::Store),
        Task::Request(turn) => (flow_requests::make(&tier, &job, turn).await, Cause::Cluster),
        Task::EvaluateRules(trigger_event) => (
            rules::decide(&tier.store, &job, &trigger_event, &tier.url).await.map_err(Problem::from),
            Cause::Store,
        ),
        Task::RunLocalAction(action_run) => (
            rules::run_flow_action(&tier.store, &job, &action_run, &tier.url).await.map_err(Problem::from),
            Cause::Store,
        ),
        Task::RunRemoteAction(action_run) => {
            (rule_actions::perform(&tier, &mut job, &action_run).await, Cause::Store)
        }
        Task::Start(_)
        | Task::Idle
        | Task::Wake
        | Task::Leave
        | Task::TakeBack(_)
        | Task::CallBack(_)
        | Task::MoveToInbox(_)
        | Task::Prioritise(_) => (cluster_jobs::make(&tier, &mut job).await, Cause::Cluster),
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
