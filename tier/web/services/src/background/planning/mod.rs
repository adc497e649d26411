//! Planning's background work: its jobs, and the recording of configurations.

pub(crate) mod adherence;
pub mod configurations;
pub mod forecasts;
mod job_kind;
mod running_job;
pub mod schedules;
pub mod what_if;
mod workers;

pub use job_kind::{JobKind, Runner};
pub use running_job::{RunningJob, compute_briefly, load_and_compute};

use std::sync::Arc;
use web_base::Tier;

pub(super) fn start(tier: &Arc<Tier>) {
    let runners = [what_if::RUNNERS, forecasts::RUNNERS, schedules::RUNNERS].concat();
    for runner in &runners {
        workforce::jobs::start_counting(runner.kind);
    }
    tier.spawn(workers::take_jobs(Arc::clone(tier), runners));
}
