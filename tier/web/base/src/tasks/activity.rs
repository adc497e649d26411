//! What this instance's periodic tasks and jobs are doing, for the metrics and the diagnostics.

use messages::base::jobs::Task;
use messages::delivery::outbox::Job;
use opentelemetry::KeyValue;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

/// The state of a periodic task.
#[derive(Clone, Copy, Default)]
pub struct TaskState {
    pub running_since: Option<Instant>,
    pub succeeded_at: Option<Instant>,
    pub failures_in_a_row: u64,
    /// It returns only when it fails, so it has no last success.
    pub is_continuous: bool,
}

/// A job that this instance works on.
#[derive(Clone)]
pub struct RunningJob {
    pub id: String,
    pub kind: &'static str,
    pub destination: String,
    pub attempt: i64,
    pub since: Instant,
}

#[derive(Default)]
struct State {
    tasks: BTreeMap<&'static str, TaskState>,
    /// In the order in which they started.
    jobs: BTreeMap<u64, RunningJob>,
    jobs_begun: u64,
}

/// Cheap to clone.
#[derive(Clone, Default)]
pub struct Activity(Arc<Mutex<State>>);

/// Keeps a job in the list until it is dropped.
pub struct JobGuard<'a> {
    activity: &'a Activity,
    number: u64,
}

impl Drop for JobGuard<'_> {
    fn drop(&mut self) {
        self.activity.state().jobs.remove(&self.number);
    }
}

impl Activity {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Exports the age of each task's last success. It is computed at each scrape, so it also grows while a task hangs.
    pub fn export(&self) {
        let activity = self.clone();
        let started_at = Instant::now();
        opentelemetry::global::meter("centralita")
            .f64_observable_gauge("centralita.upkeep.success.age")
            .with_unit("s")
            .with_description(
                "Time since a periodic task last succeeded, or else since this instance started.",
            )
            .with_callback(move |gauge| {
                for (name, task) in activity.tasks().into_iter().filter(|(_, task)| !task.is_continuous) {
                    let age = task.succeeded_at.unwrap_or(started_at).elapsed();
                    gauge.observe(age.as_secs_f64(), &[KeyValue::new("task", name)]);
                }
            })
            .build();
    }

    pub fn mark_continuous(&self, name: &'static str) {
        self.state().tasks.entry(name).or_default().is_continuous = true;
    }

    pub(crate) fn start_task(&self, name: &'static str) {
        self.state().tasks.entry(name).or_default().running_since = Some(Instant::now());
    }

    pub(crate) fn end_task(&self, name: &'static str, has_succeeded: bool) {
        let mut state = self.state();
        let task = state.tasks.entry(name).or_default();
        task.running_since = None;
        if has_succeeded {
            task.succeeded_at = Some(Instant::now());
            task.failures_in_a_row = 0;
        } else {
            task.failures_in_a_row += 1;
        }
    }

    pub fn start_job(&self, job: &Job) -> JobGuard<'_> {
        let running = RunningJob {
            id: job.id.clone(),
            kind: job.task.kind(),
            destination: job.place.destination.clone(),
            attempt: job.attempts,
            since: Instant::now(),
        };
        let mut state = self.state();
        state.jobs_begun += 1;
        let number = state.jobs_begun;
        state.jobs.insert(number, running);
        JobGuard { activity: self, number }
    }

    pub fn tasks(&self) -> BTreeMap<&'static str, TaskState> {
        self.state().tasks.clone()
    }

    /// The running jobs, oldest first.
    pub fn jobs(&self) -> Vec<RunningJob> {
        self.state().jobs.values().cloned().collect()
    }
}
