//! Records the attempts to send a reply through a provider, and their outcomes.

use crate::base::jobs::JobError;
use crate::base::refusals;
use crate::cases::undelivered;
use crate::content::message::{self, Mark, View};
use crate::conversations::conversation;
use crate::conversations::threads::{self, Thread};
use crate::customers::opt_outs;
use crate::delivery::delivery_status::{self, Delivery, Recorded, Source, State};
use crate::delivery::outbox::{self, Task};
use crate::delivery::provider_ids::{self, ProviderId};
use crate::delivery::{reply_window, watermarks};
use crate::touchpoints::provider_watch;
use crate::{DAY_MS, Result, Store, Tx};
use outside::{Cause, Fault};

/// A status for an id that no send returns, such as one of another program's message, goes after this time.
const EARLY_STATUS_KEPT_MS: i64 = 3_600_000;

/// Records a state, and returns whether it is new. A failure also reaches the message's case.
async fn record(tx: &mut Tx, thread: &Thread, number: i64, new: &Delivery, source: Source) -> Result<bool> {
    let recorded = delivery_status::record(tx, thread, number, new, source).await?;
    if recorded == Recorded::Failure {
        undelivered::follow(tx, thread, number, &new.cause).await?;
    }
    Ok(recorded != Recorded::Nothing)
}

/// Records that an attempt starts. It fails after an opt-out that this instance's cache does not have yet.
pub async fn record_attempt(tx: &mut Tx, thread: &Thread, number: i64) -> Result {
    let thread = threads::lock(tx, &thread.id).await?;
    let answers_keyword =
        message::get(tx, &thread, View::All, number).await?.body.marks.contains(&Mark::Keyword);
    if !answers_keyword && opt_outs::is_withheld_at_commit(tx, &thread).await? {
        return Err(refusals::reply_forbidden(Cause::OptedOut));
    }
    delivery_status::note_attempt(tx, &thread, number).await
}

/// Records that the provider has taken a reply under these ids. A status may have come before.
pub async fn accept(tx: &mut Tx, thread: &Thread, number: i64, ids: &[String]) -> Result {
    let mut locked = Vec::new();
    for id in ids {
        locked.push(ProviderId::lock(tx, &thread.touchpoint, id).await?);
    }
    let thread = threads::lock(tx, &thread.id).await?;
    // Retention may have deleted it meanwhile.
    message::get(tx, &thread, View::All, number).await?;
    confirm(tx, &thread, number, &Delivery::of(State::Sent)).await?;
    for id in locked {
        id.bind(tx, &thread.id, number).await?;
        for status in id.take_early(tx).await? {
            report(tx, &thread, number, &status).await?;
        }
    }
    let left_at = delivery_status::get(tx, &thread, number).await?.and_then(|stored| stored.left_at);
    if let Some(left_at) = left_at.filter(|_| !ids.is_empty()) {
        provider_watch::expect_webhook(tx, &thread.touchpoint, left_at);
    }
    Ok(())
}

/// Records the provider's refusal of an attempt, and what it says of the customer.
pub async fn refuse(tx: &mut Tx, thread: &Thread, number: i64, state: State, fault: &Fault) -> Result {
    settle(tx, thread, number, &Delivery::after(state, fault)).await?;
    let refused = message::get(tx, thread, View::All, number).await?;
    match fault.cause {
        Cause::OptedOut => opt_outs::set(tx, &thread.address, false, refused.head.sent_at).await,
        Cause::WindowClosed => reply_window::close(tx, thread, &refused).await,
        _ => Ok(()),
    }
}

/// Records a provider's status for a reply in a locked thread, and returns whether it is new. A failure that no agent
/// will see goes to the administrators.
pub(crate) async fn report(tx: &mut Tx, thread: &Thread, number: i64, status: &Delivery) -> Result<bool> {
    if status.state != State::Failed {
        return confirm(tx, thread, number, status).await;
    }
    if !record(tx, thread, number, status, Source::Provider).await? {
        return Ok(false);
    }
    let refused = message::get(tx, thread, View::All, number).await?;
    if status.cause == Cause::WindowClosed.word() {
        reply_window::close(tx, thread, &refused).await?;
    }
    let head = &refused.head;
    if !thread.is_open_for(&head.conversation) && !refused.is_automatic() {
        let job_error = JobError { cause: status.cause.clone(), detail: status.detail.clone() };
        outbox::fail(tx, &conversation::get(tx, &head.conversation).await?, Task::Send(number), &job_error)
            .await?;
    }
    Ok(true)
}

/// Records a status which shows that the provider has the reply, and returns whether it is new.
async fn confirm(tx: &mut Tx, thread: &Thread, number: i64, status: &Delivery) -> Result<bool> {
    let watermarks = watermarks::take_waiting(tx, thread, number).await?;
    let is_news = record(tx, thread, number, status, Source::Provider).await?;
    for watermark in &watermarks {
        record(tx, thread, number, watermark, Source::Provider).await?;
    }
    Ok(is_news)
}

/// Records the outcome of an attempt.
pub async fn settle(tx: &mut Tx, thread: &Thread, number: i64, outcome: &Delivery) -> Result {
    let thread = threads::lock(tx, &thread.id).await?;
    // Retention may have deleted it meanwhile.
    message::get(tx, &thread, View::All, number).await?;
    record(tx, &thread, number, outcome, Source::Job).await.map(drop)
}

/// Deletes the statuses that have found no message, old ids, and the counts of old automatic replies.
pub async fn expire(store: &Store) -> Result {
    provider_ids::expire(store).await?;
    crate::accounts::daily_limits::expire(store).await?;
    store.write("DELETE FROM auto_reply WHERE sent_at < $1", args![store.now() - DAY_MS]).await?;
    store
        .write("DELETE FROM early_status WHERE came_at < $1", args![store.now() - EARLY_STATUS_KEPT_MS])
        .await
}
