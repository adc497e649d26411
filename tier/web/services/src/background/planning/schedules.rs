//! The job that generates a week's schedule.

use super::{JobKind, Runner, RunningJob};
use messages::organisation::area::Area;
use std::time::Duration;
use web_base::{Problem, Result};
use workforce::forecasts::Scope;
use workforce::schedules::generation::{Generation, Outcome, Request};
use workforce::schedules::refusal;

pub(super) const RUNNERS: &[Runner] = &[Runner::of::<GenerateSchedule>()];

pub struct GenerateSchedule;

impl JobKind for GenerateSchedule {
    const NAME: &'static str = "schedule";
    const TIME_MAX: Duration = Duration::from_secs(900);
    type Request = Request;
    type Output = Outcome;

    async fn run(job: &RunningJob, request: Request) -> Result<Outcome> {
        let store = job.store();
        let scope = Scope::of(store, &job.domain, &Area::whole()).await?;
        let generation = Generation::load(store, &scope, request, store.now()).await?;
        let calculation = job.compute(0.02..0.98, move |progress| {
            generation.run(progress).map_err(|error| Problem::from(refusal(error)))
        });
        let generated = calculation.await?;
        Ok(generated.save(store, &scope.workspace).await?)
    }
}
