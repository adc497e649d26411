//! A watermark says that all replies up to a time were delivered or read. It names no reply, so it is no proof that
//! an attempt has reached the provider. For such an attempt, it is kept until the provider confirms it.

use crate::conversations::threads::Thread;
use crate::delivery::delivery_state::StoredDelivery;
use crate::delivery::delivery_status::{self, Delivery, Source, State};
use crate::delivery::provider_ids::ProviderId;
use crate::{Result, Tx};

/// The id under which an attempt's watermarks wait. `None` unless the attempt awaits its confirmation.
fn unconfirmed_attempt(tx: &Tx, thread: &Thread, stored: &StoredDelivery) -> Option<ProviderId> {
    let left_at = stored.left_at.filter(|_| matches!(stored.state, State::Queued | State::PerhapsSent))?;
    let attempt = format!("attempt {} {} {left_at}", thread.id, stored.number);
    Some(ProviderId::new(tx, &thread.touchpoint, &attempt))
}

/// Applies a watermark to a locked thread. False if it concerns no reply.
pub(crate) async fn apply(tx: &mut Tx, thread: &Thread, until: i64, status: &Delivery) -> Result<bool> {
    let replies = delivery_status::left_until(tx, thread, until).await?;
    for reply in &replies {
        match unconfirmed_attempt(tx, thread, reply) {
            Some(attempt) => attempt.keep_early(tx, status).await?,
            None => _ = delivery_status::record(tx, thread, reply.number, status, Source::Provider).await?,
        }
    }
    Ok(!replies.is_empty())
}

/// Takes the watermarks that have waited for a reply's confirmation. Call it before that is recorded.
pub(crate) async fn take_waiting(tx: &Tx, thread: &Thread, number: i64) -> Result<Vec<Delivery>> {
    let stored = delivery_status::get(tx, thread, number).await?;
    match stored.and_then(|stored| unconfirmed_attempt(tx, thread, &stored)) {
        Some(attempt) => attempt.take_early(tx).await,
        None => Ok(Vec::new()),
    }
}
