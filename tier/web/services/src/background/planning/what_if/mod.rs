//! The job that replays past days, as they were and with some changes.

pub mod changed_settings;

use super::{JobKind, Runner, RunningJob, configurations};
use std::sync::Arc;
use std::time::Duration;
use web_base::{Problem, Result, Tier};
use workforce::what_if::{Conversions, FACTS_MAX, FactReader, Reading, Replay, Report, Request};

pub(super) const RUNNERS: &[Runner] = &[Runner::of::<WhatIf>()];

/// The part of the progress bar for reading the facts.
const LOADING_SHARE: f64 = 0.1;

pub struct WhatIf;

impl JobKind for WhatIf {
    const NAME: &'static str = "what_if";
    const TIME_MAX: Duration = Duration::from_secs(600);
    type Request = Request;
    type Output = Report;

    async fn run(job: &RunningJob, request: Request) -> Result<Report> {
        let periods = request.periods(job.store().now())?;
        let current = Arc::new(configurations::current(&job.tier, &job.domain).await?);
        let mut reader = FactReader::new(job.store(), &job.domain.id, FACTS_MAX);
        let mut replay = Replay::new(request, conversions(&job.tier)?);
        let share_of_day = LOADING_SHARE / periods.len() as f64;
        // The latest days come first, because they are the ones to keep if not all fit.
        for (index, &(date, period)) in periods.iter().rev().enumerate() {
            let facts = match reader.read(period).await? {
                Reading::Empty => continue,
                Reading::Complete(facts) if replay.has_room_for(period) => facts,
                Reading::Complete(_) | Reading::NoRoom => {
                    let remaining = &periods[..periods.len() - index];
                    replay.leave_out(remaining.iter().map(|(date, _)| *date).collect());
                    break;
                }
            };
            let mut day = job.configuration_of_day(facts.busy_time()).await?;
            let current = Arc::clone(&current);
            let done = share_of_day * index as f64;
            let adding = job.compute(done..done + share_of_day, move |_| {
                changed_settings::add_newer(&mut day.configuration, &current);
                let mut changed = day.configuration.clone();
                changed_settings::apply(&mut changed, &replay.request().settings)?;
                replay.add_day(date, &facts, day, changed)?;
                Ok(replay)
            });
            replay = adding.await?;
            job.report(done + share_of_day);
        }
        let area = job.area.clone();
        job.compute(LOADING_SHARE..1.0, move |progress| Ok(replay.run(&area, progress)?)).await
    }
}

pub fn conversions(tier: &Tier) -> Result<Conversions> {
    tier.config
        .conversions
        .ok_or_else(|| Problem::invalid("this program cannot replay days: use `centralita web`"))
}
