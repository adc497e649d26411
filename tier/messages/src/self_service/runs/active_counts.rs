//! Counts the customers who are currently in flows, for the Live screen.

use super::locked_run::Row;
use crate::{ContactId, Db, Result};
use channels::Channel;
use flows::format::Step;
use std::collections::BTreeMap;

/// Each run must be decrypted to find its step, so their number is limited.
const COUNTED_MAX: usize = 5_000;

record! {
    pub struct Context {
        flow_name: String,
        touchpoint: String,
        channel: Channel,
        started_at: i64,
        contact: ContactId,
        wrapped_key: Vec<u8>,
    }
}

/// The customers of one touchpoint in one flow.
#[derive(Debug, Clone, PartialEq, serde::Serialize, ts_rs::TS)]
#[ts(rename = "LiveFlow")]
#[allow(missing_docs)]
pub struct ActiveRuns {
    /// The flow's id.
    pub flow: String,
    pub name: String,
    pub touchpoint: String,
    pub channel: Channel,
    pub customers: i64,
    /// Those of them at a step with a bot.
    pub with_bot: i64,
    /// The start of the oldest run.
    pub since: i64,
}

/// Counts a workspace's conversations that a flow serves.
pub async fn count_active(db: &Db, domain: &str) -> Result<Vec<ActiveRuns>> {
    let sql = format!(
        "SELECT {}, (SELECT name FROM flow WHERE flow.id = run.flow), c.touchpoint, c.channel, run.started_at,
            c.contact, contact.wrapped_key
        FROM conversation c JOIN run ON run.conversation = c.id JOIN contact ON contact.id = c.contact
        WHERE c.domain = $1 AND c.ended_at IS NULL AND c.stage = 'flow' ORDER BY c.started_at LIMIT {COUNTED_MAX}",
        Row::columns("run")
    );
    let mut counts = BTreeMap::new();
    for (row, context) in db.all::<(Row, Context)>(&sql, args![domain]).await? {
        let is_with_bot = is_with_bot(db, &row, &context).await?;
        let Context { flow_name, touchpoint, channel, started_at, .. } = context;
        let count = counts.entry((row.flow.clone(), touchpoint.clone())).or_insert(ActiveRuns {
            flow: row.flow,
            name: flow_name,
            touchpoint,
            channel,
            customers: 0,
            with_bot: 0,
            since: started_at,
        });
        count.customers += 1;
        count.with_bot += i64::from(is_with_bot);
    }
    Ok(counts.into_values().collect())
}

/// A damaged run is at no step. Its next input ends it.
async fn is_with_bot(db: &Db, row: &Row, context: &Context) -> Result<bool> {
    let key = db.keys.unwrap_key(&context.contact, &context.wrapped_key)?;
    let Ok(run) = row.open(&key) else { return Ok(false) };
    let compiled = row.program(db).await?;
    Ok(compiled.program.step(&run.place).and_then(Step::bot).is_some())
}
