//! An administrator's retries of action runs.

use super::manual_control::retry;
use crate::automations::rule_runs::State;
use crate::sql::Statement;
use crate::{Error, Result, Store};

/// The most action runs that one call queues again. Each takes a transaction.
const RETRIED_MAX: usize = 500;
/// The most action runs that it looks at, since some may be refused.
const CANDIDATES_MAX: usize = 4 * RETRIED_MAX;

/// One action run that has failed or is unclear; or else all failed ones. An empty field matches everything.
#[derive(Debug, Default, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "RetryActionRuns")]
pub struct Selection {
    /// One action run.
    #[serde(rename = "deed")]
    pub action_run: String,
    /// A rule.
    pub rule: String,
    /// A connection.
    pub connection: String,
}

/// The result of a retry.
#[derive(Debug, Default, serde::Serialize, ts_rs::TS)]
#[ts(rename = "RetriedActionRuns")]
pub struct Retried {
    /// The action runs that wait again.
    pub count: usize,
    /// Whether another call would find further ones.
    pub has_more: bool,
}

/// Queues a domain's action runs again, oldest first. A refused one is passed over; if all are, the first refusal is
/// returned.
pub async fn queue(store: &Store, domain: &str, selection: &Selection, base_url: &str) -> Result<Retried> {
    let action_runs = if selection.action_run.is_empty() {
        failed(store, domain, selection).await?
    } else {
        vec![selection.action_run.clone()]
    };
    let mut count = 0;
    let mut refusal = None;
    for action_run in action_runs {
        if count == RETRIED_MAX {
            return Ok(Retried { count, has_more: true });
        }
        let mut tx = store.begin().await?;
        match retry(&mut tx, domain, &action_run, base_url).await {
            Ok(is_queued) => {
                tx.commit().await?;
                count += usize::from(is_queued);
            }
            Err(error @ (Error::Database(_) | Error::Interrupted | Error::Unusable(_))) => return Err(error),
            Err(error) => refusal = refusal.or(Some(error)),
        }
    }
    match refusal {
        Some(refusal) if count == 0 => Err(refusal),
        _ => Ok(Retried { count, has_more: false }),
    }
}

/// Those that have been retried come last, and those of rules that are off after them, so that each call gets further.
async fn failed(
    store: &Store,
    domain: &str,
    Selection { rule, connection, .. }: &Selection,
) -> Result<Vec<String>> {
    let mut select = Statement::default();
    select.push(
        "SELECT d.id FROM firing f JOIN deed d ON d.firing = f.id LEFT JOIN rule r ON r.id = f.rule
        WHERE f.domain = ? AND f.state IN (?, ?, ?) AND d.state = ?",
        args![domain, State::Failed, State::Unclear, State::Waiting, State::Failed],
    );
    select.filter("f.rule = ?", rule);
    select.filter("d.connection = ?", connection);
    let order = "CASE WHEN f.rule = '' OR r.is_enabled = 1 THEN 0 ELSE 1 END, d.queued_at, f.id, d.position";
    store.all(&format!("{} ORDER BY {order} LIMIT {CANDIDATES_MAX}", select.sql), select.parameters).await
}
