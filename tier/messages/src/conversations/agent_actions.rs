//! What an agent does in a conversation: reply, write a note, block, mark as read.

use crate::accounts::cluster_config;
use crate::base::limits::{self, PAGE};
use crate::base::refusals;
use crate::base::signals::Topic;
use crate::content::message::{self, Author, Draft, Kind};
use crate::content::uploads;
use crate::conversations::conversation::{self, Conversation, HAS_NEW_WORDS, Origin, Stage};
use crate::conversations::lifecycle;
use crate::conversations::threads::Thread;
use crate::customers::blocks;
use crate::delivery::outbox::{self, Task};
use crate::delivery::reply_restrictions;
use crate::touchpoints::touchpoint_configs;
use crate::{ConversationId, Db, Error, Result, Store, Tx, Write};
use channels::registry;

/// The time after a reply until the conversation counts as idle. The cluster then logs two entries per pause instead of
/// two per message.
pub const IDLE_AFTER_MS: i64 = 60_000;

/// Stores a reply of the conversation's owner once, and returns its number.
pub async fn answer(tx: &mut Tx, id: &ConversationId, agent: &str, draft: Draft) -> Result<i64> {
    let draft = draft.by(Author::Agent, &cluster_config::name(tx, agent).await?);
    let (thread, conversation) = conversation::lock(tx, id).await?;
    if let Some(number) = message::repeated(tx, &thread, &draft).await? {
        return Ok(number);
    }
    check_serves(tx, &thread, &conversation, agent).await?;
    if conversation.origin == Origin::External {
        return Err(Error::conflict(wording!(
            "carried_elsewhere",
            "another service carries this conversation: answer there, or write a note"
        )));
    }
    if conversation.is_call {
        return Err(refusals::not_for_calls());
    }
    let number = thread.last_number + 1;
    for part in fit_channel(tx, &thread, draft).await? {
        message::append(tx, &thread, &conversation, part).await?;
    }
    let idle_due = (!conversation.idle).then(|| tx.now() + IDLE_AFTER_MS);
    let changes = values![last_text = number, idle_due, answered_at = tx.now()];
    Write::update("conversation", values![id], changes)
        .set("waits_since = NULL")
        .set("warned_at = NULL")
        .set("snoozed_until = NULL")
        .set(HAS_NEW_WORDS)
        .run(tx)
        .await?;
    conversation.wake(tx);
    Ok(number)
}

/// Refuses a conversation that has ended, or is another agent's.
pub(crate) async fn check_serves(
    tx: &Tx,
    thread: &Thread,
    conversation: &Conversation,
    agent: &str,
) -> Result {
    if !thread.is_open_for(&conversation.id) {
        return Err(refusals::ended());
    }
    if agent.is_empty() || conversation.owner != agent {
        return Err(refusals::not_owner(cluster_config::name(tx, &conversation.owner).await?));
    }
    Ok(())
}

/// Stores the owner's disposition until the end. One chosen during wrap-up replaces it.
pub async fn dispose(tx: &mut Tx, id: &ConversationId, agent: &str, disposition: &str) -> Result {
    let (thread, mut conversation) = conversation::lock(tx, id).await?;
    check_serves(tx, &thread, &conversation, agent).await?;
    let choices = cluster_config::get(tx, &conversation.queue).await?.dispositions;
    if !disposition.is_empty() && !choices.iter().any(|choice| choice == disposition) {
        return Err(Error::invalid(wording!(
            "unknown_disposition",
            "this queue has no such disposition: choose one of its list"
        )));
    }
    disposition.clone_into(&mut conversation.disposition);
    thread.wake(tx);
    conversation.save(tx).await
}

/// Splits a reply into the messages that are sent. Refuses a reply that its channel cannot or must not carry.
async fn fit_channel(tx: &mut Tx, thread: &Thread, draft: Draft) -> Result<Vec<Draft>> {
    let connector =
        touchpoint_configs::connector(tx, &thread.touchpoint).await?.ok_or(Error::Unknown("touchpoint"))?;
    let capabilities = &connector.capabilities;
    limits::length("message", &draft.body.text, capabilities.text_max)?;
    limits::count("files", draft.body.files.len(), capabilities.files_max)?;
    if !connector.has_provider() {
        return Ok(vec![draft]);
    }
    draft.body.files.iter().try_for_each(|file| uploads::check_kind(capabilities.file_kinds, file))?;
    let config =
        touchpoint_configs::get(tx, &thread.touchpoint).await?.ok_or(Error::Unknown("touchpoint"))?;
    match reply_restrictions::find(tx, &config, thread, &draft.body).await? {
        Some(cause) => Err(refusals::reply_forbidden(cause)),
        None => {
            let parts = draft.into_parts(capabilities);
            crate::accounts::daily_limits::require_agent_messages(tx, &config, thread, parts.len()).await?;
            Ok(parts)
        }
    }
}

/// Stores a note once, and returns its number. The caller has checked the author's right.
pub async fn note(tx: &mut Tx, id: &ConversationId, name: &str, draft: Draft) -> Result<i64> {
    let draft = Draft { kind: Kind::Note, ..draft.by(Author::Agent, name) };
    let (thread, conversation) = conversation::lock(tx, id).await?;
    if let Some(number) = message::repeated(tx, &thread, &draft).await? {
        return Ok(number);
    }
    conversation.wake(tx);
    tx.run("UPDATE conversation SET is_indexed = 0 WHERE id = $1", args![id]).await?;
    message::append(tx, &thread, &conversation, draft).await
}

/// Blocks a conversation's contact, and ends the conversation. The caller has checked the user's right.
pub async fn block(tx: &mut Tx, id: &ConversationId, days: u16, by: &str) -> Result {
    let (mut thread, conversation) = conversation::lock(tx, id).await?;
    blocks::add(tx, &thread.contact, days, by).await?;
    message::append(tx, &thread, &conversation, Draft::event(Kind::Event, "blocked", by, "")).await?;
    if thread.is_open_for(id) {
        lifecycle::abandon(tx, &mut thread, conversation, "ended").await?;
    }
    Ok(())
}

/// Whether an agent has owned a conversation at some time.
pub async fn has_handled(db: &Db, id: &ConversationId, agent: &str) -> Result<bool> {
    let sql = "SELECT part FROM leg WHERE conversation = $1 AND agent = $2 AND agent <> '' LIMIT 1";
    db.any(sql, args![id, agent]).await
}

/// Records that the owner has seen the messages up to a number.
pub async fn see(tx: &mut Tx, id: &ConversationId, agent: &str, number: i64) -> Result {
    tx.wake(Topic::Work(agent));
    queue_receipt(tx, id, agent, number).await?;
    let sql = "INSERT INTO seen (conversation, agent, number)
        SELECT id, owner, $3 FROM conversation WHERE id = $1 AND owner = $2
        ON CONFLICT (conversation, agent) DO UPDATE SET number = $3 WHERE seen.number < $3";
    tx.run(sql, args![id, agent, number]).await
}

/// One receipt covers the messages before it.
async fn queue_receipt(tx: &mut Tx, id: &ConversationId, agent: &str, number: i64) -> Result {
    let sql = "SELECT connector FROM entrance
        WHERE touchpoint = (SELECT touchpoint FROM conversation WHERE id = $1 AND owner = $2)";
    let connector = tx.one::<String>(sql, args![id, agent]).await?.and_then(|name| registry::named(&name));
    if !connector.is_some_and(|connector| connector.capabilities.sends_receipts) {
        return Ok(());
    }
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let sql = "SELECT number FROM message
        WHERE thread = $1 AND conversation = $2 AND author = 'customer' AND kind = 'text' AND number <= $3
        AND number > COALESCE((SELECT MAX(number) FROM seen WHERE conversation = $2), 0) ORDER BY number DESC LIMIT 1";
    match tx.one(sql, args![thread.id, id, number]).await? {
        Some(last) => outbox::push(tx, &conversation, Task::Receipt(last)).await,
        None => Ok(()),
    }
}

/// Marks as idle a page of conversations whose customers have been inactive until `at`. True if there may be more.
pub async fn mark_idle(store: &Store, at: i64) -> Result<bool> {
    let due: Vec<ConversationId> = store
        .all(&format!("SELECT id FROM conversation WHERE idle_due <= $1 LIMIT {PAGE}"), args![at])
        .await?;
    for id in &due {
        let mut tx = store.begin().await?;
        let (_, conversation) = conversation::lock(&tx, id).await?;
        let assigned = conversation.stage == Stage::Assigned;
        let sql = "UPDATE conversation SET idle_due = NULL, idle = $3
            WHERE id = $1 AND idle_due <= $2 RETURNING id";
        if tx.any(sql, args![id, at, assigned]).await? && assigned {
            outbox::push(&mut tx, &conversation, Task::Idle).await?;
        }
        tx.commit().await?;
    }
    Ok(due.len() == PAGE)
}
