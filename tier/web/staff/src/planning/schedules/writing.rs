//! The endpoints that generate, edit and publish a week.

use super::reading::preparation_of;
use crate::done;
use crate::planning::jobs;
use messages::organisation::rights::Right::ManagePlanning;
use web_base::Caller;
use web_base::api::{Id, Nothing, requests};
use web_base::{Problem, Result};
use web_services::background::planning::load_and_compute;
use web_services::background::planning::schedules::GenerateSchedule;
use workforce::forecasts::calendar::{Week, Workspace};
use workforce::jobs::Job;
use workforce::schedules::editing::{self, EditedShift};
use workforce::schedules::generation::{Outcome, Request};
use workforce::schedules::overview::{LoadedWeek, Row};
use workforce::schedules::{people, publication, weeks};

requests! {
    pub(crate) struct GenerateWeek {
        week: String,
        /// From the summary of changes. Drafts that have changed since then are kept.
        version: i64,
        replaces_edits: bool,
        /// Without this, a forecast or a need that is out of date is refused.
        accepts_old_need: bool,
    }

    pub(crate) struct SaveShifts {
        week: String,
        agent: String,
        /// The version of that agent's draft.
        version: i64,
        /// All of the week's.
        shifts: Vec<EditedShift>,
        /// Whether these are the shifts from before the first edit.
        undoes_edits: bool,
    }

    pub(crate) struct ReviewedWeek {
        week: String,
        /// From the summary of changes.
        version: i64,
    }
}

pub(super) async fn generate(caller: &Caller, request: GenerateWeek) -> Result<Job> {
    let workspace = Workspace::of(&caller.domain)?;
    let week = Week::read(&request.week)?;
    weeks::check_distance(&workspace, week, caller.store().now())?;
    preparation_of(caller, week).await?.check(request.accepts_old_need)?;
    let current = weeks::get(caller.store(), &caller.domain.id, week).await?;
    let request = Request {
        week,
        area: caller.area(ManagePlanning),
        version: request.version.min(current.version),
        replaces_edits: request.replaces_edits,
    };
    jobs::start::<GenerateSchedule>(caller, &request).await
}

pub(super) async fn outcome(caller: &Caller, Id { id }: Id) -> Result<Outcome> {
    jobs::result::<GenerateSchedule>(caller, &id).await
}

pub(super) async fn save(caller: &Caller, request: SaveShifts) -> Result<Row> {
    let workspace = Workspace::of(&caller.domain)?;
    let week = Week::read(&request.week)?;
    let member = people::get(caller.store(), &caller.domain.id, &request.agent).await?;
    if !member.is_in(&caller.area(ManagePlanning)) {
        return Err(Problem::unknown("agent"));
    }
    let tx = caller.store().begin().await?;
    editing::save(&tx, &workspace, week, &member, request.version, request.shifts).await?;
    if request.undoes_edits {
        editing::forget_edits(&tx, &workspace.domain, week, &member.agent).await?;
    }
    // It is read under the lock, so that the page gets the version of its own change and of no later one.
    let saved = LoadedWeek::load(&tx, &workspace, week, vec![member]).await?;
    tx.commit().await?;
    saved.check().pop().ok_or_else(|| Problem::unknown("agent"))
}

pub(super) async fn publish(caller: &Caller, request: ReviewedWeek) -> Result<Nothing> {
    let workspace = Workspace::of(&caller.domain)?;
    let week = Week::read(&request.week)?;
    let loaded = load_managed(caller, &workspace, week).await?;
    let tx = caller.store().begin().await?;
    publication::publish(&tx, &workspace, week, request.version, loaded).await?;
    done(tx).await
}

pub(super) async fn discard(caller: &Caller, request: ReviewedWeek) -> Result<Nothing> {
    let workspace = Workspace::of(&caller.domain)?;
    let week = Week::read(&request.week)?;
    let loaded = load_managed(caller, &workspace, week).await?;
    let tx = caller.store().begin().await?;
    publication::discard(&tx, &workspace, week, request.version, loaded).await?;
    done(tx).await
}

async fn load_managed(caller: &Caller, workspace: &Workspace, week: Week) -> Result<LoadedWeek> {
    let members = people::of_area(caller.store(), &caller.domain.id, &caller.area(ManagePlanning)).await?;
    let (store, workspace) = (caller.store().clone(), workspace.clone());
    load_and_compute(&caller.user.account, async move {
        Ok(LoadedWeek::load(&store, &workspace, week, members).await?)
    })
    .await
}
