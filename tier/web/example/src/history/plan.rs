//! The forecasts, needs and published shifts of last week and this one. Next week is left for the visitor to plan.

use super::model::{self, Centre};
use super::requests;
use crate::company::DOMAIN;
use jiff::ToSpan;
use jiff::civil::Date;
use messages::Store;
use messages::accounts::domains::{self, Domain};
use messages::organisation::area::Area;
use messages::sql::Json;
use planning::schedule::Contract;
use web_base::{Problem, Result};
use web_services::background::planning::compute_briefly;
use workforce::forecasts::calendar::Week;
use workforce::forecasts::history::{self, QueueHistory};
use workforce::forecasts::{OpeningHours, Scope, staffing, stored};
use workforce::schedules::contracts::{self, NamedContract};
use workforce::schedules::published::ShiftsByAgent;
use workforce::schedules::{people, publication};

/// The forecasts are made from the simulated history, so that must be complete.
pub(super) async fn write(store: &Store, centre: &Centre, today: Date) -> Result {
    let domain = domains::get(store, DOMAIN).await?;
    let scope = Scope::of(store, &domain, &Area::whole()).await?;
    let weeks = [Week::of(today), Week::of(today.saturating_sub(1.week()))];
    if !workforce::my_week::has_published_week(store, DOMAIN).await? {
        let tx = store.begin().await?;
        let contract = contracts::save(&tx, DOMAIN, contract()).await?;
        let members = people::list(&tx, DOMAIN).await?;
        people::set_contract(&tx, DOMAIN, &members, &contract).await?;
        for week in weeks {
            publication::publish_shifts(&tx, &scope.workspace, week, &shifts(centre, week)?).await?;
        }
        requests::add(&tx, &scope.workspace).await?;
        tx.commit().await?;
    }
    for week in weeks {
        forecast(store, &domain, &scope, week).await?;
    }
    for week in weeks {
        calculate_need(store, &domain, &scope, week).await?;
    }
    Ok(())
}

/// A contract that allows the weeks that the simulated agents work.
fn contract() -> NamedContract {
    let rules =
        Contract { weekly_minutes_min: 26 * 60, days_max: 6, consecutive_days_max: 7, ..Contract::default() };
    NamedContract { name: "Flexible week".to_owned(), rules: Json(rules), ..NamedContract::default() }
}

fn shifts(centre: &Centre, week: Week) -> Result<ShiftsByAgent> {
    let mut shifts = ShiftsByAgent::new();
    for date in week.days() {
        for (agent, shift) in model::planned_shifts(centre, date)? {
            shifts.entry(agent).or_default().push(shift);
        }
    }
    Ok(shifts)
}

async fn forecast(store: &Store, domain: &Domain, scope: &Scope, week: Week) -> Result {
    let recorded = history::count_days(store, &scope.workspace, week, drop).await?;
    for queue in &scope.queues {
        let narrowed = scope.narrowed(&queue.id)?;
        let history = QueueHistory::load(store, &narrowed, week, &recorded, OpeningHours::default()).await?;
        let forecasts = compute_briefly(&domain.account, move |progress| {
            history.forecast(progress).map_err(Problem::invalid)
        })
        .await?;
        stored::save(store, &scope.workspace, week, &queue.id, &forecasts).await?;
    }
    Ok(())
}

async fn calculate_need(store: &Store, domain: &Domain, scope: &Scope, week: Week) -> Result {
    let groups = staffing::current_groups(store, domain, scope, week).await?;
    let (workspace, now) = (scope.workspace.clone(), store.now());
    let calculation = compute_briefly(&domain.account, move |progress| {
        staffing::calculate(&groups, &workspace, week, now, progress).map_err(Problem::invalid)
    });
    for (queue, need) in calculation.await? {
        staffing::stored::save(store, DOMAIN, week, &queue, Some(&need)).await?;
    }
    Ok(())
}
