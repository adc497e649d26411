//! The getting-started checklist of a new domain.

use crate::{Db, Result};

/// The steps that are done.
#[derive(Debug, serde::Serialize, ts_rs::TS)]
pub struct FirstSteps {
    queue: bool,
    /// An agent is in a queue.
    people: bool,
    touchpoint: bool,
    conversation: bool,
}

/// A domain's steps.
pub async fn of(db: &Db, domain: &str) -> Result<FirstSteps> {
    let has =
        |rows: String| async move { db.any(&format!("SELECT id FROM {rows} LIMIT 1"), args![domain]).await };
    let live = "resource WHERE domain = $1 AND deleted = 0";
    Ok(FirstSteps {
        queue: has(format!("{live} AND kind = 'queue'")).await?,
        people: has(format!("{live} AND kind = 'agent' AND queues <> '[]'")).await?,
        touchpoint: has(format!("{live} AND kind = 'touchpoint'")).await?,
        // Segments outlast the retention of conversations.
        conversation: db.any("SELECT domain FROM leg WHERE domain = $1 LIMIT 1", args![domain]).await?,
    })
}
