//! The endpoints that show a week's drafts.

use super::{ScheduledTeam, read_only, teams_of};
use crate::planning::visible_area;
use jiff::ToSpan;
use messages::organisation::area::Area;
use messages::organisation::rights::Right::ManagePlanning;
use messages::staff::people::fold;
use std::collections::BTreeSet;
use web_base::Caller;
use web_base::api::{answers, requests};
use web_base::{Problem, Result};
use web_services::background::planning::load_and_compute;
use workforce::forecasts::Scope;
use workforce::forecasts::calendar::{Quarter, Week, Workspace, read_date};
use workforce::schedules::coverage::{Inputs, QuarterCoverage};
use workforce::schedules::overview::{LoadedWeek, Row};
use workforce::schedules::people::{self, Member};
use workforce::schedules::preparation::Preparation;
use workforce::schedules::publication::Summary;
use workforce::schedules::weeks;

const PAGE_ROWS: usize = 50;
/// A week, and the day into which its last night shifts reach.
const DAYS_SHOWN: usize = 8;

#[derive(Clone, Copy, serde::Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
enum ScheduleRowKind {
    Violations,
    Unpublished,
}

requests! {
    pub(crate) struct ScheduleFilter {
        /// Any of its dates.
        week: String,
        search: String,
        team: String,
        queue: String,
        only: Option<ScheduleRowKind>,
        /// From 0. A page beyond the last gives the last.
        page: usize,
    }

    pub(crate) struct ScheduleCoverageFilter {
        first_day: String,
        /// From 1 to 8.
        days: usize,
        /// Empty for all that the user may see.
        queue: String,
    }

    pub(crate) struct ScheduledWeek {
        week: String,
    }
}

answers! {
    pub(crate) struct ScheduledDay {
        day: String,
        quarters: Vec<Quarter>,
    }

    pub(crate) struct SchedulePage {
        /// From Monday to the next Monday.
        days: Vec<ScheduledDay>,
        teams: Vec<ScheduledTeam>,
        rows: Vec<Row>,
        /// The agents in the rows whom the user may only see.
        read_only: Vec<String>,
        page: usize,
        pages: usize,
        /// The people who match the filter.
        total: usize,
    }
}

pub(super) async fn week(caller: &Caller, filter: ScheduleFilter) -> Result<SchedulePage> {
    let workspace = Workspace::of(&caller.domain)?;
    let week = Week::read(&filter.week)?;
    let visible = people::of_area(caller.store(), &caller.domain.id, &visible_area(caller)).await?;
    let teams = teams_of(caller, &visible).await?;
    let members = matching(caller, week, visible, &filter).await?;

    let total = members.len();
    let pages = total.div_ceil(PAGE_ROWS).max(1);
    let page = filter.page.min(pages - 1);
    let on_page = members.into_iter().skip(page * PAGE_ROWS).take(PAGE_ROWS).collect();
    let rows = LoadedWeek::load(caller.store(), &workspace, week, on_page).await?.check();
    let dates = week.monday().series(1.day()).take(DAYS_SHOWN);
    let days = dates
        .map(|date| ScheduledDay { day: date.to_string(), quarters: workspace.quarters(date) })
        .collect();
    let read_only = read_only(caller, rows.iter().map(|row| &row.member));
    Ok(SchedulePage { days, teams, rows, read_only, page, pages, total })
}

/// Reads people's shifts only where the answer depends on them.
async fn matching(
    caller: &Caller,
    week: Week,
    mut members: Vec<Member>,
    filter: &ScheduleFilter,
) -> Result<Vec<Member>> {
    let search = fold(&filter.search);
    members.retain(|member| filter.team.is_empty() || member.team == filter.team);
    members.retain(|member| filter.queue.is_empty() || member.queues.contains(&filter.queue));
    members.retain(|member| search.is_empty() || fold(&member.name).contains(&search));

    let uncertain =
        members.iter().filter(|member| filter.only.is_some() || member.is_left_out).cloned().collect();
    let rows = checked(caller, week, uncertain).await?;
    let is_hidden = |row: &Row| match filter.only {
        Some(ScheduleRowKind::Violations) => row.violations.is_empty(),
        Some(ScheduleRowKind::Unpublished) => !row.is_unpublished,
        None => !row.is_listed(),
    };
    let hidden: BTreeSet<String> = rows.into_iter().filter(is_hidden).map(|row| row.member.agent).collect();
    members.retain(|member| !hidden.contains(&member.agent));
    Ok(members)
}

async fn checked(caller: &Caller, week: Week, members: Vec<Member>) -> Result<Vec<Row>> {
    if members.is_empty() {
        return Ok(Vec::new());
    }
    let (store, workspace) = (caller.store().clone(), Workspace::of(&caller.domain)?);
    load_and_compute(&caller.user.account, async move {
        Ok(LoadedWeek::load(&store, &workspace, week, members).await?.check())
    })
    .await
}

pub(super) async fn coverage(
    caller: &Caller,
    filter: ScheduleCoverageFilter,
) -> Result<Vec<QuarterCoverage>> {
    let dates: Vec<_> =
        read_date(&filter.first_day)?.series(1.day()).take(filter.days.clamp(1, DAYS_SHOWN)).collect();
    let scope = Scope::of(caller.store(), &caller.domain, &Area::whole()).await?;
    let mut area = visible_area(caller);
    if !filter.queue.is_empty() {
        if !area.has_queue(&scope.queue(&filter.queue)?.id) {
            return Err(Problem::unknown("queue"));
        }
        area = Area { queues: vec![filter.queue], ..Area::default() };
    }
    let store = caller.store().clone();
    load_and_compute(&caller.user.account, async move {
        Ok(Inputs::load(&store, &scope, &dates).await?.calculate(&area)?)
    })
    .await
}

/// The people whom the caller would publish. For a caller who may only look, it is those in view.
fn planned_area(caller: &Caller) -> Area {
    let managed = caller.area(ManagePlanning);
    if managed.is_empty() { visible_area(caller) } else { managed }
}

pub(super) async fn preparation(caller: &Caller, request: ScheduledWeek) -> Result<Preparation> {
    preparation_of(caller, Week::read(&request.week)?).await
}

pub(super) async fn preparation_of(caller: &Caller, week: Week) -> Result<Preparation> {
    let (store, domain, area) = (caller.store().clone(), caller.domain.clone(), planned_area(caller));
    load_and_compute(
        &caller.user.account,
        async move { Ok(Preparation::of(&store, &domain, &area, week).await?) },
    )
    .await
}

pub(super) async fn changes(caller: &Caller, request: ScheduledWeek) -> Result<Summary> {
    let (week, area) = (Week::read(&request.week)?, planned_area(caller));
    let (store, workspace) = (caller.store().clone(), Workspace::of(&caller.domain)?);
    load_and_compute(&caller.user.account, async move {
        let state = weeks::get(&store, &workspace.domain, week).await?;
        let members = people::of_area(&store, &workspace.domain, &area).await?;
        let rows = LoadedWeek::load(&store, &workspace, week, members).await?.check();
        Ok(Summary::new(&workspace, &state, rows))
    })
    .await
}
