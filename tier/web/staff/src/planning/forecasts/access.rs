//! The queues that a user may see and plan. Demand belongs to queues, so a right for a team gives none.

use crate::planning::visible_area;
use messages::organisation::rights::Right::ManagePlanning;
use messages::wording;
use web_base::Caller;
use web_base::api::{Nothing, answers};
use web_base::{Problem, Result};
use web_services::background::planning::forecasts::WeekOfQueues;
use workforce::forecasts::Scope;
use workforce::forecasts::calendar::Week;

answers! {
    pub(crate) struct PlannedQueue {
        id: String,
        name: String,
        may_manage: bool,
    }

    pub(crate) struct PlannedQueues {
        zone: String,
        /// The date in that zone.
        today: String,
        queues: Vec<PlannedQueue>,
        /// Whether the user may change what applies to all queues.
        may_manage_all: bool,
    }
}

pub(super) async fn queues(caller: &Caller, _: Nothing) -> Result<PlannedQueues> {
    let Scope { workspace, queues } = visible(caller).await?;
    let managed = caller.area(ManagePlanning);
    let queues = queues.into_iter().map(|queue| PlannedQueue {
        may_manage: managed.has_queue(&queue.id),
        id: queue.id,
        name: queue.name,
    });
    Ok(PlannedQueues {
        today: workspace.date_at(caller.store().now()).to_string(),
        zone: workspace.zone_name,
        queues: queues.collect(),
        may_manage_all: managed.is_whole,
    })
}

pub(super) async fn visible(caller: &Caller) -> Result<Scope> {
    Ok(Scope::of(caller.store(), &caller.domain, &visible_area(caller)).await?)
}

pub(super) async fn managed(caller: &Caller) -> Result<Scope> {
    Ok(Scope::of(caller.store(), &caller.domain, &caller.area(ManagePlanning)).await?)
}

/// The request of a job for all queues that the user may plan.
pub(super) async fn managed_week(caller: &Caller, week: &str) -> Result<WeekOfQueues> {
    let queues = managed(caller).await?.queues.into_iter().map(|queue| queue.id).collect();
    Ok(WeekOfQueues { week: Week::read(week)?, queues })
}

/// Refuses a user who may not plan a queue, or all queues if the id is empty.
pub(super) async fn check_manages(caller: &Caller, queue: &str) -> Result {
    if queue.is_empty() && !caller.area(ManagePlanning).is_whole {
        return Err(Problem::forbidden(wording!(
            "forecast_not_all_queues",
            "this applies to all queues, and you plan only some: choose one of yours"
        )));
    }
    managed(caller).await?.narrowed(queue)?;
    Ok(())
}
