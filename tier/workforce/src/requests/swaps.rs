//! Swaps of shifts. An agent asks, the colleague accepts, and a planner approves.

use super::swap_check::{CheckedSwap, shift_changed, week_of};
use super::swap_options::are_colleagues;
use super::{Decision, State, limits};
use crate::forecasts::calendar::{Week, Workspace};
use crate::schedules::people::{self, Member};
use crate::schedules::{self, changes};
use messages::base::signals::Topic;
use messages::sql::Json;
use messages::staff::request_texts::RequestTexts;
use messages::{Db, Error, Result, Tx, Write, new_id};
use planning::schedule::{Period, Shift};
use serde::Deserialize;
use store::validation;

const TABLE: &str = "swap_request";

record! {
    /// A request for a swap, with the shifts as they were when it was made.
    #[derive(ts_rs::TS)]
    #[ts(rename = "SwapRequest")]
    pub struct Swap in "swap_request" {
        pub id: String,
        #[serde(skip)]
        pub domain: String,
        pub week: String,
        pub agent: String,
        pub colleague: String,
        /// It is always present.
        #[ts(as = "Shift")]
        pub given_shift: Json<Option<Shift>>,
        /// Absent if the agent takes no shift in return.
        pub taken_shift: Json<Option<Shift>>,
        pub starts_at: i64,
        pub state: State,
        pub note: String,
        pub answer: String,
        pub created_at: i64,
    }
}

/// A swap as an agent asks for it.
#[derive(Debug, Clone, Deserialize, ts_rs::TS)]
pub struct NewSwap {
    /// The colleague's agent id.
    pub colleague: String,
    /// The agent's own shift.
    pub given: Period,
    /// The colleague's shift in the same week, unless the agent takes none in return.
    pub taken: Option<Period>,
    /// For the colleague and the planner.
    #[serde(default)]
    pub note: String,
}

/// The swaps that meet a condition, in their current states.
pub(super) async fn select(
    db: &Db,
    condition: &str,
    parameters: Vec<messages::sql::Value>,
) -> Result<Vec<Swap>> {
    let sql = format!("SELECT private, {} FROM swap_request s WHERE {condition}", Swap::columns("s"));
    let mut swaps = Vec::new();
    for (private, mut swap) in db.all::<(Vec<u8>, Swap)>(&sql, parameters).await? {
        if let Some(RequestTexts { note, answer, .. }) = RequestTexts::decrypt(db, &swap.id, &private)? {
            (swap.note, swap.answer) = (note, answer);
        }
        if State::OPEN.contains(&swap.state) && swap.starts_at <= db.now() {
            swap.state = State::Expired;
        }
        swaps.push(swap);
    }
    Ok(swaps)
}

/// One of a domain's swaps.
pub async fn get(db: &Db, domain: &str, id: &str) -> Result<Swap> {
    select(db, "id = $1 AND domain = $2", args![id, domain]).await?.pop().ok_or(Error::Unknown("request"))
}

/// Reads a swap in order to change it.
pub async fn lock(tx: &Tx, domain: &str, id: &str) -> Result<Swap> {
    schedules::lock(tx, domain).await?;
    get(tx, domain, id).await
}

/// The number of swaps that wait for an agent's answer.
pub async fn count_offers(db: &Db, agent: &str) -> Result<i64> {
    let sql =
        "SELECT COUNT(*) FROM swap_request WHERE colleague = $1 AND starts_at > $2 AND state = 'offered'";
    Ok(db.one(sql, args![agent, db.now()]).await?.unwrap_or_default())
}

/// Offers a swap to a colleague, and returns its id.
pub async fn ask(tx: &Tx, workspace: &Workspace, agent: &str, new: NewSwap) -> Result<String> {
    let domain = &workspace.domain;
    let starts_at = new.given.start.min(new.taken.unwrap_or(new.given).start).as_millisecond();
    if starts_at <= tx.now() {
        return Err(Error::invalid(wording!(
            "swap_started",
            "a shift that has started cannot be swapped: choose a later one"
        )));
    }
    schedules::lock(tx, domain).await?;
    limits::check_room(tx, agent).await?;
    let pair = [people::get(tx, domain, agent).await?, people::get(tx, domain, &new.colleague).await?];
    if !are_colleagues(&pair[0], &pair[1]) {
        return Err(Error::invalid(wording!(
            "swap_colleague",
            "choose a colleague from your team or from one of your queues"
        )));
    }
    let checked = CheckedSwap::load(tx, workspace, &pair, new.given, new.taken).await?;
    let checked = checked.ok_or_else(shift_changed)?;
    checked.require_allowed(&pair)?;
    check_not_offered(tx, agent, &checked.given).await?;

    let swap = Swap {
        id: new_id(),
        domain: domain.clone(),
        week: week_of(workspace, new.given).monday().to_string(),
        agent: agent.to_owned(),
        colleague: new.colleague,
        given_shift: Json(Some(checked.given)),
        taken_shift: Json(checked.taken),
        starts_at,
        state: State::Offered,
        note: validation::name("note", &new.note)?,
        answer: String::new(),
        created_at: tx.now(),
    };
    let write = Write::insert_record(&Swap { note: String::new(), ..swap.clone() });
    write.run(tx).await?;
    swap.texts().save(tx, TABLE, &swap.id).await?;
    swap.notify_colleague(tx).await?;
    Ok(swap.id)
}

async fn check_not_offered(db: &Db, agent: &str, shift: &Shift) -> Result {
    let is_open = "agent = $1 AND starts_at > $2 AND state IN ('offered', 'pending')";
    let open = select(db, is_open, args![agent, db.now()]).await?;
    if open.iter().any(|swap| swap.given_shift.0.as_ref() == Some(shift)) {
        return Err(Error::conflict(wording!(
            "swap_already_asked",
            "you have already asked to swap this shift: withdraw that request first"
        )));
    }
    Ok(())
}

impl Swap {
    fn texts(&self) -> RequestTexts {
        RequestTexts { kind: String::new(), note: self.note.clone(), answer: self.answer.clone() }
    }

    /// The agent who asked, and the colleague.
    pub async fn people(&self, db: &Db) -> Result<[Member; 2]> {
        let agent = people::get(db, &self.domain, &self.agent).await?;
        let colleague = people::get(db, &self.domain, &self.colleague).await?;
        Ok([agent, colleague])
    }

    /// What it would do now to its [people](Self::people). `None` if either shift has changed since the request.
    pub async fn check(
        &self,
        db: &Db,
        workspace: &Workspace,
        pair: &[Member; 2],
    ) -> Result<Option<CheckedSwap>> {
        let Some(given) = &self.given_shift.0 else { return Ok(None) };
        let taken = self.taken_shift.0.as_ref().map(|shift| shift.period);
        let checked = CheckedSwap::load(db, workspace, pair, given.period, taken).await?;
        Ok(checked.filter(|now| now.given == *given && now.taken == self.taken_shift.0))
    }

    async fn require_possible(&self, db: &Db, workspace: &Workspace) -> Result<CheckedSwap> {
        let pair = self.people(db).await?;
        let checked = self.check(db, workspace, &pair).await?.ok_or_else(shift_changed)?;
        checked.require_allowed(&pair)?;
        Ok(checked)
    }

    /// Accepts it for the colleague, which passes it on to the planners.
    pub async fn accept(&self, tx: &Tx, workspace: &Workspace) -> Result {
        self.state.require(&[State::Offered])?;
        self.require_possible(tx, workspace).await?;
        Write::update(TABLE, values![id = self.id], values![state = State::Pending]).run(tx).await?;
        self.notify_colleague(tx).await
    }

    /// Closes it for one of its two people. Either can back out until a planner has decided.
    pub async fn back_out(&self, tx: &Tx, agent: &str, user: &str) -> Result {
        self.state.require(State::OPEN)?;
        let state = if agent == self.agent { State::Withdrawn } else { State::DeclinedByColleague };
        Decision { user, answer: "" }.save(tx, TABLE, &self.id, self.texts(), state).await?;
        self.notify_colleague(tx).await
    }

    /// Approves it, and exchanges the shifts.
    pub async fn approve(&self, tx: &Tx, workspace: &Workspace, decision: Decision<'_>) -> Result {
        self.state.require(&[State::Pending])?;
        let weeks = self.require_possible(tx, workspace).await?.weeks;
        let week = Week::read(&self.week)?;
        changes::replace_week(tx, workspace, week, &self.agent, &weeks.first.shifts).await?;
        changes::replace_week(tx, workspace, week, &self.colleague, &weeks.second.shifts).await?;
        decision.save(tx, TABLE, &self.id, self.texts(), State::Approved).await
    }

    /// Declines it for a planner.
    pub async fn decline(&self, tx: &Tx, decision: Decision<'_>) -> Result {
        self.state.require(&[State::Pending])?;
        decision.save(tx, TABLE, &self.id, self.texts(), State::Declined).await
    }

    /// Makes the colleague's open pages count their offers again.
    async fn notify_colleague(&self, tx: &Tx) -> Result {
        let sql = "SELECT id FROM staff WHERE agent = $1 AND agent <> ''";
        if let Some(user) = tx.one::<String>(sql, args![self.colleague]).await? {
            tx.wake(Topic::User(&user));
        }
        Ok(())
    }
}
