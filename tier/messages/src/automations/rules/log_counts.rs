//! Counts the runs in the automation log, at a cost that does not grow with the log.

use crate::automations::connections;
use crate::automations::rule_runs::State;
use crate::base::jobs::failures::LATE_MS;
use crate::{DAY_MS, Db, Result};
use serde::Serialize;
use std::collections::BTreeMap;

/// Counting by state stops here.
const COUNTED_MAX: usize = 1_000;
const HOUR_MS: i64 = DAY_MS / 24;

record! {
    /// A rule's newest rule run.
    #[derive(ts_rs::TS)]
    pub struct LastRun { pub id: String, pub at: i64, pub state: State }
}

record! {
    /// The numbers of a rule's rule runs.
    #[derive(ts_rs::TS)]
    #[ts(rename = "RuleCounts")]
    pub struct Counts {
        /// In this hour and the 23 before.
        pub runs_day: i64,
        /// In the last seven days.
        pub runs_week: i64,
        /// The runs in the log that are now failed, up to 1,000.
        pub failed: i64,
        /// The runs in the log that are now unconfirmed, up to 1,000.
        pub unclear: i64,
    }
}

/// A rule's recent work.
#[derive(Debug, Default, Serialize, ts_rs::TS)]
#[ts(rename = "RuleTally")]
#[allow(missing_docs)]
pub struct Tally {
    /// Absent if the log has no run of the rule.
    pub last_run: Option<LastRun>,
    #[serde(flatten)]
    pub counts: Counts,
}

/// The totals of a domain's rules, by rule.
pub async fn of_rules(db: &Db, domain: &str) -> Result<BTreeMap<String, Tally>> {
    let since = |hour| {
        format!("(SELECT CAST(SUM(firings) AS BIGINT) FROM rule_hour WHERE rule = r.id AND hour > {hour})")
    };
    let having = |state| {
        format!(
            "(SELECT COUNT(*) FROM (SELECT 1 FROM firing WHERE rule = r.id AND state = {state} LIMIT {COUNTED_MAX}) few)"
        )
    };
    let counts = [since("$2"), since("$3"), having("$4"), having("$5")].join(", ");
    // A range, for the reason that `Filter::push_range` gives.
    let newest =
        "SELECT id FROM firing WHERE rule >= r.id AND rule <= r.id ORDER BY rule DESC, id DESC LIMIT 1";
    let sql = format!(
        "SELECT r.id, last.id, last.fired_at, last.state, {counts} FROM rule r
        LEFT JOIN firing last ON last.id = ({newest}) WHERE r.domain = $1"
    );
    let hour = db.now() / HOUR_MS;
    let rows: Vec<(String, (LastRun, Counts))> =
        db.all(&sql, args![domain, hour - 24, hour - 7 * 24, State::Failed, State::Unclear]).await?;
    let tally =
        |last: LastRun, counts| Tally { last_run: Some(last).filter(|last| !last.id.is_empty()), counts };
    Ok(rows.into_iter().map(|(rule, (last, counts))| (rule, tally(last, counts))).collect())
}

/// A connection whose action runs are late, or have failed within a day. Each count stops at 1,000.
#[derive(Debug, Serialize, ts_rs::TS)]
#[ts(rename = "ConnectionTrouble")]
#[allow(missing_docs)]
pub struct Trouble {
    /// The connection.
    pub id: String,
    pub name: String,
    /// Its action runs that are late, and still tried.
    pub late: usize,
    /// Those that have failed permanently.
    pub failed: usize,
    /// Those that may have been done.
    pub unclear: usize,
    /// The time of the oldest of all these.
    pub since: i64,
    /// The cause of a late one, or else of the newest failure; optional.
    pub cause: String,
    /// Some are late without any failure, as behind a rate limit.
    pub has_backlog: bool,
}

record! {
    pub struct JobError { at: i64, cause: String }
}

/// A domain's connections in trouble.
pub async fn troubles(db: &Db, domain: &str) -> Result<Vec<Trouble>> {
    let mut troubles = Vec::new();
    for connection in connections::list(db, domain).await? {
        let late = late(db, &connection.id).await?;
        let failed = ended_today(db, &connection.id, State::Failed).await?;
        let unclear = ended_today(db, &connection.id, State::Unclear).await?;
        let all = || late.iter().chain(&failed).chain(&unclear);
        let Some(since) = all().map(|one| one.at).min() else { continue };
        troubles.push(Trouble {
            id: connection.id,
            name: connection.name,
            late: late.len(),
            failed: failed.len(),
            unclear: unclear.len(),
            since,
            has_backlog: !late.is_empty() && late.iter().all(|one| one.cause.is_empty()),
            cause: all().map(|one| &one.cause).find(|cause| !cause.is_empty()).cloned().unwrap_or_default(),
        });
    }
    Ok(troubles)
}

/// Oldest first.
async fn late(db: &Db, connection: &str) -> Result<Vec<JobError>> {
    let sql = format!(
        "SELECT queued_at, cause FROM deed WHERE connection = $1 AND state = $2 ORDER BY firing LIMIT {COUNTED_MAX}"
    );
    let mut action_runs: Vec<JobError> = db.all(&sql, args![connection, State::Waiting]).await?;
    action_runs.retain(|action_run| action_run.at < db.now() - LATE_MS);
    Ok(action_runs)
}

/// Newest first.
async fn ended_today(db: &Db, connection: &str, state: State) -> Result<Vec<JobError>> {
    let sql = format!(
        "SELECT ended_at, cause FROM deed WHERE connection = $1 AND state = $2 ORDER BY firing DESC LIMIT {COUNTED_MAX}"
    );
    let mut action_runs: Vec<JobError> = db.all(&sql, args![connection, state]).await?;
    action_runs.retain(|action_run| action_run.at > db.now() - DAY_MS);
    Ok(action_runs)
}
