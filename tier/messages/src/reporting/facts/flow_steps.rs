//! A row for each step that a run has left.

use crate::conversations::conversation::Conversation;
use crate::sql::Statement;
use crate::{DAY_MS, Db, Result, Tx};

/// The period that the editor's counts cover.
const COUNTED_MS: i64 = 7 * DAY_MS;
/// The most step visits that are counted, newest first.
const COUNTED_MAX: usize = 200_000;
const ROWS_AT_ONCE: usize = 100;

pub(crate) struct Passage<'a> {
    pub(crate) position: i64,
    /// The id of the flow or sub-flow.
    pub(crate) flow: &'a str,
    pub(crate) step: &'a str,
    pub(crate) exit: &'a str,
}

pub(crate) async fn add(tx: &Tx, conversation: &Conversation, passages: &[Passage<'_>]) -> Result {
    for rows in passages.chunks(ROWS_AT_ONCE) {
        let rows = rows.iter().map(|Passage { position, flow, step, exit }| {
            // PostgreSQL has no text with a NUL.
            let [step, exit] = [step, exit].map(|name| name.replace('\0', ""));
            values![position, flow, step, exit]
        });
        let shared =
            values![conversation = conversation.id, domain = conversation.domain, passed_at = tx.now()];
        let insert = Statement::insert_rows("passage", shared, rows.collect());
        tx.run(&insert.sql, insert.parameters).await?;
    }
    Ok(())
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
