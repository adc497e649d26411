//! The endpoints by which planners enter leave and decide on it.

use super::ChosenScheduleRequest;
use super::list::managed_people;
use crate::done;
use crate::planning::visible_area;
use ::planning::schedule::Period;
use jiff::ToSpan;
use messages::Tx;
use messages::organisation::area::Area;
use messages::organisation::rights::Right::ManagePlanning;
use std::collections::BTreeSet;
use std::ops::Range;
use web_base::Caller;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::{Problem, Result};
use web_services::background::planning::load_and_compute;
use workforce::forecasts::Scope;
use workforce::forecasts::calendar::Workspace;
use workforce::requests::leave::{self, Leave, NewLeave};
use workforce::requests::swap_options::are_colleagues;
use workforce::schedules::coverage::{Inputs, LeaveCoverage};
use workforce::schedules::people::{self, Member};
use workforce::schedules::{changes, published};

/// The effect on the coverage is calculated for this many first days of the leave.
const COVERAGE_DAYS_MAX: usize = 7;

requests! {
    pub(crate) struct EnteredLeave {
        agent: String,
        leave: NewLeave,
    }
}

answers! {
    /// A shift that lies partly within some leave.
    pub(crate) struct ShortenedShift {
        before: Period,
        after: Period,
    }

    /// What a planner needs to know before approving leave.
    pub(crate) struct LeaveEffects {
        /// The published shifts that lie within the leave.
        removed_shifts: Vec<Period>,
        /// Those that lie partly within it.
        shortened_shifts: Vec<ShortenedShift>,
        /// The names of the colleagues who have approved leave in the same period.
        absent_colleagues: Vec<String>,
        /// For those of the person's queues that the planner may see.
        coverage: Option<LeaveCoverage>,
    }
}

async fn managed_person(caller: &Caller, agent: &str) -> Result<Member> {
    let member = people::get(caller.store(), &caller.domain.id, agent).await?;
    if member.is_in(&caller.area(ManagePlanning)) { Ok(member) } else { Err(Problem::unknown("agent")) }
}

async fn coverage(caller: &Caller, member: &Member, span: Range<i64>) -> Result<Option<LeaveCoverage>> {
    let scope = Scope::of(caller.store(), &caller.domain, &Area::whole()).await?;
    let visible = visible_area(caller);
    let mut area = Area { queues: member.queues.clone(), ..Area::default() };
    area.queues.retain(|queue| visible.has_queue(queue) && scope.queue(queue).is_ok());
    if area.queues.is_empty() {
        return Ok(None);
    }
    let (first, last) = (scope.workspace.date_at(span.start), scope.workspace.date_at(span.end - 1));
    let dates: Vec<_> = first.series(1.day()).take(COVERAGE_DAYS_MAX).filter(|date| *date <= last).collect();
    let (store, agent) = (caller.store().clone(), member.agent.clone());
    load_and_compute(&caller.user.account, async move {
        let inputs = Inputs::load(&store, &scope, &dates).await?;
        Ok(inputs.effect_of_leave(&area, &agent, workforce::schedules::period(span))?)
    })
    .await
}

async fn effects(caller: &Caller, member: &Member, span: Range<i64>) -> Result<LeaveEffects> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let shifts =
        published::of_agents(store, domain, std::slice::from_ref(&member.agent), span.clone()).await?;
    let absent = BTreeSet::from_iter(leave::absent_agents(store, domain, span.clone()).await?);
    let mut colleagues = managed_people(caller).await?;
    colleagues.retain(|other| absent.contains(&other.agent) && are_colleagues(member, other));
    let absent_colleagues = colleagues.into_iter().map(|other| other.name).collect();

    let coverage = coverage(caller, member, span.clone()).await?;
    let leave = workforce::schedules::period(span);
    let mut removed_shifts = Vec::new();
    let mut shortened_shifts = Vec::new();
    for shift in shifts.into_iter().map(|published| published.shift) {
        match changes::outside(&shift, leave) {
            Some(rest) => shortened_shifts.push(ShortenedShift { before: shift.period, after: rest.period }),
            None => removed_shifts.push(shift.period),
        }
    }
    Ok(LeaveEffects { removed_shifts, shortened_shifts, absent_colleagues, coverage })
}

pub(super) async fn review(caller: &Caller, request: ChosenScheduleRequest) -> Result<LeaveEffects> {
    let member = managed_person(caller, &request.agent).await?;
    let leave = leave::get(caller.store(), &member.agent, &request.id).await?;
    effects(caller, &member, leave.starts_at..leave.ends_at).await
}

pub(super) async fn preview(caller: &Caller, request: EnteredLeave) -> Result<LeaveEffects> {
    let member = managed_person(caller, &request.agent).await?;
    let span = request.leave.dates.span(&Workspace::of(&caller.domain)?, caller.store().now())?;
    effects(caller, &member, span).await
}

pub(super) async fn enter(caller: &Caller, request: EnteredLeave) -> Result<Id> {
    let member = managed_person(caller, &request.agent).await?;
    let workspace = Workspace::of(&caller.domain)?;
    let tx = caller.store().begin().await?;
    let id = leave::enter(&tx, &workspace, &member.agent, &request.leave, &caller.user.id).await?;
    tx.commit().await?;
    Ok(Id { id })
}

async fn begin_decision(caller: &Caller, request: &ChosenScheduleRequest) -> Result<(Tx, Leave)> {
    let member = managed_person(caller, &request.agent).await?;
    let tx = caller.store().begin().await?;
    let leave = leave::lock(&tx, &caller.domain.id, &member.agent, &request.id).await?;
    Ok((tx, leave))
}

pub(super) async fn approve(caller: &Caller, request: ChosenScheduleRequest) -> Result<Nothing> {
    let (tx, leave) = begin_decision(caller, &request).await?;
    leave.approve(&tx, &Workspace::of(&caller.domain)?, request.decision_by(caller)).await?;
    done(tx).await
}

pub(super) async fn decline(caller: &Caller, request: ChosenScheduleRequest) -> Result<Nothing> {
    let (tx, leave) = begin_decision(caller, &request).await?;
    leave.decline(&tx, request.decision_by(caller)).await?;
    done(tx).await
}

pub(super) async fn cancel(caller: &Caller, request: ChosenScheduleRequest) -> Result<Nothing> {
    let (tx, leave) = begin_decision(caller, &request).await?;
    leave.cancel(&tx, request.decision_by(caller)).await?;
    done(tx).await
}
