//! The people who can be scheduled, with their contracts, wishes and leave.

use super::published::ShiftsByAgent;
use super::{contracts, drafts, insert_rows, lock, period, published, weeks};
use crate::forecasts::calendar::{Week, Workspace};
use crate::forecasts::closed_days::ClosedDays;
use messages::organisation::area::Area;
use messages::sql::{FromRow, Json, Row};
use messages::{DAY_MS, Db, Error, Result, Tx, Write};
use planning::schedule::{DailyHours, Period, Person, Wishes};
use serde::Serialize;
use std::collections::BTreeMap;
use store::validation;

const DAYS_OFF_MAX: usize = 100;
const DAY_MINUTES: u32 = 24 * 60;

const SELECT: &str = "SELECT r.id, COALESCE(u.name, r.name), COALESCE(u.team, ''), r.queues,
        COALESCE(s.contract, 'default'), COALESCE(s.is_left_out, 0), COALESCE(s.wishes, '{}')
    FROM resource r
    LEFT JOIN staff u ON u.agent = r.id AND u.agent <> ''
    LEFT JOIN scheduled_agent s ON s.domain = r.domain AND s.agent = r.id
    WHERE r.domain = $1 AND r.kind = 'agent'";
const IS_ACTIVE: &str = "r.deleted = 0 AND COALESCE(u.disabled, 0) = 0";

/// An agent. It need not have a user.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "ScheduleMember")]
#[allow(missing_docs, reason = "a plain record")]
pub struct Member {
    pub agent: String,
    pub name: String,
    pub team: String,
    #[serde(skip)]
    pub queues: Vec<String>,
    pub contract: String,
    /// If so, no shifts are generated for them.
    pub is_left_out: bool,
    pub wishes: Wishes,
}

impl FromRow for Member {
    fn from_row(row: &mut Row) -> Result<Self> {
        Ok(Self {
            agent: String::from_row(row)?,
            name: String::from_row(row)?,
            team: String::from_row(row)?,
            queues: Json::<Vec<String>>::from_row(row)?.0,
            contract: String::from_row(row)?,
            is_left_out: bool::from_row(row)?,
            wishes: Json::<Wishes>::from_row(row)?.0,
        })
    }
}

impl Member {
    /// Whether they are in one of an area's teams, or serve one of its queues.
    #[must_use]
    pub fn is_in(&self, area: &Area) -> bool {
        area.has_team(&self.team) || area.has_any_queue(&self.queues)
    }

    /// The positions of their queues in a list.
    pub(super) fn positions_in(&self, queues: &[String]) -> Vec<usize> {
        self.queues.iter().filter_map(|own| queues.iter().position(|queue| queue == own)).collect()
    }
}

pub(super) fn agents_of(members: &[Member]) -> Vec<String> {
    members.iter().map(|member| member.agent.clone()).collect()
}

/// A domain's people by name, without those who are disabled.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Member>> {
    let sql = format!("{SELECT} AND {IS_ACTIVE} ORDER BY LOWER(COALESCE(u.name, r.name)), r.id");
    db.all(&sql, args![domain]).await
}

/// A domain's people in no order, with those who have been disabled or deleted.
pub async fn list_with_former(db: &Db, domain: &str) -> Result<Vec<Member>> {
    db.all(SELECT, args![domain]).await
}

/// An area's people by name.
pub async fn of_area(db: &Db, domain: &str, area: &Area) -> Result<Vec<Member>> {
    let mut members = list(db, domain).await?;
    members.retain(|member| member.is_in(area));
    Ok(members)
}

/// One of a domain's people.
pub async fn get(db: &Db, domain: &str, agent: &str) -> Result<Member> {
    let sql = format!("{SELECT} AND {IS_ACTIVE} AND r.id = $2");
    db.one(&sql, args![domain, agent]).await?.ok_or(Error::Unknown("agent"))
}

/// As [`get`], but it also finds someone who has been disabled or deleted, whose past days stay in reports.
pub async fn get_current_or_former(db: &Db, domain: &str, agent: &str) -> Result<Member> {
    db.one(&format!("{SELECT} AND r.id = $2"), args![domain, agent]).await?.ok_or(Error::Unknown("agent"))
}

/// Gives some people a contract.
pub async fn set_contract(tx: &Tx, domain: &str, members: &[Member], contract: &str) -> Result {
    lock(tx, domain).await?;
    contracts::find(&contracts::list(tx, domain).await?, contract)?;
    let rows = members.iter().map(|member| values![domain, agent = member.agent, contract]).collect();
    let on_conflict = "ON CONFLICT (domain, agent) DO UPDATE SET contract = excluded.contract";
    insert_rows(tx, "scheduled_agent", rows, on_conflict).await
}

/// Leaves some people out of scheduling, or includes them again.
pub async fn set_left_out(tx: &Tx, domain: &str, members: &[Member], is_left_out: bool) -> Result {
    lock(tx, domain).await?;
    let rows = members.iter().map(|member| values![domain, agent = member.agent, is_left_out]).collect();
    let on_conflict = "ON CONFLICT (domain, agent) DO UPDATE SET is_left_out = excluded.is_left_out";
    insert_rows(tx, "scheduled_agent", rows, on_conflict).await
}

/// Replaces an agent's wishes.
pub async fn save_wishes(tx: &Tx, domain: &str, agent: &str, wishes: &Wishes) -> Result {
    validation::count("days off", wishes.days_off.len(), DAYS_OFF_MAX)?;
    let is_valid = |DailyHours { start_minute, end_minute }| {
        start_minute < DAY_MINUTES && start_minute < end_minute && end_minute <= 2 * DAY_MINUTES
    };
    if !wishes.preferred_hours.is_none_or(is_valid) {
        return Err(Error::invalid(wording!(
            "schedule_preferred_hours",
            "the preferred hours must end after they start, on the same day or the next"
        )));
    }
    Write::insert("scheduled_agent", values![domain, agent, wishes = Json(wishes)])
        .on_conflict_update("domain, agent", &["wishes"])
        .run(tx)
        .await
}

/// What limits each member's published week, in the order of `members`. Their queues become positions in `queues`.
pub async fn persons(
    db: &Db,
    workspace: &Workspace,
    week: Week,
    members: &[Member],
    queues: &[String],
) -> Result<Vec<Person>> {
    let mut persons = without_neighbours(db, workspace, week, members, queues).await?;
    for neighbour in [weeks::before(week), weeks::after(week)] {
        let shifts = published::of_week(db, workspace, neighbour, &agents_of(members)).await?;
        add_neighbours(&mut persons, members, shifts);
    }
    Ok(persons)
}

/// As [`persons`], but without queues, and between the drafts of the neighbouring weeks.
pub(super) async fn persons_for_draft(
    db: &Db,
    workspace: &Workspace,
    week: Week,
    members: &[Member],
) -> Result<Vec<Person>> {
    let mut persons = without_neighbours(db, workspace, week, members, &[]).await?;
    for neighbour in [weeks::before(week), weeks::after(week)] {
        let shifts = drafts::shifts_of(db, &workspace.domain, neighbour, &agents_of(members)).await?;
        add_neighbours(&mut persons, members, shifts);
    }
    Ok(persons)
}

fn add_neighbours(persons: &mut [Person], members: &[Member], mut shifts: ShiftsByAgent) {
    for (person, member) in persons.iter_mut().zip(members) {
        person.neighbouring_shifts.extend(shifts.remove(&member.agent).unwrap_or_default());
    }
}

async fn without_neighbours(
    db: &Db,
    workspace: &Workspace,
    week: Week,
    members: &[Member],
    queues: &[String],
) -> Result<Vec<Person>> {
    let contracts = contracts::list(db, &workspace.domain).await?;
    let mut leave = approved_leave(db, workspace, week).await?;
    let closed_days = ClosedDays::load(db, &workspace.domain, week).await?;
    let mut persons = Vec::new();
    for member in members {
        let mut wishes = member.wishes.clone();
        wishes.days_off.retain(|date| Week::of(*date) == week);
        persons.push(Person {
            queues: member.positions_in(queues),
            contract: contracts::find(&contracts, &member.contract)?.rules.0.clone(),
            leave: leave.remove(&member.agent).unwrap_or_default(),
            closed_days: closed_days.of_queues(&member.queues),
            wishes,
            ..Person::default()
        });
    }
    Ok(persons)
}

/// Each agent's leave in a week and on the day after it, which a night shift can reach.
pub(super) type LeaveByAgent = BTreeMap<String, Vec<Period>>;

pub(super) async fn approved_leave(db: &Db, workspace: &Workspace, week: Week) -> Result<LeaveByAgent> {
    leave_where(db, workspace, week, "state = 'approved'").await
}

pub(super) async fn requested_leave(db: &Db, workspace: &Workspace, week: Week) -> Result<LeaveByAgent> {
    leave_where(db, workspace, week, "state = 'pending'").await
}

async fn leave_where(db: &Db, workspace: &Workspace, week: Week, condition: &str) -> Result<LeaveByAgent> {
    let span = weeks::span(workspace, week);
    let sql = format!(
        "SELECT agent, starts_at, ends_at FROM leave_request
        WHERE domain = $1 AND {condition} AND ends_at > $2 AND starts_at < $3"
    );
    let rows: Vec<(String, (i64, i64))> =
        db.all(&sql, args![workspace.domain, span.start, span.end + DAY_MS]).await?;
    let mut leave = LeaveByAgent::new();
    for (agent, (start, end)) in rows {
        leave.entry(agent).or_default().push(period(start..end));
    }
    Ok(leave)
}
