//! Deletes old entries of the automation log. A link stays as long as its conversation, and a rule run as long as one
//! of its actions waits.

use crate::automations::rule_runs::State;
use crate::base::limits::PAGE;
use crate::sql::{Parameter, Statement, marks};
use crate::{DAY_MS, Result, Store};

const KEPT_MS: i64 = 30 * DAY_MS;
/// The list of rules counts the rule runs of a week.
const COUNTED_HOURS: i64 = 8 * 24;

/// Deletes old rule runs and counts, and the alarms of rules that are gone.
pub async fn expire(store: &Store) -> Result {
    for domain in store.all::<String>("SELECT id FROM domain", args![]).await? {
        for state in [State::Done, State::Failed, State::Unclear, State::Stopped] {
            while expire_page(store, &domain, state).await? {}
        }
    }
    let hour = store.now() / (DAY_MS / 24);
    store.write("DELETE FROM rule_hour WHERE hour < $1", args![hour - COUNTED_HOURS]).await?;
    store.write("DELETE FROM queue_alarm WHERE rule NOT IN (SELECT id FROM rule)", args![]).await
}

/// True if there may be more.
async fn expire_page(store: &Store, domain: &str, state: State) -> Result<bool> {
    let sql =
        format!("SELECT id, fired_at FROM firing WHERE domain = $1 AND state = $2 ORDER BY id LIMIT {PAGE}");
    let oldest: Vec<(String, i64)> = store.all(&sql, args![domain, state]).await?;
    let expired = oldest.iter().filter(|(_, fired_at)| *fired_at < store.now() - KEPT_MS);
    let ids: Vec<_> = expired.map(|(id, _)| id.value()).collect();
    if ids.is_empty() {
        return Ok(false);
    }
    let (tx, marks) = (store.begin().await?, marks(ids.len()));
    let (mut rule_runs, mut action_runs) = (Statement::default(), Statement::default());
    rule_runs.push(&format!("DELETE FROM firing WHERE id IN ({marks})"), ids.clone());
    // One may have been retried meanwhile.
    rule_runs.push("AND state = ?", args![state]);
    action_runs.push(&format!("DELETE FROM deed WHERE firing IN ({marks})"), ids.clone());
    action_runs.push("AND NOT EXISTS (SELECT 1 FROM firing WHERE firing.id = deed.firing)", args![]);
    for delete in [rule_runs, action_runs] {
        tx.run(&delete.sql, delete.parameters).await?;
    }
    tx.commit().await.map(|()| ids.len() == PAGE)
}
