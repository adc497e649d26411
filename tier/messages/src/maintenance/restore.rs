//! Prepares a store that was restored from a backup, while customers, apps and the cluster kept running.

use crate::content::message::{self, Draft, Kind};
use crate::conversations::conversation;
use crate::delivery::outbox::{self, Lane, Task};
use crate::maintenance::rerouting;
use crate::reporting::facts::legs;
use crate::sql::Purpose;
use crate::touchpoints::touchpoint_configs;
use crate::{Clock, ConversationId, Db, Location, Result, SCHEMA, Tx};

const MARK: &str = "restore";
/// Cursors continue from the clock, so they pass all that any copy of the store has given. They stay exact in
/// JavaScript.
const CURSORS_PER_MS: i64 = 100;
/// Message numbers continue from the clock too. They have 32 bits, so they count seconds since 2026.
const NUMBERS_BEGIN_S: i64 = 1_767_225_600;
/// For a clock that is behind, and for a second restore of a backup that was made after the first.
const STEP_MIN: i64 = 1_000_000;

/// Prepares a restored store for use: cursors and message numbers skip the lost ones, and live conversations await their
/// gap marks. It needs no key, and may be repeated.
pub async fn mark(location: &Location) -> Result {
    location.must_exist()?;
    let database = location.connect(Purpose::Maintain).await?;
    SCHEMA.migrate(database.as_ref(), SCHEMA.latest()).await?;
    let tx = database.begin().await?;
    let at = Clock::system().now();
    for (table, column, floor) in [
        ("entrance", "last_position", at * CURSORS_PER_MS),
        ("thread", "last_number", at / 1_000 - NUMBERS_BEGIN_S),
        ("thread", "version", 0),
    ] {
        let sql = format!(
            "UPDATE {table} SET {column} = CASE WHEN {column} + $2 > $1 THEN {column} + $2 ELSE $1 END"
        );
        tx.query(&sql, args![floor, STEP_MIN]).await?;
    }
    // A reply or a request that was queued then has probably left since.
    let sql = "UPDATE job SET may_be_sent = 1 WHERE lane IN ($1, $2)";
    tx.query(sql, args![Lane::Provider, Lane::Automation]).await?;
    // Only the e-mails about unread replies are queued for a later time. The first of a thread covers the others.
    let sql = "UPDATE job SET original_at = COALESCE(original_at, created_at)
        WHERE kind <> 'mail' OR thread IN (SELECT thread FROM job WHERE kind = 'mail' AND created_at < $1)";
    tx.query(sql, args![at]).await?;
    tx.query("DELETE FROM mark WHERE name LIKE $1 || '%'", args![MARK]).await?;
    let sql = "INSERT INTO mark (name, made_at) SELECT $1 || ' ' || id, CAST($2 AS BIGINT) FROM domain
        UNION ALL SELECT $1, CAST($2 AS BIGINT)";
    tx.query(sql, args![MARK, at]).await?;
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

/// Records that a domain's conversations have their gap marks.
pub async fn finish(tx: &Tx, domain: &str) -> Result {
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
    message::append(tx, &thread, &conversation, Draft::event(Kind::Event, "lost", "", "")).await?;
    outbox::push(tx, &conversation, Task::Leave).await
}
