//! A row for each step that a run has left.

use crate::Write;
use crate::conversations::conversation::Conversation;
use crate::{DAY_MS, Db, Result, Tx};

/// The period that the editor's counts cover.
const COUNTED_MS: i64 = 7 * DAY_MS;
/// The most step visits that are counted, newest first.
const COUNTED_MAX: usize = 200_000;

pub(crate) struct Passage<'a> {
    pub(crate) position: i64,
    /// The id of the flow or sub-flow.
    pub(crate) flow: &'a str,
    pub(crate) step: &'a str,
    pub(crate) exit: &'a str,
}

pub(crate) async fn add(tx: &Tx, conversation: &Conversation, passages: &[Passage<'_>]) -> Result {
    let Conversation { id, domain, .. } = conversation;
    let insert = |Passage { position, flow, step, exit }: &Passage<'_>| {
        // PostgreSQL has no text with a NUL.
        let [step, exit] = [step, exit].map(|name| name.replace('\0', ""));
        Write::insert(
            "passage",
            values![conversation = id, domain, passed_at = tx.now(), position, flow, step, exit],
        )
    };
    tx.apply_all(passages.iter().map(insert).collect()).await
}

record! {
    /// The runs that have taken an exit; for the empty exit, those that have ended at the step.
    #[derive(ts_rs::TS)]
    #[ts(rename = "FlowCount")]
    pub struct Count { pub step: String, pub exit: String, pub count: i64 }
}

/// A flow's counts of the last week, over all its versions.
pub async fn counts(db: &Db, flow: &str) -> Result<Vec<Count>> {
    let sql = format!(
        "SELECT step, exit, COUNT(*) FROM (SELECT step, exit FROM passage WHERE flow = $1 AND passed_at >= $2
            ORDER BY passed_at DESC LIMIT {COUNTED_MAX}) latest GROUP BY step, exit ORDER BY step, exit"
    );
    db.all(&sql, args![flow, db.now() - COUNTED_MS]).await
}
