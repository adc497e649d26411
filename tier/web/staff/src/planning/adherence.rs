//! The endpoints for today against its plan, and for one agent's day.

use super::{Feature, visible_area};
use crate::feature::endpoints;
use messages::base::signals::{SignalledValues, Topic};
use messages::organisation::rights::Right::{ManagePlanning, ViewPlanning};
use std::time::Duration;
use web_base::Caller;
use web_base::api::{answers, requests};
use web_base::{Problem, Result};
use workforce::adherence::agent_day::{self, AgentDay};
use workforce::adherence::today::{Selection, Summary, Today};
use workforce::forecasts::calendar::{Workspace, read_date};
use workforce::schedules::people;

/// An instance's viewers share one calculation of their workspace for this long.
const TODAY_SHARED_FOR: Duration = Duration::from_secs(20);

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ViewPlanning, ManagePlanning]:
            "planning/adherence/today" => today,
            "planning/adherence/day" => day;
    },
    not_audited: &["planning/adherence/today", "planning/adherence/day"],
    audit_subjects: &[],
    with_large_body: &[],
};

requests! {
    pub(crate) struct AdherenceDayRequest {
        agent: String,
        /// Empty for today.
        date: String,
    }
}

answers! {
    pub(crate) struct AgentAdherence {
        name: String,
        date: String,
        zone: String,
        day: AgentDay,
    }
}

async fn today(caller: &Caller, selection: Selection) -> Result<Summary> {
    let (store, domain) = (caller.store(), &caller.domain);
    let cache = store.memory::<SignalledValues<String, Today>>();
    let place = cache.place(&domain.id, TODAY_SHARED_FOR, || store.subscribe(Topic::Directory(&domain.id)));
    let today = place.value.get_or_try_init(|| Today::load(store, domain)).await?;
    Ok(today.summary(&visible_area(caller), &selection))
}

async fn day(caller: &Caller, request: AdherenceDayRequest) -> Result<AgentAdherence> {
    let store = caller.store();
    let member = people::get_current_or_former(store, &caller.domain.id, &request.agent).await?;
    if !member.is_in(&visible_area(caller)) {
        return Err(Problem::unknown("agent"));
    }
    let workspace = Workspace::of(&caller.domain)?;
    let date =
        if request.date.is_empty() { workspace.date_at(store.now()) } else { read_date(&request.date)? };
    let day = agent_day::load(store, &workspace, &member.agent, date).await?;
    Ok(AgentAdherence { name: member.name, date: date.to_string(), zone: workspace.zone_name, day })
}
