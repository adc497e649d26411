//! Published shifts and leave, for payroll and HR. People who have left are included, since their last month is still paid.

use crate::call::Call;
use crate::paging::{Page, Paging, list_query};
use crate::values::{Optional, Time, choices, non_empty, outputs};
use ::planning::schedule::{Break, BreakKind};
use messages::organisation::rights::Right;
use std::ops::Range;
use web_base::Result;
use web_staff::planning::visible_area;
use workforce::requests::leave::{self, Leave, Listing};
use workforce::schedules::people::{self, Member};
use workforce::schedules::published::{self, PublishedShift};

choices! {
    enum ShiftBreakKind { Break, Lunch }
}

outputs! {
    /// A shift as its agent sees it.
    pub(crate) struct Shift {
        agent_id: String,
        starts_at: Time,
        ends_at: Time,
        /// Its length without the unpaid breaks.
        paid_minutes: u32,
        breaks: Vec<ShiftBreak>,
        /// When it was first published as it is now.
        published_at: Time,
    }

    struct ShiftBreak {
        kind: ShiftBreakKind,
        starts_at: Time,
        ends_at: Time,
        paid: bool,
    }

    /// A period of leave. Its kind and its notes can be health data, so they are `null` unless the key holds
    /// `planning.manage` for the agent.
    pub(crate) struct LeaveRequest {
        id: String,
        agent_id: String,
        /// `pending` or `approved`; with `planning.manage` also `declined` or `cancelled`. More may come.
        state: &'static str,
        starts_at: Time,
        ends_at: Time,
        /// `holiday`, `sickness`, `training` or `other`. More may come.
        kind: Option<&'static str>,
        /// What was written with the request.
        note: Option<String>,
        /// What the planner wrote with the decision.
        answer: Option<String>,
    }
}

list_query! {
    pub(crate) struct PlanningQuery {
        /// Those of this agent.
        agent_id: Optional<String>,
        /// The start of a period. It has the shifts that start in it, and the leave that overlaps it.
        since: Optional<Time>,
        /// The end of that period, which it does not include.
        until: Optional<Time>,
    }
}

impl PlanningQuery {
    fn period(&self) -> Range<i64> {
        self.since.0.map_or(0, |time| time.0)..self.until.0.map_or(i64::MAX, |time| time.0)
    }

    /// The people whom it asks for and the key may see.
    async fn members(&self, call: &Call) -> Result<Vec<Member>> {
        let mut members = people::list_with_former(call.store(), &call.caller.domain.id).await?;
        let area = visible_area(&call.caller);
        let is_wanted = |member: &Member| self.agent_id.0.as_ref().is_none_or(|agent| *agent == member.agent);
        members.retain(|member| member.is_in(&area) && is_wanted(member));
        Ok(members)
    }
}

impl From<Break> for ShiftBreak {
    fn from(Break { period, kind, is_paid }: Break) -> Self {
        Self {
            kind: match kind {
                BreakKind::Break => ShiftBreakKind::Break,
                BreakKind::Lunch => ShiftBreakKind::Lunch,
            },
            starts_at: Time(period.start.as_millisecond()),
            ends_at: Time(period.end.as_millisecond()),
            paid: is_paid,
        }
    }
}

impl From<PublishedShift> for Shift {
    fn from(PublishedShift { agent, shift, published_at }: PublishedShift) -> Self {
        Self {
            agent_id: agent,
            starts_at: Time(shift.period.start.as_millisecond()),
            ends_at: Time(shift.period.end.as_millisecond()),
            paid_minutes: shift.paid_minutes(),
            breaks: shift.breaks.into_iter().map(ShiftBreak::from).collect(),
            published_at: Time(published_at),
        }
    }
}

impl LeaveRequest {
    fn of(leave: Leave, shows_reason: bool) -> Self {
        Self {
            id: leave.id,
            agent_id: leave.agent,
            state: leave.state.word(),
            starts_at: Time(leave.starts_at),
            ends_at: Time(leave.ends_at),
            kind: shows_reason.then_some(leave.kind.word()),
            note: non_empty(&leave.note).filter(|_| shows_reason),
            answer: non_empty(&leave.answer).filter(|_| shows_reason),
        }
    }
}

pub(crate) async fn shifts(call: &Call, query: PlanningQuery) -> Result<Page<Shift>> {
    let (members, period) = (query.members(call).await?, query.period());
    let paging = Paging::<(i64, String)>::of(call, query.limit, query.cursor)?;
    let (domain, after) = (&call.caller.domain.id, paging.after.clone().unwrap_or_default());
    let mut rows = published::page(call.store(), domain, &members, period, after, paging.limit + 1).await?;
    let next =
        paging.cut(&mut rows, false, |row| (row.shift.period.start.as_millisecond(), row.agent.clone()));
    Ok(paging.page(rows.into_iter().map(Shift::from), next))
}

pub(crate) async fn leave(call: &Call, query: PlanningQuery) -> Result<Page<LeaveRequest>> {
    let (visible, period) = (query.members(call).await?, query.period());
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let area = call.caller.area(Right::ManagePlanning);
    let managed: Vec<Member> = visible.iter().filter(|member| member.is_in(&area)).cloned().collect();
    let listing = Listing {
        visible: &visible,
        managed: &managed,
        period,
        after: paging.after.as_deref().unwrap_or_default(),
        limit: paging.limit + 1,
    };
    let mut rows = leave::page(call.store(), &call.caller.domain.id, listing).await?;
    let next = paging.cut(&mut rows, false, |row| row.id.clone());
    let describe = |row: Leave| {
        let is_managed = managed.iter().any(|member| member.agent == row.agent);
        LeaveRequest::of(row, is_managed)
    };
    Ok(paging.page(rows.into_iter().map(describe), next))
}
