//! A description of an instance's tasks and jobs for operators. It has ids, counts and times, and no customer's data.

use crate::Web;
use messages::base::jobs::HELD_UNTIL;
use messages::base::jobs::overview::{self, Group};
use std::sync::{Arc, Weak};
use std::time::{Duration, Instant};
use tokio::runtime::Handle;
use web_base::Tier;
use web_base::tasks::activity::{Activity, RunningJob, TaskState};

/// Lines in each list of jobs.
const LINES_MAX: usize = 50;
const STORE_TIME_MAX: Duration = Duration::from_secs(2);

/// Describes an instance. It does not keep the instance's store open, and works from another runtime.
pub struct Diagnostics {
    activity: Activity,
    tier: Weak<Tier>,
    runtime: Handle,
}

impl Diagnostics {
    /// Call it within the instance's runtime.
    #[must_use]
    pub fn of(web: &Web) -> Self {
        Self {
            activity: web.tier.activity.clone(),
            tier: Arc::downgrade(&web.tier),
            runtime: Handle::current(),
        }
    }

    /// The instance's own tasks and jobs. This waits for nothing.
    #[must_use]
    pub fn own_work(&self) -> Vec<String> {
        let mut lines: Vec<String> =
            self.activity.tasks().iter().map(|(name, task)| task_line(name, task)).collect();
        let jobs = self.activity.jobs();
        lines.push(format!("jobs running here: {}", jobs.len()));
        lines.extend(jobs.iter().take(LINES_MAX).map(job_line));
        lines
    }

    /// The jobs of all instances, if the store answers in time.
    pub async fn stored_jobs(&self) -> Vec<String> {
        let Some(tier) = self.tier.upgrade() else { return vec!["the web tier has stopped".to_owned()] };
        let now = tier.store.now();
        let mut reading = self.runtime.spawn(async move { overview::oldest(&tier.store, LINES_MAX).await });
        let answer = tokio::time::timeout(STORE_TIME_MAX, &mut reading).await;
        reading.abort();
        match answer {
            Ok(Ok(Ok(groups))) if groups.is_empty() => vec!["the store has no jobs".to_owned()],
            Ok(Ok(Ok(groups))) => groups.iter().map(|group| group_line(group, now)).collect(),
            Ok(Ok(Err(error))) => vec![format!("the store cannot list its jobs: {error}")],
            _ => vec![format!("the store did not list its jobs within {} s", STORE_TIME_MAX.as_secs())],
        }
    }
}

fn age(since: Instant) -> String {
    format!("{:.1} s", since.elapsed().as_secs_f64())
}

fn task_line(name: &str, task: &TaskState) -> String {
    let state = task.running_since.map_or("idle".to_owned(), |since| format!("running for {}", age(since)));
    let success = match task.succeeded_at {
        Some(at) => format!("last success {} ago", age(at)),
        None if task.is_continuous => "continuous".to_owned(),
        None => "no success yet".to_owned(),
    };
    format!("task {name}: {state}, {success}, failures since: {}", task.failures_in_a_row)
}

fn job_line(RunningJob { id, kind, destination, attempt, since }: &RunningJob) -> String {
    format!("job {id}: {kind} for {destination}, attempt {attempt}, running for {}", age(*since))
}

fn group_line(group: &Group, now: i64) -> String {
    let Group { kind, destination, count, most_attempts, .. } = group;
    let due_s = (group.due_at - now) / 1_000;
    let state = match group.due_at {
        _ if group.is_running => format!("running, lease ends in {due_s} s"),
        HELD_UNTIL => "waiting for an earlier action".to_owned(),
        _ => format!("waiting, due in {due_s} s"),
    };
    let age_s = (now - group.oldest_at).max(0) / 1_000;
    let cause = if group.cause.is_empty() { "none" } else { &group.cause };
    format!(
        "stored jobs: {count} {kind} for {destination}, {state}, oldest {age_s} s, attempts {most_attempts}, last failure {cause}"
    )
}
