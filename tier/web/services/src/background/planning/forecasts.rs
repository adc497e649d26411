//! The jobs that make a week's forecast and its staffing need. Both store their results queue by queue.

use super::{JobKind, Runner, RunningJob};
use ::planning::forecast::ForecastError;
use ::planning::need::{AGENTS_MAX, NeedError};
use messages::organisation::area::Area;
use messages::wording;
use serde::{Deserialize, Serialize};
use std::time::Duration;
use web_base::{Problem, Result};
use workforce::configuration::Configuration;
use workforce::forecasts::calendar::Week;
use workforce::forecasts::history::{self, QueueHistory};
use workforce::forecasts::{OpeningHours, Scope, staffing, stored};

pub(super) const RUNNERS: &[Runner] = &[Runner::of::<MakeForecast>(), Runner::of::<CalculateStaffing>()];

/// The share of a forecast's progress that counting the history takes.
const COUNTING_SHARE: f64 = 0.4;

/// A week, and the queues that the job's user may plan.
#[derive(Serialize, Deserialize)]
pub struct WeekOfQueues {
    pub week: Week,
    pub queues: Vec<String>,
}

async fn load(job: &RunningJob, queues: Vec<String>) -> Result<(Scope, Configuration)> {
    let scope = Scope::of(job.store(), &job.domain, &Area { queues, ..Area::default() }).await?;
    let now = job.store().now();
    // The coming day has the latest version, including one that this call records.
    let latest = job.configuration_of_day(now..now + messages::DAY_MS).await?;
    Ok((scope, latest.configuration))
}

pub struct MakeForecast;

impl JobKind for MakeForecast {
    const NAME: &'static str = "forecast";
    const TIME_MAX: Duration = Duration::from_secs(900);
    type Request = WeekOfQueues;
    type Output = ();

    async fn run(job: &RunningJob, request: WeekOfQueues) -> Result {
        let (store, week) = (job.store(), request.week);
        let (scope, configuration) = load(job, request.queues).await?;
        let report = |done: f64| job.report(done * COUNTING_SHARE);
        let recorded = history::count_days(store, &scope.workspace, week, report).await?;

        let share = (1.0 - COUNTING_SHARE) / scope.queues.len() as f64;
        let mut has_history = false;
        for (index, queue) in scope.queues.iter().enumerate() {
            let hours = OpeningHours::of(store, &job.domain.id, &configuration, &queue.id).await?;
            let history =
                QueueHistory::load(store, &scope.narrowed(&queue.id)?, week, &recorded, hours).await?;
            let done = COUNTING_SHARE + index as f64 * share;
            let forecasts = job
                .compute(done..done + share, move |progress| {
                    history.forecast(progress).map_err(forecast_problem)
                })
                .await?;
            stored::save(store, &scope.workspace, week, &queue.id, &forecasts).await?;
            has_history |= !forecasts.is_empty();
        }
        if has_history { Ok(()) } else { Err(forecast_problem(ForecastError::NoHistory)) }
    }
}

fn forecast_problem(error: ForecastError) -> Problem {
    match error {
        ForecastError::Stopped(stopped) => stopped.into(),
        ForecastError::NoHistory => Problem::wrong(wording!(
            "forecast_no_history",
            "there is no history before this week: import some, or choose a week after your first full day of conversations"
        )),
        other => Problem::invalid(other),
    }
}

pub struct CalculateStaffing;

impl JobKind for CalculateStaffing {
    const NAME: &'static str = "staffing";
    const TIME_MAX: Duration = Duration::from_secs(900);
    type Request = WeekOfQueues;
    type Output = ();

    async fn run(job: &RunningJob, request: WeekOfQueues) -> Result {
        let (store, week) = (job.store(), request.week);
        let (scope, configuration) = load(job, request.queues).await?;
        let groups = staffing::load_groups(store, &job.domain, &scope, week, &configuration).await?;
        if groups.is_empty() {
            return Err(Problem::wrong(wording!(
                "staffing_no_forecast",
                "this week has no forecast: make that first"
            )));
        }
        let (workspace, now) = (scope.workspace.clone(), store.now());
        let calculation = job.compute(0.02..0.98, move |progress| {
            staffing::calculate(&groups, &workspace, week, now, progress).map_err(staffing_problem)
        });
        let needs = calculation.await?;
        for queue in &scope.queues {
            staffing::stored::save(store, &job.domain.id, week, &queue.id, needs.get(&queue.id)).await?;
        }
        Ok(())
    }
}

fn staffing_problem(error: NeedError) -> Problem {
    let max = AGENTS_MAX;
    match error {
        NeedError::Stopped(stopped) => stopped.into(),
        NeedError::TooManyAgents(_) => Problem::wrong(wording!(
            "staffing_too_many_agents",
            "a queue would need more than {max} agents at once: check the forecast's conversations and handling times",
            max
        )),
        other => Problem::invalid(other),
    }
}
