//! Conversations that go through routing for what may be the second time, after a restore.
//!
//! Their assignment and their end are new events of the cluster, so the time does not show that they are repeats.

use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::{ConversationId, Db, Result, Tx};
use store::Replay;

/// Marks a conversation whose thread is locked.
pub(crate) async fn mark_conversation(tx: &Tx, id: &ConversationId) -> Result {
    tx.run_uncached("UPDATE conversation SET is_replayed = 1 WHERE id = $1", args![id]).await
}

/// Marks a conversation that only stands in for one which the restore has lost. Its thread is locked.
pub(crate) async fn mark_lost(tx: &Tx, id: &ConversationId) -> Result {
    tx.run_uncached("UPDATE conversation SET is_lost = 1 WHERE id = $1", args![id]).await
}

/// Whether a conversation is such a placeholder.
pub(crate) async fn is_lost(db: &Db, id: &ConversationId) -> Result<bool> {
    let sql = "SELECT id FROM conversation WHERE id = $1 AND is_lost = 1";
    Ok(db.restored_at().is_some() && db.committed().any(sql, args![id]).await?)
}

/// The replay that a conversation's routing belongs to, if any.
async fn of_conversation(db: &Db, id: &ConversationId) -> Result<Option<Replay>> {
    let Some(original_at) = db.restored_at() else { return Ok(None) };
    let is_replayed = db
        .committed()
        .any("SELECT id FROM conversation WHERE id = $1 AND is_replayed = 1", args![id])
        .await?;
    Ok(is_replayed.then_some(Replay { original_at }))
}

/// The replay that the rules for an event belong to, if any.
pub(crate) async fn of_event(db: &Db, trigger_event: &TriggerEvent) -> Result<Option<Replay>> {
    match (db.replay_of(trigger_event.at), trigger_event.event) {
        (None, Event::Assigned | Event::Ended | Event::Overdue) => {
            of_conversation(db, &trigger_event.conversation).await
        }
        (replay, _) => Ok(replay),
    }
}

/// Makes the following writes a replay if a conversation may have ended before. Returns the previous value, for the
/// caller to set again.
pub(crate) async fn enter_ending(tx: &mut Tx, id: &ConversationId) -> Result<Option<Replay>> {
    let former = tx.replay();
    let replay = of_conversation(tx, id).await?;
    tx.set_replay(former.or(replay));
    Ok(former)
}
