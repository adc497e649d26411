//! What an agent does in a conversation: reply, write a note, block, mark as read.

pub use crate::conversations::conversation_row::IDLE_AFTER_MS;

use crate::accounts::cluster_config;
use crate::base::limits;
use crate::base::refusals;
use crate::base::signals::Topic;
use crate::cases::{participants, tracking};
use crate::content::message::{self, Author, Draft, Kind, Mark};
use crate::content::uploads;
use crate::conversations::activity;
use crate::conversations::closing_message;
use crate::conversations::conversation::{self, Conversation, Origin, Stage};
use crate::conversations::lifecycle;
use crate::conversations::threads::Thread;
use crate::customers::blocks;
use crate::delivery::outbox::{self, Task};
use crate::delivery::reply_restrictions;
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::thread_cache::state::{ConversationState, ThreadState};
use crate::touchpoints::touchpoint_configs;
use crate::{ConversationId, Db, Error, Result, Store, Tx};
use futures::{StreamExt, TryStreamExt, stream};

/// Conversations that become idle together. PostgreSQL's pool must keep room for other work.
const MARKED_AT_ONCE: usize = 8;
/// Finding them reads all agents' work, so a page is large.
const MARKED_PER_PAGE: usize = 2_000;

/// Stores a reply of the conversation's owner once, and returns its number.
pub async fn answer(tx: &mut Tx, id: &ConversationId, agent: &str, draft: Draft) -> Result<i64> {
    let draft = draft.by(Author::Agent, &cluster_config::name(tx, agent).await?);
    let (thread, conversation) = conversation::lock(tx, id).await?;
    if let Some(number) = message::repeated(tx, &thread, &draft).await? {
        return Ok(number);
    }
    check_serves(tx, &thread, &conversation, agent).await?;
    add_reply(tx, &thread, &conversation, draft).await
}

/// Stores a reply that another system of the company gives in a live conversation, once, and returns its number. The
/// conversation stays with its agent or in its queue. The caller has checked the right.
pub async fn answer_for_company(tx: &mut Tx, id: &ConversationId, name: &str, draft: Draft) -> Result<i64> {
    let draft = draft.by(Author::Agent, name);
    let (thread, conversation) = conversation::lock(tx, id).await?;
    if let Some(number) = message::repeated(tx, &thread, &draft).await? {
        return Ok(number);
    }
    if !thread.is_open_for(id) {
        return Err(refusals::ended());
    }
    add_company_reply(tx, &thread, &conversation, name, draft).await
}

/// Stores such a reply in a locked thread, also if its conversation has ended.
pub(crate) async fn add_company_reply(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    name: &str,
    draft: Draft,
) -> Result<i64> {
    let mut draft = draft.by(Author::Agent, name);
    let connector = touchpoint_configs::connector(tx, &thread.touchpoint).await?;
    if connector.is_some_and(|connector| connector.capabilities.has_letters) {
        draft.body.envelope = Some(closing_message::envelope_of_person(tx, thread, conversation).await?);
    }
    add_reply(tx, thread, conversation, draft).await
}

/// Stores a person's reply in a locked thread, and returns its number. The caller has checked the author's right.
#[store::boxed_future]
pub(crate) async fn add_reply(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    mut draft: Draft,
) -> Result<i64> {
    if conversation.origin == Origin::External {
        return Err(Error::conflict(wording!(
            "carried_elsewhere",
            "another service carries this conversation: answer there, or write a note"
        )));
    }
    if conversation.is_call {
        return Err(refusals::not_for_calls());
    }
    if let Some(envelope) = &mut draft.body.envelope {
        envelope.subject = tracking::numbered_subject(tx, conversation, &envelope.subject).await?;
    }
    let is_to_customer = !draft.body.marks.contains(&Mark::Forward);
    participants::follow_reply(tx, thread, conversation, &draft.body).await?;
    let number = thread.next_number(tx);
    let parts = fit_channel(tx, thread, draft).await?;
    let preview = parts.first().map(|first| first.body.preview()).unwrap_or_default();
    for part in parts {
        message::append(tx, thread, conversation, part).await?;
    }
    let is_open = thread.is_open_for(&conversation.id);
    let note = |row: &mut Conversation| {
        row.last_text = number;
        if is_open {
            row.note_reply(number, tx.now());
        }
        if is_to_customer {
            row.replied_at = Some(tx.now());
        }
    };
    conversation::note_text(tx, &conversation.id, preview, note).await?;
    if is_to_customer {
        tracking::note_reply(tx, conversation, number).await?;
    }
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
    thread_cache::change_conversation(tx, id, |state| state.word_changes += 1).await?;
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
    let Some(thread) = thread_cache::lock(tx, Key::Conversation(id)).await? else { return Ok(()) };
    let Some(state) = thread.conversation(id).filter(|state| state.row.owner == agent) else { return Ok(()) };
    if state.seen_by(agent).is_some_and(|seen| seen.number >= number) {
        return Ok(());
    }
    queue_receipt(tx, &thread, state, number).await?;
    let seen = thread_cache::seen_at(tx, &thread, state, agent, number).await?;
    thread_cache::change_conversation(tx, id, |state| state.set_seen(seen)).await
}

/// One receipt covers the messages before it.
async fn queue_receipt(tx: &mut Tx, thread: &ThreadState, state: &ConversationState, number: i64) -> Result {
    let connector = touchpoint_configs::connector(tx, &state.row.touchpoint).await?;
    if !connector.is_some_and(|connector| connector.capabilities.sends_receipts) {
        return Ok(());
    }
    let former = state.seen_by("").map_or(0, |seen| seen.number);
    let heads = thread_cache::unread_candidates(tx, thread, state, former).await?;
    let texts = heads.iter().filter(|head| head.kind == Kind::Text && head.author == Author::Customer);
    match texts.map(|head| head.number).filter(|own| *own <= number).max() {
        Some(last) => outbox::push(tx, &state.row, Task::Receipt(last)).await,
        None => Ok(()),
    }
}

/// Marks as idle a page of conversations whose customers have been inactive until `at`. True if there may be more.
pub async fn mark_idle(store: &Store, at: i64) -> Result<bool> {
    let sql = format!(
        "SELECT id FROM conversation WHERE idle_due <= $1
        UNION SELECT id FROM conversation c WHERE owner <> '' AND {} <= $1 LIMIT {MARKED_PER_PAGE}",
        activity::column("idle_due")
    );
    let due: Vec<ConversationId> = store.all(&sql, args![at]).await?;
    let has_more = due.len() == MARKED_PER_PAGE;
    let mark = |id| async move { transact!(store, |tx| mark_if_due(tx, &id, at).await).await };
    stream::iter(due).map(Ok).try_for_each_concurrent(MARKED_AT_ONCE, mark).await?;
    Ok(has_more)
}

async fn mark_if_due(tx: &mut Tx, id: &ConversationId, at: i64) -> Result {
    let (_, conversation) = conversation::lock(tx, id).await?;
    if conversation.idle_due.is_none_or(|due| due > at) {
        return Ok(());
    }
    let is_assigned = conversation.stage == Stage::Assigned;
    conversation::change(tx, id, |row| (row.idle_due, row.idle) = (None, is_assigned)).await?;
    if is_assigned { outbox::push(tx, &conversation, Task::Idle).await } else { Ok(()) }
}
