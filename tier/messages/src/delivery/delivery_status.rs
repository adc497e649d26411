//! The delivery status of messages that go through a provider. Changes are numbered, so readers can ask for those that
//! they have missed.

pub use crate::delivery::delivery_state::State;

use crate::base::error_texts;
use crate::base::limits::PAGE;
use crate::conversations::threads::{self, Thread};
use crate::delivery::delivery_state::StoredDelivery;
use crate::encryption;
use crate::reporting::facts::traffic;
use crate::sql::Record;
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::{Db, Result, Tx, Write};
use channels::incoming::Status;
use outside::Fault;
use std::collections::BTreeMap;

record! {
    /// A message's state, with the cause of its last error.
    #[derive(ts_rs::TS)]
    pub struct Delivery { pub state: State, pub cause: String, pub detail: String }
}

impl Delivery {
    /// A state without an error.
    #[must_use]
    pub fn of(state: State) -> Self {
        Self { state, ..Self::default() }
    }

    /// A state with an error.
    #[must_use]
    pub fn after(state: State, fault: &Fault) -> Self {
        Self { state, cause: fault.cause.word().to_owned(), detail: fault.detail.clone() }
    }

    /// The cause, if it has failed.
    fn failure(&self) -> &str {
        if self.state == State::Failed { &self.cause } else { "" }
    }
}

impl From<&Status> for Delivery {
    fn from(status: &Status) -> Self {
        match status {
            Status::Sent => Self::of(State::Sent),
            Status::Delivered => Self::of(State::Delivered),
            Status::Read => Self::of(State::Read),
            Status::Failed(fault) => Self::after(State::Failed, fault),
        }
    }
}

/// The source of a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Source {
    /// The message's own job. It also explains a wait, and takes back its failure when it is retried.
    Job,
    /// A status, which may come late or twice.
    Provider,
}

/// What a new state has changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Recorded {
    Nothing,
    Change,
    /// The message has just failed, which the caller must tell its case.
    Failure,
}

/// Changes the state of a message in a locked thread, unless it is further already.
pub(crate) async fn record(
    tx: &mut Tx,
    thread: &Thread,
    number: i64,
    new: &Delivery,
    source: Source,
) -> Result<Recorded> {
    let key = thread.key(tx)?;
    let stored = get(tx, thread, number).await?;
    let left_at = stored.as_ref().and_then(|stored| stored.left_at);
    let old = stored.map(|stored| decrypted(&key, stored));
    let is_news = match &old {
        None => true,
        Some(old) if source == Source::Job && matches!(old.state, State::Queued | State::Failed) => {
            old != new
        }
        Some(old) => old.state < new.state || new.state == State::Received,
    };
    if !is_news {
        return Ok(Recorded::Nothing);
    }
    // A message that is queued as it is stored counts as a provider's from the start.
    let old_failure = old.as_ref().map(Delivery::failure).or((new.state == State::Queued).then_some(""));
    if new.state != State::Received && old_failure != Some(new.failure()) {
        traffic::set_failure(tx, &thread.id, number, new.failure()).await?;
    }
    let change = next_change(tx, thread).await?;
    let detail = error_texts::encrypt(&key, &thread.id, &new.detail);
    let stored =
        StoredDelivery { number, change, state: new.state, cause: new.cause.clone(), detail, left_at };
    save(tx, thread, stored).await?;
    let is_new_failure = new.state == State::Failed && old.is_none_or(|old| old.state != State::Failed);
    Ok(if is_new_failure { Recorded::Failure } else { Recorded::Change })
}

/// A message's stored state.
pub(crate) async fn get(db: &Db, thread: &Thread, number: i64) -> Result<Option<StoredDelivery>> {
    let state = thread_cache::at_hand(db, Key::Id(&thread.id)).await?;
    match state.as_ref().and_then(|state| state.message(number)) {
        Some(message) => Ok(message.delivery.clone()),
        None => Ok(between(db, thread, number, number).await?.remove(&number)),
    }
}

async fn save(tx: &Tx, thread: &Thread, stored: StoredDelivery) -> Result {
    let row = values![thread = thread.id].and(stored.values());
    thread_cache::change(tx, &thread.id, |state| state.set_delivery(stored)).await?;
    Write::insert("delivery", row)
        .on_conflict_update("thread, number", &["change", "state", "cause", "detail", "left_at"])
        .uncached()
        .run(tx)
        .await
}

pub(crate) fn decrypted(
    key: &encryption::Key,
    StoredDelivery { state, cause, detail, .. }: StoredDelivery,
) -> Delivery {
    let detail = if detail.is_empty() { detail } else { error_texts::decrypt(key, &detail) };
    Delivery { state, cause, detail }
}

/// Counts a change of a locked thread, and wakes its readers.
pub(crate) async fn next_change(tx: &mut Tx, thread: &Thread) -> Result<i64> {
    thread.wake(tx);
    threads::change(tx, &thread.id, |thread| {
        thread.last_change += 1;
        thread.last_change
    })
    .await
}

/// Lets readers get a message again whose content has changed. Its state stays.
pub(crate) async fn note_change(tx: &mut Tx, thread: &Thread, number: i64) -> Result {
    let change = next_change(tx, thread).await?;
    let received = StoredDelivery { number, state: State::Received, ..StoredDelivery::default() };
    let stored = get(tx, thread, number).await?.unwrap_or(received);
    save(tx, thread, StoredDelivery { change, ..stored }).await
}

/// The states of the messages from one number to another.
pub(crate) async fn between(
    db: &Db,
    thread: &Thread,
    first: i64,
    last: i64,
) -> Result<BTreeMap<i64, StoredDelivery>> {
    let columns = StoredDelivery::columns("delivery");
    let sql = format!("SELECT {columns} FROM delivery WHERE thread = $1 AND number BETWEEN $2 AND $3");
    let rows: Vec<StoredDelivery> = db.all(&sql, args![thread.id, first, last]).await?;
    Ok(rows.into_iter().map(|row| (row.number, row)).collect())
}

record! {
    /// The last change of a message.
    pub struct Change { pub(crate) number: i64, pub(crate) change: i64 }
}

/// A page of the changes after one, in order, of the messages up to a number.
pub(crate) async fn changes(db: &Db, thread: &Thread, after: i64, last_number: i64) -> Result<Vec<Change>> {
    let state = thread_cache::at_hand_for(db, thread).await?;
    if let Some(state) = state.filter(|state| state.older_change <= after) {
        let stored = state.recent.iter().filter_map(|message| message.delivery.as_ref());
        let wanted = stored.filter(|stored| stored.change > after && stored.number <= last_number);
        let mut changes: Vec<Change> =
            wanted.map(|one| Change { number: one.number, change: one.change }).collect();
        changes.sort_by_key(|one| one.change);
        return Ok(changes);
    }
    let sql = format!(
        "SELECT number, change FROM delivery WHERE thread = $1 AND change > $2 AND number <= $3
        ORDER BY change LIMIT {PAGE}"
    );
    db.all(&sql, args![thread.id, after, last_number]).await
}

/// Records that an attempt starts, in a locked thread. That of a failed message takes the failure back.
pub(crate) async fn note_attempt(tx: &mut Tx, thread: &Thread, number: i64) -> Result {
    let Some(stored) = get(tx, thread, number).await? else { return Ok(()) };
    let has_failed = stored.state == State::Failed;
    save(tx, thread, StoredDelivery { left_at: Some(tx.now()), ..stored }).await?;
    if has_failed {
        record(tx, thread, number, &Delivery::of(State::Queued), Source::Job).await?;
    }
    Ok(())
}

/// The messages whose last attempt had started by a time, and that may be further than their state says.
pub(crate) async fn left_until(db: &Db, thread: &Thread, until: i64) -> Result<Vec<StoredDelivery>> {
    let sql = format!(
        "SELECT {} FROM delivery WHERE thread = $1 AND left_at <= $2
        AND state IN ('queued', 'perhaps_sent', 'sent', 'delivered') ORDER BY number",
        StoredDelivery::columns("delivery")
    );
    db.all(&sql, args![thread.id, until]).await
}
