//! The endpoints for a week's staffing need and its settings.

use super::{PlanningExport, PlanningSelection, PlanningWeek, access};
use crate::done;
use crate::planning::jobs;
use serde_json::json;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, requests};
use web_services::background::planning::forecasts::CalculateStaffing;
use web_services::background::planning::{compute_briefly, load_and_compute};
use workforce::forecasts::calendar::Week;
use workforce::forecasts::staffing::overview::{self, Overview};
use workforce::forecasts::staffing::settings::{self, AllSettings, Settings};
use workforce::forecasts::staffing::{current_groups, stored};
use workforce::jobs::Job;

requests! {
    pub(crate) struct SaveStaffingSettings {
        /// Empty for the defaults.
        queue: String,
        settings: Settings,
    }
}

pub(super) async fn calculate(caller: &Caller, request: PlanningWeek) -> Result<Job> {
    jobs::start::<CalculateStaffing>(caller, &access::managed_week(caller, &request.week).await?).await
}

pub(super) async fn week(caller: &Caller, request: PlanningSelection) -> Result<Overview> {
    let week = Week::read(&request.week)?;
    let scope = access::visible(caller).await?.narrowed(&request.queue)?;
    let (store, domain) = (caller.store().clone(), caller.domain.clone());
    load_and_compute(&caller.user.account, async move {
        let groups = current_groups(&store, &domain, &scope, week).await?;
        let needs = stored::of_week(&store, &scope, week).await?;
        Ok(Overview::new(&scope, week, &needs, &groups))
    })
    .await
}

pub(super) async fn export(caller: &Caller, request: PlanningSelection) -> Result<PlanningExport> {
    let scope = access::visible(caller).await?.narrowed(&request.queue)?;
    let needs = stored::of_week(caller.store(), &scope, Week::read(&request.week)?).await?;
    compute_briefly(&caller.user.account, move |_| {
        Ok(PlanningExport { csv: overview::csv(&scope, &needs, request.separator)? })
    })
    .await
}

pub(super) async fn read_settings(caller: &Caller, _: Nothing) -> Result<AllSettings> {
    Ok(settings::read(caller.store(), &access::visible(caller).await?).await?)
}

pub(super) async fn save_settings(caller: &Caller, request: SaveStaffingSettings) -> Result<Nothing> {
    access::check_manages(caller, &request.queue).await?;
    let tx = caller.store().begin().await?;
    caller
        .require_unchanged(&tx, async {
            Ok(json!({ "settings": settings::own(&tx, &caller.domain.id, &request.queue).await? }))
        })
        .await?;
    settings::save(&tx, &caller.domain.id, &request.queue, request.settings).await?;
    done(tx).await
}
