//! Conversations: the stretches of a thread that the cluster routes.

pub use crate::conversations::conversation_row::{Author, Conversation, Ending, Origin, Stage};

use crate::accounts::domains;
use crate::base::signals::Topic;
use crate::cases::inboxes;
use crate::conversations::activity;
use crate::conversations::failed_starts;
use crate::conversations::follow_ups;
use crate::conversations::threads::{Details, Thread};
use crate::lists::index_queue;
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::thread_cache::state::ConversationState;
use crate::{ConversationId, Db, Error, Result, Tx, new_id};
use channels::Channel;

impl Conversation {
    /// The agent whose team it counts for: its owner, or once it has ended the last one.
    #[must_use]
    pub fn handler(&self) -> &str {
        if self.stage == Stage::Ended { &self.agent } else { &self.owner }
    }

    /// Its thread's context, as it was during this conversation.
    pub(crate) fn details(&self, db: &Db, thread: &Thread) -> Result<Details> {
        thread.key(db)?.decrypt_json(&thread.id, self.details.clone())
    }

    /// Wakes the lists that show it.
    pub(crate) fn wake(&self, tx: &Tx) {
        if !self.owner.is_empty() {
            tx.wake(Topic::Work(&self.owner));
        }
        if self.owner.is_empty()
            && let Some(case) = thread_cache::case_in_hand(tx, &self.case_id)
        {
            inboxes::wake_row(tx, &case);
        }
    }

    /// Stores the columns that follow the cluster.
    pub(crate) async fn save(&self, tx: &mut Tx) -> Result {
        self.wake(tx);
        thread_cache::change_conversation(tx, &self.id, |state| {
            state.row.take_routing_from(self.clone());
            state.word_changes += 1;
        })
        .await
    }
}

/// Changes a conversation's row. Copies of it stay as they are.
pub(crate) async fn change<T>(
    tx: &Tx,
    id: &ConversationId,
    change: impl FnOnce(&mut Conversation) -> T,
) -> Result<T> {
    thread_cache::change_conversation(tx, id, |state| change(&mut state.row)).await
}

/// Records a conversation's new last text, which lists show and the search must index.
pub(crate) async fn note_text(
    tx: &Tx,
    id: &ConversationId,
    preview: String,
    change: impl FnOnce(&mut Conversation),
) -> Result {
    let domain = thread_cache::read_conversation(tx, id, |state| state.row.domain.clone()).await?;
    // If the cached setting is out of date, the next message or routing event makes up for that.
    if domains::searches_messages(tx, &domain).await? {
        index_queue::push_after_commit(tx, id.clone());
    }
    thread_cache::change_conversation(tx, id, |state| {
        change(&mut state.row);
        state.totals.preview = preview;
        // While an agent has the conversation, a message does not update its row.
        state.word_changes += u64::from(state.row.owner.is_empty());
    })
    .await
}

/// Makes a conversation continue another one than the last of its thread.
pub(crate) async fn set_continues(tx: &Tx, id: &ConversationId, former: &ConversationId) -> Result {
    tx.wake(Topic::FollowUps(former));
    change(tx, id, |row| row.continues = former.clone()).await
}

/// Starts the customer's wait for a reply, unless it runs.
pub(crate) async fn await_answer(tx: &Tx, id: &ConversationId, since: i64) -> Result {
    change(tx, id, |row| row.waits_since = row.waits_since.or(Some(since))).await
}

/// A conversation by its id, if it exists.
pub async fn find(db: &Db, id: &ConversationId) -> Result<Option<Conversation>> {
    if id.is_empty() {
        return Ok(None);
    }
    if let Some(state) = thread_cache::at_hand(db, Key::Conversation(id)).await? {
        return Ok(state.conversation(id).map(|state| state.row.clone()));
    }
    let sql = format!("SELECT {} FROM conversation c WHERE id = $1", activity::conversation_columns());
    db.committed().one(&sql, args![id]).await
}

/// A conversation by its id.
pub async fn get(db: &Db, id: &ConversationId) -> Result<Conversation> {
    find(db, id).await?.ok_or(Error::Unknown("conversation"))
}

/// Locks a conversation's thread, then reads the conversation.
pub(crate) async fn lock(tx: &Tx, id: &ConversationId) -> Result<(Thread, Conversation)> {
    let state = thread_cache::lock(tx, Key::Conversation(id)).await?.ok_or(Error::Unknown("conversation"))?;
    let conversation = state.conversation(id).ok_or(Error::Unknown("conversation"))?;
    Ok((state.thread.clone(), conversation.row.clone()))
}

/// As [`lock`], for the live conversation with an id of the cluster, if there is one.
pub(crate) async fn lock_routed(tx: &Tx, routing: &str) -> Result<Option<(Thread, Conversation)>> {
    let Some(state) = thread_cache::lock(tx, Key::Routing(routing)).await? else { return Ok(None) };
    Ok(state.routed(routing).map(|conversation| (state.thread.clone(), conversation.row.clone())))
}

/// Adds the next conversation to a locked thread. The caller stores its case, or lets it join another.
pub(crate) async fn insert(
    tx: &Tx,
    thread: &mut Thread,
    domain: &str,
    channel: Channel,
    origin: Origin,
    at: i64,
) -> Result<Conversation> {
    failed_starts::watch(tx, domain);
    let has_subject = !thread.details(tx)?.subject.is_empty();
    let row = thread_cache::change(tx, &thread.id, |state| {
        let id = ConversationId::from(new_id());
        let row = Conversation {
            continues: std::mem::replace(&mut state.thread.conversation, id.clone()),
            case_id: id.to_string().into(),
            id,
            thread: state.thread.id.clone(),
            contact: state.thread.contact.clone(),
            touchpoint: state.thread.touchpoint.clone(),
            details: state.thread.details.clone(),
            domain: domain.to_owned(),
            channel,
            origin,
            started_at: at,
            ..Conversation::default()
        };
        state.thread.open = true;
        state.conversations.push(ConversationState {
            row: row.clone(),
            has_subject,
            ..ConversationState::default()
        });
        row
    })
    .await?;
    follow_ups::add_new(tx, &row.id);
    if !row.continues.is_empty() {
        tx.wake(Topic::FollowUps(&row.continues));
    }
    thread.conversation = row.id.clone();
    thread.open = true;
    Ok(row)
}
