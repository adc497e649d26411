//! The endpoints for a week's forecast and its manual changes.

use super::{PlanningExport, PlanningSelection, PlanningWeek, access};
use crate::done;
use crate::planning::jobs;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers};
use web_services::background::planning::compute_briefly;
use web_services::background::planning::forecasts::MakeForecast;
use workforce::forecasts::calendar::Week;
use workforce::forecasts::changes::{self, Change, SavedChange};
use workforce::forecasts::overview::{DayTotals, Overview, Row};
use workforce::forecasts::stored;
use workforce::jobs::Job;

answers! {
    pub(crate) struct ForecastOverview {
        days: Vec<DayTotals>,
        /// Empty if there is no forecast.
        rows: Vec<Row>,
        changes: Vec<SavedChange>,
        /// Whether the marked days have changed since it was made.
        is_out_of_date: bool,
    }
}

pub(super) async fn make(caller: &Caller, request: PlanningWeek) -> Result<Job> {
    jobs::start::<MakeForecast>(caller, &access::managed_week(caller, &request.week).await?).await
}

pub(super) async fn week(caller: &Caller, request: PlanningSelection) -> Result<ForecastOverview> {
    let week = Week::read(&request.week)?;
    let scope = access::visible(caller).await?.narrowed(&request.queue)?;
    let changes = changes::list(caller.store(), &scope, week).await?;
    let is_out_of_date = stored::is_out_of_date(caller.store(), &scope, week).await?;
    let overview = Overview::load(caller.store(), scope, week, request.channel).await?;
    Ok(ForecastOverview { days: overview.totals(), rows: overview.rows(), changes, is_out_of_date })
}

pub(super) async fn export(caller: &Caller, request: PlanningSelection) -> Result<PlanningExport> {
    let week = Week::read(&request.week)?;
    let scope = access::visible(caller).await?.narrowed(&request.queue)?;
    let overview = Overview::load(caller.store(), scope, week, request.channel).await?;
    compute_briefly(&caller.user.account, move |_| {
        Ok(PlanningExport { csv: overview.csv(request.separator)? })
    })
    .await
}

pub(super) async fn add_change(caller: &Caller, change: Change) -> Result<Id> {
    access::check_manages(caller, &change.queue).await?;
    let tx = caller.store().begin().await?;
    let id = changes::add(&tx, &caller.domain.id, change, &caller.user.id).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(super) async fn remove_change(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let change = changes::get(caller.store(), &caller.domain.id, &id).await?;
    access::check_manages(caller, &change.queue).await?;
    let tx = caller.store().begin().await?;
    changes::delete(&tx, &caller.domain.id, &id).await?;
    done(tx).await
}
