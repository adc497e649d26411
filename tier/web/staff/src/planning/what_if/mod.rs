//! The endpoints of what-if replays.
//!
//! Queues share agents, so a replay always runs the whole workspace. A user who is limited to some queues can name only
//! those in a change, and sees only their figures.

mod choices;

use super::{Feature, jobs, visible_area};
use crate::feature::endpoints;
use messages::organisation::rights::Right::{ManagePlanning, ViewPlanning};
use messages::wording;
use std::collections::BTreeSet;
use web_base::Caller;
use web_base::api::{Nothing, answers, requests};
use web_base::auth::access::outside_area;
use web_base::{Problem, Result};
use web_services::background::planning::what_if::{self, WhatIf, changed_settings};
use web_services::background::planning::{compute_briefly, configurations};
use workforce::configuration::Configuration;
use workforce::jobs::Job;
use workforce::what_if::{Report, Request};

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ViewPlanning, ManagePlanning]:
            "planning/what-if/choices" => choices::get,
            "planning/what-if/start" => start,
            "planning/what-if/runs" => runs,
            "planning/what-if/result" => result;
    },
    not_audited: &["planning/what-if/choices", "planning/what-if/runs", "planning/what-if/result"],
    audit_subjects: &[("planning/what-if/start", "/from"), ("planning/what-if/start", "/to")],
    with_large_body: &[],
};

requests! {
    struct WhatIfSelection {
        id: String,
        /// The queue whose half hours are wanted. Without one, they are those of the first group.
        queue: Option<String>,
    }
}

answers! {
    struct WhatIfRun {
        job: Job,
        request: Request,
    }
}

pub async fn start(caller: &Caller, request: Request) -> Result<Job> {
    let now = caller.store().now();
    request.check(now)?;
    let mut current = configurations::current(&caller.tier, &caller.domain).await?;
    check_queues(caller, &current, &request.queues())?;
    check_agents(caller, &request.agents()).await?;
    // A setting that cannot be read is refused now, and not only after all the facts have been loaded.
    let conversions = what_if::conversions(&caller.tier)?;
    let changes = request.settings.clone();
    compute_briefly(&caller.user.account, move |_| {
        changed_settings::apply(&mut current, &changes)?;
        Ok(conversions.configuration(current, now).map(drop)?)
    })
    .await?;
    jobs::start::<WhatIf>(caller, &request).await
}

fn check_queues(caller: &Caller, current: &Configuration, ids: &[String]) -> Result {
    let area = visible_area(caller);
    if !area.is_whole && area.queues.is_empty() {
        return Err(Problem::wrong(wording!(
            "what_if_without_queues",
            "a replay shows figures by queue, and your role has only teams: ask an administrator for some queues"
        )));
    }
    for id in ids {
        if current.queues.iter().all(|queue| queue.id != *id) {
            return Err(Problem::unknown("queue"));
        }
        if !area.has_queue(id) {
            return Err(outside_area());
        }
    }
    Ok(())
}

async fn check_agents(caller: &Caller, ids: &[String]) -> Result {
    let agents = choices::visible_agents(caller).await?;
    let visible: BTreeSet<&String> = agents.iter().map(|agent| &agent.id).collect();
    let are_visible = ids.iter().all(|id| visible.contains(id));
    if are_visible { Ok(()) } else { Err(Problem::unknown("agent")) }
}

/// The caller's runs, newest first, without those that were made with rights that the caller has lost.
async fn runs(caller: &Caller, _: Nothing) -> Result<Vec<WhatIfRun>> {
    let mut runs = Vec::new();
    for job in jobs::of_kind::<WhatIf>(caller).await? {
        match jobs::request::<WhatIf>(caller, &job.id).await {
            Ok(request) => runs.push(WhatIfRun { job, request }),
            Err(problem) if problem.is_transient() => return Err(problem),
            Err(_) => {}
        }
    }
    Ok(runs)
}

/// Has the days and half hours of only one group, because those of all can be megabytes.
async fn result(caller: &Caller, WhatIfSelection { id, queue }: WhatIfSelection) -> Result<Report> {
    let mut report = whole_result(caller, &id).await?;
    let chosen = queue.or_else(|| report.groups.first()?.queue.clone());
    for group in report.groups.iter_mut().filter(|group| group.queue != chosen) {
        group.series.half_hours.clear();
        group.series.days.clear();
    }
    Ok(report)
}

pub async fn whole_result(caller: &Caller, id: &str) -> Result<Report> {
    jobs::result::<WhatIf>(caller, id).await
}
