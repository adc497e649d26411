//! Leave, which an agent asks for or a planner enters.

use super::leave_dates::LeaveDates;
use super::{Decision, State, limits};
use crate::forecasts::calendar::Workspace;
use crate::schedules::people::Member;
use crate::schedules::{self, changes};
use messages::sql::Value;
use messages::staff::request_texts::RequestTexts;
use messages::{DAY_MS, Db, Error, Result, Tx, Write, new_id};
use serde::Deserialize;
use std::ops::Range;
use store::validation;

const TABLE: &str = "leave_request";
/// The most periods of an agent's leave within a week of a new one. Scheduling takes only so many for a person.
const NEARBY_MAX: usize = 30;

words! {
    /// What leave is for. All kinds affect the schedule alike.
    #[derive(ts_rs::TS)]
    pub enum LeaveKind {
        Other = "other",
        Holiday = "holiday",
        Sickness = "sickness",
        Training = "training",
    }
}

record! {
    /// A period of leave in any state.
    #[derive(ts_rs::TS)]
    #[ts(rename = "LeaveRequest")]
    pub struct Leave in "leave_request" {
        pub id: String,
        #[serde(skip)]
        pub domain: String,
        pub agent: String,
        pub kind: LeaveKind,
        pub starts_at: i64,
        pub ends_at: i64,
        pub state: State,
        pub note: String,
        pub answer: String,
        #[serde(skip)]
        pub created_by: String,
        pub created_at: i64,
    }
}

/// Leave as it is entered.
#[derive(Debug, Clone, Default, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct NewLeave {
    /// When it is.
    pub dates: LeaveDates,
    /// What it is for.
    pub kind: LeaveKind,
    /// It may be empty.
    pub note: String,
}

/// The requests that meet a condition.
pub(super) async fn select(db: &Db, condition: &str, parameters: Vec<Value>) -> Result<Vec<Leave>> {
    let sql = format!("SELECT private, {} FROM leave_request l WHERE {condition}", Leave::columns("l"));
    let decrypted = |(private, leave): (Vec<u8>, Leave)| {
        let Some(RequestTexts { kind, note, answer }) = RequestTexts::decrypt(db, &leave.id, &private)?
        else {
            return Ok(leave);
        };
        Ok(Leave { kind: LeaveKind::from_word(&kind).unwrap_or_default(), note, answer, ..leave })
    };
    db.all(&sql, parameters).await?.into_iter().map(decrypted).collect()
}

/// One of an agent's requests.
pub async fn get(db: &Db, agent: &str, id: &str) -> Result<Leave> {
    select(db, "id = $1 AND agent = $2", args![id, agent]).await?.pop().ok_or(Error::Unknown("request"))
}

/// An agent's approved and pending leave that overlaps a period, in order.
pub async fn during(db: &Db, agent: &str, span: Range<i64>) -> Result<Vec<Leave>> {
    let condition = "agent = $1 AND ends_at > $2 AND starts_at < $3 AND state IN ('pending', 'approved') ORDER BY starts_at";
    select(db, condition, args![agent, span.start, span.end]).await
}

/// The leave that a page is taken from.
#[derive(Debug, Clone)]
pub struct Listing<'a> {
    /// The people whose approved and pending leave is listed, as in a schedule.
    pub visible: &'a [Member],
    /// Those whose declined and cancelled leave is listed too, as for their planner.
    pub managed: &'a [Member],
    /// The period that the leave overlaps.
    pub period: Range<i64>,
    /// The last id of the previous page; optional.
    pub after: &'a str,
    /// The most rows.
    pub limit: usize,
}

/// A page of leave, ordered by id.
pub async fn page(db: &Db, domain: &str, listing: Listing<'_>) -> Result<Vec<Leave>> {
    let Listing { visible, managed, period, after, limit } = listing;
    let condition = format!(
        "domain = $1 AND ends_at > $2 AND starts_at < $3 AND id > $4
        AND (state IN ('pending', 'approved') AND agent {} OR state IN ('declined', 'cancelled') AND agent {})
        ORDER BY id LIMIT {limit}",
        db.dialect.is_in("$5"),
        db.dialect.is_in("$6")
    );
    let [visible, managed] =
        [visible, managed].map(|members| Value::array(members.iter().map(|member| &member.agent)));
    select(db, &condition, args![domain, period.start, period.end, after, visible, managed]).await
}

/// The agents whose approved leave overlaps a period.
pub async fn absent_agents(db: &Db, domain: &str, span: Range<i64>) -> Result<Vec<String>> {
    let sql = "SELECT DISTINCT agent FROM leave_request
        WHERE domain = $1 AND state = 'approved' AND ends_at > $2 AND starts_at < $3";
    db.all(sql, args![domain, span.start, span.end]).await
}

/// Stores an agent's own request, and returns its id.
pub async fn ask(tx: &Tx, workspace: &Workspace, agent: &str, new: &NewLeave, user: &str) -> Result<String> {
    let today = workspace.span(workspace.date_at(tx.now()));
    if new.dates.span(workspace, tx.now())?.start < today.start {
        return Err(Error::invalid(wording!(
            "leave_past",
            "this leave starts before today: choose a later day, or ask a planner to enter it"
        )));
    }
    schedules::lock(tx, &workspace.domain).await?;
    limits::check_room(tx, agent).await?;
    Ok(insert(tx, workspace, agent, new, user).await?.id)
}

/// Stores leave that a planner enters, which needs no further approval. Returns its id.
pub async fn enter(
    tx: &Tx,
    workspace: &Workspace,
    agent: &str,
    new: &NewLeave,
    user: &str,
) -> Result<String> {
    schedules::lock(tx, &workspace.domain).await?;
    let leave = insert(tx, workspace, agent, new, user).await?;
    leave.approve(tx, workspace, Decision { user, answer: "" }).await?;
    Ok(leave.id)
}

async fn insert(tx: &Tx, workspace: &Workspace, agent: &str, new: &NewLeave, user: &str) -> Result<Leave> {
    let Range { start, end } = new.dates.span(workspace, tx.now())?;
    let nearby = during(tx, agent, start - 7 * DAY_MS..end + 7 * DAY_MS).await?;
    if nearby.iter().any(|other| other.starts_at < end && start < other.ends_at) {
        return Err(Error::conflict(wording!(
            "leave_overlaps",
            "other leave is already approved or requested for some of this time: choose other dates"
        )));
    }
    validation::count("periods of leave around these dates", nearby.len() + 1, NEARBY_MAX)?;
    let leave = Leave {
        id: new_id(),
        domain: workspace.domain.clone(),
        agent: agent.to_owned(),
        kind: new.kind,
        starts_at: start,
        ends_at: end,
        state: State::Pending,
        note: validation::name("note", &new.note)?,
        answer: String::new(),
        created_by: user.to_owned(),
        created_at: tx.now(),
    };
    let row = Leave { kind: LeaveKind::Other, note: String::new(), ..leave.clone() };
    let write = Write::insert_record(&row);
    write.run(tx).await?;
    leave.texts().save(tx, TABLE, &leave.id).await?;
    Ok(leave)
}

/// Reads one of an agent's requests in order to change it.
pub async fn lock(tx: &Tx, domain: &str, agent: &str, id: &str) -> Result<Leave> {
    schedules::lock(tx, domain).await?;
    get(tx, agent, id).await
}

impl Leave {
    fn texts(&self) -> RequestTexts {
        RequestTexts {
            kind: self.kind.word().to_owned(),
            note: self.note.clone(),
            answer: self.answer.clone(),
        }
    }

    /// Approves it, and takes its time out of the agent's shifts.
    pub async fn approve(&self, tx: &Tx, workspace: &Workspace, decision: Decision<'_>) -> Result {
        self.state.require(&[State::Pending])?;
        decision.save(tx, TABLE, &self.id, self.texts(), State::Approved).await?;
        let period = schedules::period(self.starts_at..self.ends_at);
        changes::clear_period(tx, workspace, &self.agent, period).await
    }

    /// Declines it.
    pub async fn decline(&self, tx: &Tx, decision: Decision<'_>) -> Result {
        self.state.require(&[State::Pending])?;
        decision.save(tx, TABLE, &self.id, self.texts(), State::Declined).await
    }

    /// Takes approved leave back. The shifts that it removed do not return, as others may have taken them over.
    pub async fn cancel(&self, tx: &Tx, decision: Decision<'_>) -> Result {
        self.state.require(&[State::Approved])?;
        decision.save(tx, TABLE, &self.id, self.texts(), State::Cancelled).await
    }

    /// Takes it back for its agent.
    pub async fn withdraw(&self, tx: &Tx, user: &str) -> Result {
        self.state.require(&[State::Pending])?;
        Decision { user, answer: "" }.save(tx, TABLE, &self.id, self.texts(), State::Withdrawn).await
    }
}
