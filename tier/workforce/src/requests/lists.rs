//! The lists of requests that agents and planners see.

use super::leave::{self, Leave};
use super::swaps::{self, Swap};
use crate::schedules::people::Member;
use messages::sql::Value;
use messages::staff::people::fold;
use messages::{DAY_MS, Db, Result};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use store::validation;

/// The most requests of each kind in a list.
const LISTED_MAX: usize = 100;
/// How long a request stays in its agent's list after its time has passed.
const SHOWN_AFTERWARDS_MS: i64 = 14 * DAY_MS;

/// One of the planners' lists.
#[derive(Debug, Clone, Copy, Default, Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "ScheduleRequestList")]
pub enum List {
    /// The requests that wait for a planner, the most urgent first.
    #[default]
    Waiting,
    /// The approved requests whose time has not passed, the earliest first.
    Upcoming,
    /// The requests that a planner has decided, the latest decision first.
    Decided,
}

/// Requests of both kinds.
#[derive(Debug, Serialize, ts_rs::TS)]
#[ts(rename = "ScheduleRequests")]
pub struct Requests {
    leave: Vec<Leave>,
    swaps: Vec<Swap>,
    /// The names of their people, by agent id.
    names: BTreeMap<String, String>,
    /// Whether the limit left some out.
    has_more: bool,
}

impl Requests {
    async fn with_names(db: &Db, mut leave: Vec<Leave>, mut swaps: Vec<Swap>) -> Result<Self> {
        let has_more = leave.len().max(swaps.len()) > LISTED_MAX;
        leave.truncate(LISTED_MAX);
        swaps.truncate(LISTED_MAX);
        let mut agents: Vec<&String> = leave.iter().map(|leave| &leave.agent).collect();
        agents.extend(swaps.iter().flat_map(|swap| [&swap.agent, &swap.colleague]));
        let sql = format!(
            "SELECT r.id, COALESCE(u.name, r.name) FROM resource r
            LEFT JOIN staff u ON u.agent = r.id AND u.agent <> '' WHERE r.id {}",
            db.dialect.is_in("$1")
        );
        let names: Vec<(String, String)> = db.all(&sql, vec![Value::array(agents)]).await?;
        Ok(Self { leave, swaps, names: names.into_iter().collect(), has_more })
    }
}

/// Keeps the people whose names contain a text.
pub fn keep_named(members: &mut Vec<Member>, search: &str) -> Result {
    let search = fold(&validation::name("name", search)?);
    members.retain(|member| search.is_empty() || fold(&member.name).contains(&search));
    Ok(())
}

/// An agent's current requests, and the swaps that were offered to them. Open ones come first, then the newest.
pub async fn of_agent(db: &Db, agent: &str) -> Result<Requests> {
    let parameters = args![agent, db.now() - SHOWN_AFTERWARDS_MS];
    let order = format!(
        "ORDER BY state IN ('offered', 'pending') DESC, created_at DESC, id LIMIT {}",
        LISTED_MAX + 1
    );
    let of_leave =
        format!("agent = $1 AND (ends_at > $2 OR state = 'pending') AND state <> 'withdrawn' {order}");
    let of_swaps = format!("(agent = $1 OR colleague = $1) AND starts_at > $2 {order}");
    let leave = leave::select(db, &of_leave, parameters.clone()).await?;
    let swaps = swaps::select(db, &of_swaps, parameters).await?;
    Requests::with_names(db, leave, swaps).await
}

/// A planner's list of the requests that involve some people.
pub async fn of_people(db: &Db, domain: &str, members: &[Member], list: List) -> Result<Requests> {
    const DECIDED: &str = "state IN ('approved', 'declined', 'cancelled') ORDER BY decided_at DESC";
    let (of_leave, of_swaps) = match list {
        List::Waiting => (
            "state = 'pending' ORDER BY starts_at",
            "state = 'pending' AND starts_at > $3 ORDER BY starts_at",
        ),
        List::Upcoming => (
            "state = 'approved' AND ends_at > $3 ORDER BY starts_at",
            "state = 'approved' AND starts_at > $3 ORDER BY starts_at",
        ),
        List::Decided => (DECIDED, DECIDED),
    };
    let agents = Value::array(members.iter().map(|member| &member.agent));
    let parameters = |condition: &str| {
        if condition.contains("$3") { args![domain, agents, db.now()] } else { args![domain, agents] }
    };
    let is_listed = db.dialect.is_in("$2");
    let limit = LISTED_MAX + 1;
    let of_leave = format!("domain = $1 AND agent {is_listed} AND {of_leave}, id LIMIT {limit}");
    let of_swaps = format!(
        "domain = $1 AND (agent {is_listed} OR colleague {is_listed}) AND {of_swaps}, id LIMIT {limit}"
    );
    let leave = leave::select(db, &of_leave, parameters(&of_leave)).await?;
    let swaps = swaps::select(db, &of_swaps, parameters(&of_swaps)).await?;
    Requests::with_names(db, leave, swaps).await
}
