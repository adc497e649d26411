//! How readers get a thread's state, and how transactions lock and change it.

pub(crate) use super::index::Key;

use super::state::{ConversationState, Seen, ThreadState};
use super::upkeep::{ThreadCache, prepare_commit, read_into_cache, reload_outdated};
use super::working_set::{LockedThreads, Unsaved};
use super::{load, locks};
use crate::cases::row::Case;
use crate::content::head::Head;
use crate::conversations::thread_row::Thread;
use crate::{CaseId, ConversationId, Db, Error, Result, ThreadId, Tx};
use futures::FutureExt;
use futures::future::try_join_all;
use std::collections::BTreeSet;
use std::sync::Arc;

fn cached(db: &Db, key: Key<'_>) -> Option<Arc<ThreadState>> {
    db.row_cache::<ThreadCache>().index().get(key)
}

/// A thread that this transaction has locked.
pub(crate) async fn locked(db: &Db, key: Key<'_>) -> Result<Option<Arc<ThreadState>>> {
    bring_up_to_date(db).await?;
    let find = |set: &mut LockedThreads| set.find(key).map(|locked| Arc::clone(&locked.present));
    Ok(db.with_working_set(find).flatten())
}

async fn bring_up_to_date(db: &Db) -> Result {
    let is_outdated = |set: &mut LockedThreads| set.threads.iter().any(|locked| locked.is_outdated);
    if db.with_working_set(is_outdated) == Some(true) {
        reload_outdated(db).boxed().await?;
    }
    Ok(())
}

/// A case that this transaction has locked, by its row or by its only thread.
pub(crate) async fn locked_case(db: &Db, id: &CaseId) -> Result<Option<Case>> {
    bring_up_to_date(db).await?;
    Ok(db.with_working_set(|set: &mut LockedThreads| set.case(id).cloned()).flatten())
}

/// This transaction's copy of a case, without any query. It may be out of date if the case has several threads.
pub(crate) fn case_in_hand(db: &Db, id: &CaseId) -> Option<Case> {
    let find = |set: &mut LockedThreads| {
        let exact = set.case(id).cloned();
        exact.or_else(|| set.threads.iter().find_map(|locked| locked.present.case(id)).cloned())
    };
    db.with_working_set(find).flatten()
}

/// Keeps a case whose row this transaction has just locked.
pub(crate) fn hold_case(tx: &Tx, case: &Case) {
    with_set(tx, |set| set.set_case(case, None));
}

/// Adds a new case, which is locked.
pub(crate) fn create_case(tx: &Tx, case: &Case) {
    with_set(tx, |set| set.set_case(case, Some(Unsaved::Insert)));
}

/// Replaces a locked case.
pub(crate) fn put_case(tx: &Tx, case: &Case) {
    with_set(tx, |set| set.set_case(case, Some(Unsaved::Update)));
}

/// A state that needs no query: a locked one, or a cached one if the reader accepts those.
pub(crate) async fn at_hand(db: &Db, key: Key<'_>) -> Result<Option<Arc<ThreadState>>> {
    let locked = locked(db, key).await?;
    Ok(locked.or_else(|| db.reads_cached_rows().then(|| cached(db, key)).flatten()))
}

/// As [`at_hand`], unless it is older than a row that the reader has. After the cache has dropped a thread, a late
/// signal can bring back an earlier version.
pub(crate) async fn at_hand_for(db: &Db, thread: &Thread) -> Result<Option<Arc<ThreadState>>> {
    let key = Key::Id(&thread.id);
    let is_recent = |state: &Arc<ThreadState>| state.thread.version >= thread.version;
    let locked = locked(db, key).await?;
    Ok(locked.or_else(|| db.reads_cached_rows().then(|| cached(db, key)).flatten().filter(is_recent)))
}

/// A thread's state for a reader that accepts cached rows. It is read into the cache if it is missing.
pub(crate) async fn get(db: &Db, key: Key<'_>) -> Result<Option<Arc<ThreadState>>> {
    match at_hand(db, key).await? {
        Some(state) => Ok(Some(state)),
        None => read_into_cache(db, key).boxed().await,
    }
}

/// As [`get`], for a reader that has reason to doubt the cached state.
pub(crate) async fn get_current(db: &Db, key: Key<'_>) -> Result<Option<Arc<ThreadState>>> {
    read_into_cache(db, key).boxed().await
}

/// A thread's row, from wherever the reader may take it.
pub(crate) async fn thread(db: &Db, key: Key<'_>) -> Result<Option<Thread>> {
    let state = if db.reads_cached_rows() { get(db, key).await? } else { locked(db, key).await? };
    match state {
        Some(state) => Ok(Some(state.thread.clone())),
        None if db.reads_cached_rows() => Ok(None),
        None => load::thread(db, key).await,
    }
}

/// The conversations that an agent owns, among the cached ones.
pub(crate) fn owned_by(db: &Db, agent: &str) -> Vec<ConversationId> {
    db.row_cache::<ThreadCache>().index().owned_by(agent)
}

/// All cached states, and the ids of the threads that were deleted lately.
pub(crate) fn contents(db: &Db) -> (Vec<Arc<ThreadState>>, Vec<ThreadId>) {
    db.row_cache::<ThreadCache>().index().contents()
}

/// A number that changes whenever the cache may have lost a change of the last minute.
pub(crate) fn resets(db: &Db) -> u64 {
    db.row_cache::<ThreadCache>().index().resets
}

/// Lets a planned transaction wait for its turns at several cached threads at once, instead of a batch for each.
pub(crate) async fn lock_cached(tx: &Tx, keys: &[Key<'_>]) -> Result {
    if tx.is_planned() {
        let ids: BTreeSet<ThreadId> =
            keys.iter().filter_map(|key| cached(tx, *key)).map(|state| state.thread.id.clone()).collect();
        try_join_all(ids.iter().map(|id| lock(tx, Key::Id(id)))).await?;
    }
    Ok(())
}

/// Locks a thread. With the key of a conversation, the state has that one even if it has ended long ago.
pub(crate) async fn lock(tx: &Tx, key: Key<'_>) -> Result<Option<Arc<ThreadState>>> {
    match locked(tx, key).await? {
        Some(state) => Ok(Some(state)),
        None => lock_anew(tx, key).boxed().await,
    }
}

async fn lock_anew(tx: &Tx, key: Key<'_>) -> Result<Option<Arc<ThreadState>>> {
    let state = if tx.is_planned() { take_turn(tx, key).await? } else { lock_row(tx, key).await? };
    match (state, key) {
        (Some(state), _) if key.fits(&state) => Ok(Some(state)),
        (Some(state), Key::Conversation(id)) => add_conversation(tx, &state.thread, id).await,
        // It has lost its handle or its conversation while this transaction waited, or in this transaction.
        (Some(_), Key::Handle(_)) => tx.require_locks("a handle has moved").map(|()| None),
        _ => Ok(None),
    }
}

/// A planned transaction starts from the cached state, and assumes that its version stays.
async fn take_turn(tx: &Tx, key: Key<'_>) -> Result<Option<Arc<ThreadState>>> {
    let Some(id) = get(tx, key).await?.map(|state| state.thread.id.clone()) else { return Ok(None) };
    if let Some(state) = locked(tx, Key::Id(&id)).await? {
        return Ok(Some(state));
    }
    hold(tx, &id).await?;
    let Some(state) = get(tx, Key::Id(&id)).await? else { return Ok(None) };
    tx.lock_row("thread", values![id, version = state.thread.version]).await?;
    Ok(Some(add(tx, state)))
}

async fn hold(tx: &Tx, name: &str) -> Result {
    let Some(lock) = locks::take(tx, name).await else { return tx.require_locks("a thread stays busy") };
    with_set(tx, |set| set.locks.push(lock));
    Ok(())
}

async fn lock_row(tx: &Tx, key: Key<'_>) -> Result<Option<Arc<ThreadState>>> {
    let connection = tx.committed();
    let Some(thread) = load::locked_thread(&connection, key).await? else {
        return Ok(None);
    };
    if let Some(state) = locked(tx, Key::Id(&thread.id)).await? {
        return Ok(Some(state));
    }
    let state = match cached(tx, Key::Id(&thread.id)).filter(|state| state.thread == thread) {
        Some(state) => state,
        None => {
            // A failover or a restore may have left the cache ahead of the store.
            tx.row_cache::<ThreadCache>().index().remove(&thread.id);
            Arc::new(load::state(&connection, thread).await?.0)
        }
    };
    Ok(Some(add(tx, state)))
}

fn add(tx: &Tx, stored: Arc<ThreadState>) -> Arc<ThreadState> {
    let present = ThreadState::clone(&stored);
    with_set(tx, |set| set.add(Some(stored), present))
}

fn with_set<T>(tx: &Tx, access: impl FnOnce(&mut LockedThreads) -> T) -> T {
    tx.before_commit(|tx| prepare_commit(tx).boxed());
    tx.with_working_set(access).expect("a transaction has a working set")
}

async fn add_conversation(tx: &Tx, thread: &Thread, id: &ConversationId) -> Result<Option<Arc<ThreadState>>> {
    let Some(conversation) = load::conversation(&tx.committed(), thread, id).await? else { return Ok(None) };
    Ok(with_set(tx, |set| {
        let locked = set.find(Key::Id(&thread.id))?;
        for state in locked.saved.iter_mut().chain([&mut locked.present]) {
            Arc::make_mut(state).conversations.insert(0, conversation.clone());
        }
        Some(Arc::clone(&locked.present))
    }))
}

/// Locks a thread by its handle, or the right to create it. A planned transaction assumes that a thread which is not
/// cached does not exist, so look it up before.
pub(crate) async fn lock_handle(tx: &Tx, handle: &str) -> Result<Option<Arc<ThreadState>>> {
    let key = Key::Handle(handle);
    if !tx.is_planned() {
        if let Some(state) = lock(tx, key).await? {
            return Ok(Some(state));
        }
        tx.exclusively(handle).await?;
        return lock(tx, key).await;
    }
    if at_hand(tx, key).await?.is_none() {
        hold(tx, handle).await?;
    }
    if at_hand(tx, key).await?.is_some() {
        return lock(tx, key).await;
    }
    tx.lock_by_commit(handle).await?;
    tx.is_absent("thread", values![handle]).await?;
    Ok(None)
}

/// Adds a new thread, which is locked.
pub(crate) fn create(tx: &Tx, thread: Thread) -> Thread {
    with_set(tx, |set| set.add(None, ThreadState::new(thread))).thread.clone()
}

async fn change_by<T>(
    tx: &Tx,
    key: Key<'_>,
    change: impl FnOnce(&mut ThreadState) -> Option<T>,
) -> Result<Option<T>> {
    lock(tx, key).await?;
    Ok(with_set(tx, |set| change(Arc::make_mut(&mut set.find(key)?.present))))
}

/// Changes a thread's state. The thread is locked if it is not yet.
pub(crate) async fn change<T>(
    tx: &Tx,
    id: &ThreadId,
    change: impl FnOnce(&mut ThreadState) -> T,
) -> Result<T> {
    change_by(tx, Key::Id(id), |state| Some(change(state))).await?.ok_or(Error::Unknown("thread"))
}

/// Changes a conversation's state. Its thread is locked if it is not yet.
pub(crate) async fn change_conversation<T>(
    tx: &Tx,
    id: &ConversationId,
    change: impl FnOnce(&mut ConversationState) -> T,
) -> Result<T> {
    let changed =
        change_by(tx, Key::Conversation(id), |state| state.conversation_mut(id).map(change)).await?;
    changed.ok_or(Error::Unknown("conversation"))
}

/// Reads a conversation's state. Its thread is locked if it is not yet.
pub(crate) async fn read_conversation<T>(
    tx: &Tx,
    id: &ConversationId,
    read: impl FnOnce(&ConversationState) -> T,
) -> Result<T> {
    let state = lock(tx, Key::Conversation(id)).await?;
    state.as_ref().and_then(|state| state.conversation(id)).map(read).ok_or(Error::Unknown("conversation"))
}

/// A conversation's messages after a number, or at least those of them that can be unread.
pub(crate) async fn unread_candidates(
    db: &Db,
    state: &ThreadState,
    of: &ConversationState,
    after: i64,
) -> Result<Vec<Head>> {
    let mut heads: Vec<Head> = match state.messages_after(after) {
        Some(messages) => messages.iter().map(|message| message.head.clone()).collect(),
        None => {
            let query = load::unread_candidates(&of.row);
            db.all(&query.sql, query.parameters).await?
        }
    };
    heads.retain(|head| head.conversation == of.row.id && head.number > after);
    Ok(heads)
}

/// An agent's mark at a number, with what is unread after it.
pub(crate) async fn seen_at(
    db: &Db,
    state: &ThreadState,
    of: &ConversationState,
    agent: &str,
    number: i64,
) -> Result<Seen> {
    let mut seen = Seen::at(agent, number);
    unread_candidates(db, state, of, number).await?.iter().for_each(|head| seen.count(head));
    Ok(seen)
}
