//! The absences of agents, with their deputies. An agent is absent between dates that were entered, and on approved leave.

use crate::accounts::cluster_config::domain_of;
use crate::cases::ownership;
use crate::staff::users::User;
use crate::{DAY_MS, Db, Error, Result, Tx, Write};
use std::collections::BTreeSet;

/// Shorter leave, such as a visit to the doctor, passes no cases on. A day on which the clocks change has 23 hours.
const LEAVE_MIN_MS: i64 = 23 * 3_600_000;
const DAYS_MAX: i64 = 2 * 366;

record! {
    /// A user's absence.
    #[derive(serde::Deserialize, ts_rs::TS)]
    #[serde(default)]
    pub struct Absence {
        /// Both times are absent if none is entered.
        pub absent_from: Option<i64>,
        pub absent_until: Option<i64>,
        /// The agent who gets the user's open cases meanwhile, and during approved leave. Without one, their queues do.
        pub deputy: String,
    }
}

/// A user's absence. One that is over is left out.
pub async fn get(db: &Db, user: &str) -> Result<Absence> {
    let sql = "SELECT absent_from, absent_until, deputy FROM staff WHERE id = $1";
    let stored: Absence = db.one(sql, args![user]).await?.ok_or(Error::Unknown("user"))?;
    let is_over = stored.absent_until.is_some_and(|until| until <= db.now());
    Ok(if is_over { Absence { deputy: stored.deputy, ..Absence::default() } } else { stored })
}

/// Replaces it.
pub async fn save(tx: &Tx, user: &User, Absence { absent_from, absent_until, deputy }: Absence) -> Result {
    let is_period = |(from, until): (i64, i64)| from < until && until <= tx.now() + DAYS_MAX * DAY_MS;
    if absent_from.or(absent_until).is_some() && !absent_from.zip(absent_until).is_some_and(is_period) {
        return Err(Error::invalid(wording!(
            "bad_absence",
            "give the first and the last day of the absence, in that order and within two years"
        )));
    }
    if !deputy.is_empty() {
        ownership::check_agent(tx, &domain_of(&user.agent), &deputy).await?;
        if deputy == user.agent {
            return Err(Error::invalid(wording!(
                "own_deputy",
                "nobody can be their own deputy: choose a colleague"
            )));
        }
    }
    Write::update("staff", values![id = user.id], values![absent_from, absent_until, deputy]).run(tx).await
}

/// The SQL for the agents who are absent at `$1` and meet a condition.
fn select(condition: &str) -> String {
    format!(
        "SELECT agent FROM staff WHERE agent <> '' AND absent_from <= $1 AND absent_until > $1 {condition}
        UNION SELECT agent FROM leave_request WHERE domain IN (SELECT id FROM domain) AND state = 'approved'
        AND ends_at > $1 AND starts_at <= $1 AND ends_at - starts_at >= {LEAVE_MIN_MS} {condition}"
    )
}

/// All agents who are absent now.
pub(crate) async fn absent_agents(db: &Db) -> Result<BTreeSet<String>> {
    Ok(BTreeSet::from_iter(db.all::<String>(&select(""), args![db.now()]).await?))
}

async fn is_absent(db: &Db, agent: &str) -> Result<bool> {
    db.committed().any(&select("AND agent = $2"), args![db.now(), agent]).await
}

/// For an absent agent: the deputy, or an empty text if there is none who can work.
pub(crate) async fn stand_in(db: &Db, agent: &str) -> Result<Option<String>> {
    if !is_absent(db, agent).await? {
        return Ok(None);
    }
    let sql = "SELECT deputy FROM staff WHERE agent = $1 AND agent <> ''";
    let deputy: String = db.one(sql, args![agent]).await?.unwrap_or_default();
    let can_work =
        ownership::can_work(db, &domain_of(agent), &deputy).await? && !is_absent(db, &deputy).await?;
    Ok(Some(if can_work { deputy } else { String::new() }))
}
