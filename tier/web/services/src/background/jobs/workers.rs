//! The workers of one lane of jobs.

use super::{
    admin_alerts, app_webhooks, cluster_jobs, flow_requests, incoming_webhooks, media, provider_requests,
    retry, rule_actions, sends, test_messages, unread_reminders,
};
use futures::FutureExt;
use messages::automations::rules;
use messages::base::jobs::{Limits, Slot, Worker};
use messages::delivery::outbox::{Job, Lane, Task};
use messages::maintenance::held_messages;
use outside::Cause;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use web_base::{Problem, Tier};

/// Between attempts while the cluster or the store fails.
const PAUSE_MAX_MS: i64 = 5_000;
/// The jobs of an instance that has died wait this long.
const LEASE: Duration = Duration::from_secs(20);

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
        // A small speech server works on one request at a time, and the others wait there.
        Lane::Transcript => (16, 8, 4),
        // Services limit their rates, and the requests under way at a 429 are refused too.
        Lane::Automation => (256, 64, 8),
    };
    let is_throttled = matches!(lane, Lane::Provider | Lane::Automation);
    Limits { places, per_account, per_destination, lease_ms: LEASE.as_millis() as i64, is_throttled }
}

pub(crate) async fn work(tier: Arc<Tier>, lane: Lane) {
    let mut worker = Worker::new(&tier.store, lane.word(), limits(lane));
    let mut attempts = JoinSet::new();
    loop {
        let (job, slot) = worker.next().await;
        while attempts.try_join_next().is_some() {}
        attempts.spawn(attempt(Arc::clone(&tier), job, slot).boxed());
    }
}

async fn attempt(tier: Arc<Tier>, mut job: Job, slot: Slot) {
    let _listed = tier.activity.start_job(&job);
    #[cfg(debug_assertions)]
    let _tracked = tier.tracker.start(messages::base::jobs::Task::kind(&job.task), &job.place.domain);
    if let Some(wait_ms) = job.turn_at.and_then(|at| u64::try_from(at - tier.store.now()).ok()) {
        tokio::time::sleep(Duration::from_millis(wait_ms)).await;
    }
    // A job from the table may be of a commit that this instance has not heard of yet.
    let store = if slot.is_handed_over() { tier.store.with_cached_rows() } else { tier.store.clone() };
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
        Task::Send(number) => (sends::send(&tier, &store, &mut job, number).await, Cause::Store),
        Task::Warn => (admin_alerts::send(&tier, &job).await, Cause::Store),
        Task::Mail(answers) => (unread_reminders::send(&tier, &mut job, answers).await, Cause::Store),
        Task::Fetch(fetch) => (media::fetch(&tier, &job, &fetch).await, Cause::Store),
        Task::ProcessWebhook(id) => (incoming_webhooks::read(&tier, &job, &id).await, Cause::Store),
        Task::Receipt(_) | Task::FetchName | Task::Check => {
            (provider_requests::run(&tier, &store, &job).await, Cause::Store)
        }
        Task::TranscribeCall | Task::TranscribeVoicemail => {
            (super::transcripts::write(&tier, &job).await, Cause::Store)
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
        | Task::Transfer(_)
        | Task::MoveQuietly(_)
        | Task::EndWithCase(_)
        | Task::Prioritise(_) => (cluster_jobs::make(&tier, &store, &mut job).await, Cause::Cluster),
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
