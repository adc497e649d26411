//! Runs as pages and jobs read them.

use super::locked_run::Row;
use crate::base::limits::PAGE;
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::threads::{self, Thread};
use crate::self_service::flows::Compiled;
use crate::{ContactId, ConversationId, Db, Error, Result};
use flows::facts::Variables;
use flows::run::{Outcome, Passage, Place, Run};
use std::sync::Arc;

/// A run as its conversation's page shows it.
#[derive(Debug, Clone, serde::Serialize, ts_rs::TS)]
#[ts(rename = "FlowRun")]
pub struct View {
    /// The name of its flow; empty once that is deleted.
    pub flow: String,
    /// The number of its version.
    pub version: i64,
    /// Its variables, with the customer's answers.
    pub variables: Variables,
    /// The steps passed.
    pub path: Vec<Passage>,
    /// The step that it waits at, or ended at.
    pub place: Place,
    /// Its end.
    pub outcome: Option<Outcome>,
}

/// A conversation's run.
pub async fn view(db: &Db, conversation: &Conversation) -> Result<View> {
    let row = Row::get(db, &conversation.id).await?.ok_or(Error::Unknown("flow"))?;
    let run = row.open(&threads::get(db, &conversation.thread).await?.key(db)?)?;
    let sql =
        "SELECT (SELECT name FROM flow WHERE flow.id = v.flow), number FROM flow_version v WHERE id = $1";
    let (flow, version) = db.one(sql, args![row.version]).await?.unwrap_or_default();
    let outcome = run.outcome().cloned();
    Ok(View { flow, version, variables: run.variables, path: run.path, place: run.place, outcome })
}

/// The variables of a conversation's run; none without one, or if its state is damaged.
pub async fn variables(db: &Db, thread: &Thread, id: &ConversationId) -> Result<Variables> {
    let Some(row) = Row::get(db, id).await? else { return Ok(Variables::new()) };
    Ok(row.open(&thread.key(db)?).map(|run| run.variables).unwrap_or_default())
}

/// The code of the customer's language as a conversation's run knows it, which may be empty.
pub async fn language(db: &Db, id: &ConversationId) -> Result<String> {
    let Some(row) = Row::get(db, id).await? else { return Ok(String::new()) };
    let thread = threads::get(db, &conversation::get(db, id).await?.thread).await?;
    Ok(row.open(&thread.key(db)?).map(|run| run.language().to_owned()).unwrap_or_default())
}

/// A run that waits for the result of a request.
#[allow(missing_docs)]
pub struct Pending {
    pub run: Run,
    /// Its flow.
    pub compiled: Arc<Compiled>,
    pub conversation: Conversation,
    pub thread: Thread,
}

/// A conversation's run, if it waits for the result of a turn.
pub async fn pending(db: &Db, id: &ConversationId, turn: i64) -> Result<Option<Pending>> {
    let Some(row) = Row::get(db, id).await?.filter(|row| row.ended_at.is_none()) else { return Ok(None) };
    let conversation = conversation::get(db, id).await?;
    let thread = threads::get(db, &conversation.thread).await?;
    let run = row.open(&thread.key(db)?)?;
    if run.turn != turn || run.request().is_none() {
        return Ok(None);
    }
    Ok(Some(Pending { run, compiled: row.program(db).await?, conversation, thread }))
}

/// Whether a conversation's run is live, and at a turn.
pub async fn is_at_turn(db: &Db, id: &ConversationId, turn: i64) -> Result<bool> {
    db.any("SELECT turn FROM run WHERE conversation = $1 AND turn = $2 AND ended_at IS NULL", args![id, turn])
        .await
}

/// An ended run.
#[allow(missing_docs)]
pub struct EndedRun {
    pub conversation: ConversationId,
    /// Its start.
    pub started_at: i64,
    pub run: Run,
}

record! {
    pub struct Keyed { started_at: i64, contact: ContactId, wrapped_key: Vec<u8> }
}

/// A page of a flow's ended runs, the newest first; optionally those before one.
pub async fn recent(db: &Db, flow: &str, before: Option<&EndedRun>) -> Result<Vec<EndedRun>> {
    let sql = format!(
        "SELECT {}, run.started_at, c.contact, contact.wrapped_key
        FROM run JOIN conversation c ON c.id = run.conversation JOIN contact ON contact.id = c.contact
        WHERE run.flow = $1 AND run.ended_at IS NOT NULL AND (run.started_at, run.conversation) < ($2, $3)
        ORDER BY run.started_at DESC, run.conversation DESC LIMIT {PAGE}",
        Row::columns("run")
    );
    let (at, id) = before.map_or((i64::MAX, ""), |last| (last.started_at, &last.conversation));
    let open = |(row, Keyed { started_at, contact, wrapped_key }): (Row, Keyed)| {
        let run = row.open(&db.keys.unwrap_key(&contact, &wrapped_key)?)?;
        Ok(EndedRun { conversation: row.conversation, started_at, run })
    };
    db.all(&sql, args![flow, at, id]).await?.into_iter().map(open).collect()
}
