//! The shifts that agents see.

use super::people::Member;
use super::{AGENTS_AT_ONCE, insert_rows, weeks};
use crate::adherence;
use crate::forecasts::calendar::{Week, Workspace};
use messages::sql::{FromRow, Json, Row, Value};
use messages::{DAY_MS, Db, Error, Result, Tx};
use planning::schedule::{SHIFT_MINUTES_MAX, Shift};
use std::collections::BTreeMap;
use std::ops::Range;

const SHIFT_MS_MAX: i64 = SHIFT_MINUTES_MAX as i64 * 60_000;
const SELECT: &str = "SELECT agent, content, published_at FROM published_shift";
/// Compares the domain in a way that no index serves, so that the database finds rows by their agents.
const IN_DOMAIN: &str = "domain || '' = $1";

/// Each agent's shifts in order.
pub type ShiftsByAgent = BTreeMap<String, Vec<Shift>>;

/// A shift that its agent can see.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PublishedShift {
    /// Whose it is.
    pub agent: String,
    /// Its times and breaks.
    pub shift: Shift,
    /// When it was first published as it is now.
    pub published_at: i64,
}

impl FromRow for PublishedShift {
    fn from_row(row: &mut Row) -> Result<Self> {
        Ok(Self {
            agent: String::from_row(row)?,
            shift: Json::<Option<Shift>>::from_row(row)?.0.ok_or(Error::Unknown("shift"))?,
            published_at: i64::from_row(row)?,
        })
    }
}

/// Some agents' shifts that overlap a range of Unix milliseconds, by their start.
pub async fn of_agents(
    db: &Db,
    domain: &str,
    agents: &[String],
    range: Range<i64>,
) -> Result<Vec<PublishedShift>> {
    let is_listed = db.dialect.is_in("$5");
    let sql = format!(
        "{SELECT} WHERE {IN_DOMAIN} AND starts_at > $2 AND ends_at > $3 AND starts_at < $4 AND agent {is_listed}"
    );
    let earliest_start = range.start.saturating_sub(SHIFT_MS_MAX);
    let mut shifts = Vec::new();
    for agents in agents.chunks(AGENTS_AT_ONCE) {
        let parameters = args![domain, earliest_start, range.start, range.end, Value::array(agents)];
        shifts.extend(db.all::<PublishedShift>(&sql, parameters).await?);
    }
    shifts.sort_by_key(|published| published.shift.period);
    Ok(shifts)
}

/// As [`of_agents`], for everybody.
pub async fn of_domain(db: &Db, domain: &str, range: Range<i64>) -> Result<Vec<PublishedShift>> {
    let sql = format!(
        "{SELECT} WHERE domain = $1 AND starts_at > $2 AND ends_at > $3 AND starts_at < $4 ORDER BY starts_at"
    );
    db.all(&sql, args![domain, range.start.saturating_sub(SHIFT_MS_MAX), range.start, range.end]).await
}

/// A page of some people's shifts that start in a range. They are ordered by their start and their agent, and follow the
/// position `after`.
pub async fn page(
    db: &Db,
    domain: &str,
    members: &[Member],
    range: Range<i64>,
    (after_start, after_agent): (i64, String),
    limit: usize,
) -> Result<Vec<PublishedShift>> {
    let sql = format!(
        "{SELECT} WHERE domain = $1 AND agent {} AND starts_at >= $3 AND starts_at < $4 AND (starts_at > $5 OR agent > $6)
        ORDER BY starts_at, agent LIMIT {limit}",
        db.dialect.is_in("$2")
    );
    let agents = Value::array(members.iter().map(|member| &member.agent));
    db.all(&sql, args![domain, agents, range.start.max(after_start), range.end, after_start, after_agent])
        .await
}

/// Some agents' shifts that start in a week.
pub async fn of_week(db: &Db, workspace: &Workspace, week: Week, agents: &[String]) -> Result<ShiftsByAgent> {
    let sql = format!("{SELECT} WHERE {} ORDER BY starts_at", week_condition(db));
    let mut shifts = ShiftsByAgent::new();
    for agents in agents.chunks(AGENTS_AT_ONCE) {
        for published in db.all::<PublishedShift>(&sql, week_parameters(workspace, week, agents)).await? {
            shifts.entry(published.agent).or_default().push(published.shift);
        }
    }
    Ok(shifts)
}

fn week_condition(db: &Db) -> String {
    format!("{IN_DOMAIN} AND week = $2 AND starts_at BETWEEN $3 AND $4 AND agent {}", db.dialect.is_in("$5"))
}

/// The times only narrow the search. Their margin finds a week that was published in another time zone.
fn week_parameters(workspace: &Workspace, week: Week, agents: &[String]) -> Vec<Value> {
    let span = weeks::span(workspace, week);
    args![workspace.domain, week, span.start - 2 * DAY_MS, span.end + 2 * DAY_MS, Value::array(agents)]
}

/// Replaces some agents' weeks. The transaction must hold the [lock](super::lock).
pub(super) async fn replace(tx: &Tx, workspace: &Workspace, week: Week, shifts: &ShiftsByAgent) -> Result {
    let sql = format!(
        "DELETE FROM published_shift WHERE {} RETURNING agent, content, published_at",
        week_condition(tx)
    );
    let agents: Vec<String> = shifts.keys().cloned().collect();
    for agents in agents.chunks(AGENTS_AT_ONCE) {
        let former: Vec<PublishedShift> = tx.all(&sql, week_parameters(workspace, week, agents)).await?;
        let mut former_by_agent: BTreeMap<String, Vec<PublishedShift>> = BTreeMap::new();
        for published in former {
            former_by_agent.entry(published.agent.clone()).or_default().push(published);
        }
        let mut rows = Vec::new();
        for agent in agents {
            let former = former_by_agent.remove(agent).unwrap_or_default();
            for shift in &shifts[agent] {
                let unchanged = former.iter().find(|old| old.shift == *shift);
                rows.push(values![
                    agent,
                    starts_at = shift.period.start.as_millisecond(),
                    ends_at = shift.period.end.as_millisecond(),
                    domain = workspace.domain,
                    week,
                    published_at = unchanged.map_or(tx.now(), |old| old.published_at),
                    content = Json(shift),
                ]);
            }
        }
        insert_rows(tx, "published_shift", rows, "").await?;
    }
    // Sunday's night shifts reach into the next week.
    let mut dates = week.days();
    dates.push(weeks::after(week).monday());
    adherence::due::mark(tx, &workspace.domain, &dates).await
}
