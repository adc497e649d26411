//! Prepares a store that was restored from a backup, while customers, apps and the cluster kept running.

use crate::content::message::{self, Draft, Kind};
use crate::conversations::conversation;
use crate::delivery::outbox::{self, Task};
use crate::maintenance::{rerouting, restore_mark, restore_notice};
use crate::reporting::facts::legs;
use crate::sql::Purpose;
use crate::touchpoints::touchpoint_configs;
use crate::{Clock, ConversationId, Db, Location, Result, SCHEMA, Tx};
use store::sql::RESTORE_MARK as MARK;

/// Prepares a restored store for use, as an instance does that finds commits missing. It needs no key, and may be
/// repeated.
pub async fn mark(location: &Location) -> Result {
    location.must_exist()?;
    let database = location.connect(Purpose::Maintain).await?;
    SCHEMA.migrate(database.as_ref(), SCHEMA.latest()).await?;
    let tx = database.begin().await?;
    restore_mark::write(tx.as_ref(), Clock::system().now()).await?;
    tx.commit().await
}

/// The time of the last restore, if there was one.
pub async fn last_at(db: &Db) -> Result<Option<i64>> {
    db.one("SELECT made_at FROM mark WHERE name = $1", args![MARK]).await
}

/// The live conversations of a domain that lack their gap mark, once after a restore.
pub async fn unmarked(db: &Db, domain: &str) -> Result<Option<Vec<ConversationId>>> {
    let sql = "SELECT made_at FROM mark WHERE name = $1";
    let Some(at) = db.one::<i64>(sql, args![format!("{MARK} {domain}")]).await? else { return Ok(None) };
    let sql = "SELECT id FROM conversation WHERE domain = $1 AND ended_at IS NULL AND started_at < $2";
    db.all(sql, args![domain, at]).await.map(Some)
}

/// Adds the notice for staff that messages of a conversation may be missing.
pub async fn mark_gap(tx: &mut Tx, id: &ConversationId) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    legs::mark_gap(tx, id).await?;
    message::append(tx, &thread, &conversation, Draft::event(Kind::Event, "restored", "", "")).await.map(drop)
}

/// Records that a domain's conversations have their gap marks, and tells its administrators.
pub async fn finish(tx: &mut Tx, domain: &str) -> Result {
    restore_notice::queue_email(tx, domain).await?;
    tx.run("DELETE FROM mark WHERE name = $1", args![format!("{MARK} {domain}")]).await
}

/// Records that the cluster cannot tell what became of a domain's conversations after the backup, as when it was
/// restored too. Each of them may have been assigned and ended already.
pub async fn note_lost_events(tx: &Tx, domain: &str) -> Result {
    let Some(restored_at) = tx.restored_at() else { return Ok(()) };
    let sql = "SELECT id FROM conversation WHERE domain = $1 AND ended_at IS NULL AND started_at < $2 AND stage <> 'flow'";
    for id in tx.all::<ConversationId>(sql, args![domain, restored_at]).await? {
        conversation::lock(tx, &id).await?;
        rerouting::mark_conversation(tx, &id).await?;
    }
    Ok(())
}

/// Whether a conversation that the store does not know started here, between the backup and its restore.
pub(crate) async fn has_lost(
    db: &Db,
    touchpoint: &str,
    reference: &ConversationId,
    arrived_at: i64,
) -> Result<bool> {
    let sql = "SELECT name FROM mark WHERE name = $1 AND made_at > $2";
    Ok(uuid::Uuid::try_parse(reference).is_ok_and(|id| id.get_version_num() == 7)
        && db.any(sql, args![MARK, arrived_at]).await?
        && conversation::find(db, reference).await?.is_none()
        && touchpoint_configs::get(db, touchpoint).await?.is_some())
}

/// Ends such a conversation at the cluster. Its customer's next message starts a new one.
pub(crate) async fn end_lost(tx: &mut Tx, id: &ConversationId) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    rerouting::mark_lost(tx, id).await?;
    message::append(tx, &thread, &conversation, Draft::event(Kind::Event, "lost", "", "")).await?;
    outbox::push(tx, &conversation, Task::Leave).await
}
