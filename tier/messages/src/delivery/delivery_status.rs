//! The delivery status of messages that go through a provider. Changes are numbered, so readers can ask for those that
//! they have missed.

use crate::automations::triggers;
use crate::base::error_texts;
use crate::base::limits::PAGE;
use crate::conversations::threads::Thread;
use crate::reporting::facts::traffic;
use crate::{Db, Error, Result, Tx, Write};
use channels::incoming::Status;
use outside::Fault;
use std::collections::BTreeMap;

words! {
    /// The state of a message. It moves only forward in this list.
    #[derive(ts_rs::TS)]
    #[ts(rename = "DeliveryState")]
    pub enum State {
        Queued = "queued",
        /// The provider's response was lost. The message is not sent again.
        PerhapsSent = "perhaps_sent",
        Sent = "sent",
        Failed = "failed",
        Delivered = "delivered",
        Read = "read",
        /// A message that no provider carries for us, and whose content has changed.
        Received = "received",
    }
}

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

/// Changes the state of a message in a locked thread, unless it is further already. True if it has changed.
pub(crate) async fn record(
    tx: &mut Tx,
    thread: &Thread,
    number: i64,
    new: &Delivery,
    source: Source,
) -> Result<bool> {
    let old = between(tx, thread, number, number).await?.remove(&number);
    let is_news = match &old {
        None => true,
        Some(old) if source == Source::Job && matches!(old.state, State::Queued | State::Failed) => {
            old != new
        }
        Some(old) => old.state < new.state || new.state == State::Received,
    };
    if !is_news {
        return Ok(false);
    }
    if new.state != State::Received && old.as_ref().map(Delivery::failure) != Some(new.failure()) {
        traffic::deliver(tx, &thread.id, number, new.failure()).await?;
    }
    if new.state == State::Failed && old.is_none_or(|old| old.state != State::Failed) {
        triggers::fire_undelivered(tx, &thread.id, number, &new.cause).await?;
    }
    let change = next_change(tx, thread).await?;
    let detail = error_texts::encrypt(&thread.key(tx)?, &thread.id, &new.detail);
    let row = values![thread = thread.id, number, change, state = new.state, cause = new.cause, detail];
    Write::insert("delivery", row)
        .on_conflict_update("thread, number", &["change", "state", "cause", "detail"])
        .run(tx)
        .await
        .map(|()| true)
}

/// Counts a change of a locked thread, and wakes its readers.
pub(crate) async fn next_change(tx: &mut Tx, thread: &Thread) -> Result<i64> {
    thread.wake(tx);
    let sql = "UPDATE thread SET last_change = last_change + 1 WHERE id = $1 RETURNING last_change";
    tx.one(sql, args![thread.id]).await?.ok_or(Error::Unknown("thread"))
}

/// Lets readers get a message again whose content has changed. Its state stays.
pub(crate) async fn note_change(tx: &mut Tx, thread: &Thread, number: i64) -> Result {
    let change = next_change(tx, thread).await?;
    let row = values![thread = thread.id, number, change, state = State::Received, cause = "", detail = ""];
    Write::insert("delivery", row).on_conflict_update("thread, number", &["change"]).run(tx).await
}

/// The states of the messages from one number to another.
pub(crate) async fn between(
    db: &Db,
    thread: &Thread,
    first: i64,
    last: i64,
) -> Result<BTreeMap<i64, Delivery>> {
    let sql =
        "SELECT number, state, cause, detail FROM delivery WHERE thread = $1 AND number BETWEEN $2 AND $3";
    let mut rows: Vec<(i64, Delivery)> = db.all(sql, args![thread.id, first, last]).await?;
    for (_, delivery) in rows.iter_mut().filter(|(_, delivery)| !delivery.detail.is_empty()) {
        delivery.detail = error_texts::decrypt(&thread.key(db)?, &delivery.detail);
    }
    Ok(rows.into_iter().collect())
}

record! {
    /// The last change of a message.
    pub struct Change { pub(crate) number: i64, pub(crate) change: i64 }
}

/// A page of the changes after one, in order, of the messages up to a number.
pub(crate) async fn changes(db: &Db, thread: &Thread, after: i64, last_number: i64) -> Result<Vec<Change>> {
    let sql = format!(
        "SELECT number, change FROM delivery WHERE thread = $1 AND change > $2 AND number <= $3
        ORDER BY change LIMIT {PAGE}"
    );
    db.all(&sql, args![thread.id, after, last_number]).await
}

/// Records that an attempt starts, in a locked thread. That of a failed message takes the failure back.
pub(crate) async fn note_attempt(tx: &mut Tx, thread: &Thread, number: i64) -> Result {
    let sql = "UPDATE delivery SET left_at = $3 WHERE thread = $1 AND number = $2 RETURNING state";
    if tx.one(sql, args![thread.id, number, tx.now()]).await? == Some(State::Failed) {
        record(tx, thread, number, &Delivery::of(State::Queued), Source::Job).await?;
    }
    Ok(())
}

/// The messages that had left by a time, and may be further than their state says.
pub(crate) async fn left_until(db: &Db, thread: &Thread, until: i64) -> Result<Vec<i64>> {
    let sql = "SELECT number FROM delivery WHERE thread = $1 AND left_at <= $2
        AND (state IN ('perhaps_sent', 'sent', 'delivered') OR state = 'queued' AND cause = '') ORDER BY number";
    db.all(sql, args![thread.id, until]).await
}
