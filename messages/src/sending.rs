//! Answers on their way to a provider: the rules that stop one, its content, and its outcome.

use crate::deliveries::{self, Delivery, Source, State};
use crate::message::{self, View};
use crate::provider_ids::ProviderId;
use crate::threads::{self, Thread};
use crate::{Db, Result, Store, Tx, consent};
use channels::{Capabilities, Cause, Outgoing, OutgoingFile};

/// A status for an id that no send returns, such as one of another program's message, goes after this time.
const EARLY_STATUS_KEPT_MS: i64 = 3_600_000;

/// The rule that forbids an answer now: [`Cause::OptedOut`] or [`Cause::WindowClosed`].
pub async fn barrier(db: &Db, thread: &Thread, capabilities: &Capabilities) -> Result<Option<Cause>> {
    if consent::is_withheld(db, thread).await? {
        return Ok(Some(Cause::OptedOut));
    }
    let is_over = |window_ms| thread.customer_at.is_none_or(|at| at + window_ms <= db.now());
    Ok(capabilities.reply_window_ms.is_some_and(is_over).then_some(Cause::WindowClosed))
}

/// Reads an answer, with the bytes of its files.
pub async fn outgoing(db: &Db, thread: &Thread, number: i64) -> Result<Outgoing> {
    let body = message::get(db, thread, View::All, number).await?.body;
    let mut files = Vec::new();
    for (position, file) in (0..).zip(body.files) {
        let bytes = message::file(db, thread, View::All, number, position).await?.whole().await?;
        files.push(OutgoingFile { name: file.name, media_type: file.media_type, bytes });
    }
    let details = thread.details(db)?;
    let id = message::place(&thread.id, number);
    Ok(Outgoing { id, to: details.reply_to, subject: details.subject, text: body.text, files })
}

/// Notes that the provider has taken an answer under these ids, with the statuses that came before.
pub async fn accept(tx: &mut Tx, thread: &Thread, number: i64, ids: &[String]) -> Result {
    let mut locked = Vec::new();
    for id in ids {
        locked.push(ProviderId::lock(tx, &thread.touchpoint, id).await?);
    }
    settle(tx, thread, number, &Delivery::of(State::Sent)).await?;
    for id in locked {
        id.bind(tx, &thread.id, number).await?;
        for status in id.take_early(tx).await? {
            deliveries::record(tx, thread, number, &status, Source::Provider).await?;
        }
    }
    Ok(())
}

/// Notes the outcome of an attempt.
pub async fn settle(tx: &mut Tx, thread: &Thread, number: i64, outcome: &Delivery) -> Result {
    let thread = threads::lock(tx, &thread.id).await?;
    // Retention may have deleted it meanwhile.
    message::get(tx, &thread, View::All, number).await?;
    deliveries::record(tx, &thread, number, outcome, Source::Job).await
}

/// Deletes the statuses that have found no message.
pub async fn expire(store: &Store) -> Result {
    store
        .write("DELETE FROM early_status WHERE came_at < $1", args![store.now() - EARLY_STATUS_KEPT_MS])
        .await
}
