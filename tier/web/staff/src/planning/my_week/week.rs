//! The endpoints for an agent's own week and wishes.

use crate::done;
use ::planning::schedule::Wishes;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers, requests};
use workforce::forecasts::calendar::{Week, Workspace};
use workforce::my_week::{OwnWeek, calendar_link};
use workforce::requests::lists::{self, Requests};
use workforce::schedules::people;

requests! {
    pub(crate) struct OwnScheduleQuery {
        /// Any of its dates.
        week: String,
    }
}

answers! {
    pub(crate) struct OwnSchedule {
        week: OwnWeek,
        requests: Requests,
        wishes: Wishes,
        /// Absent without a calendar link.
        link_created_at: Option<i64>,
    }
}

pub(super) async fn get(caller: &Caller, request: OwnScheduleQuery) -> Result<OwnSchedule> {
    let agent = caller.require_agent()?;
    let store = caller.store();
    let workspace = Workspace::of(&caller.domain)?;
    Ok(OwnSchedule {
        week: OwnWeek::load(store, &workspace, agent, Week::read(&request.week)?).await?,
        requests: lists::of_agent(store, agent).await?,
        wishes: people::get(store, &workspace.domain, agent).await?.wishes,
        link_created_at: calendar_link::created_at(store, &caller.user.id).await?,
    })
}

pub(super) async fn save_wishes(caller: &Caller, mut wishes: Wishes) -> Result<Nothing> {
    let agent = caller.require_agent()?;
    let today = Workspace::of(&caller.domain)?.date_at(caller.store().now());
    wishes.days_off.retain(|day| *day >= today);
    wishes.days_off.sort_unstable();
    wishes.days_off.dedup();
    let tx = caller.store().begin().await?;
    people::save_wishes(&tx, &caller.domain.id, agent, &wishes).await?;
    done(tx).await
}
