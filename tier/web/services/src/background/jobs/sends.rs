//! The jobs that send replies to providers.

use super::{follow_ups, retry};
use crate::providers::{Opened, file_links};
use channels::{Capabilities, memory_budget};
use messages::base::jobs::{self, failures, throttle};
use messages::content::message::Mark;
use messages::content::pictures;
use messages::conversations::threads::{self, Thread};
use messages::delivery::delivery_status::{Delivery, State};
use messages::delivery::outbox::Job;
use messages::delivery::outgoing_reply::OutgoingReply;
use messages::delivery::sending;
use messages::fair_pool::Pool;
use messages::touchpoints::health::{self, Kind, Measurement};
use messages::touchpoints::rate_limits;
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::{DAY_MS, Patience, Store, Tx, transact};
use outside::{Cause, Fault, Retry, Scope};
use web_base::{Result, Tier};

/// Age at which a reply is given up.
const GIVE_UP_AFTER_MS: i64 = DAY_MS;
/// The same while the account waits for an administrator or for a new quota. It outlasts a weekend.
const ACCOUNT_GIVE_UP_AFTER_MS: i64 = 4 * DAY_MS;
const PAUSE_MAX_MS: i64 = 300_000;
/// The files that an instance has in memory for sends.
static FILES_MIB: Pool = Pool::new(memory_budget::SHARES);

type Outcome = std::result::Result<Vec<String>, Fault>;

/// Sends a reply. Then it ends the job, puts it back, or gives it up.
pub(crate) async fn send(tier: &Tier, store: &Store, job: &mut Job, number: i64) -> Result {
    let thread = threads::get(store, &job.place.thread.clone().into()).await?;
    let Some(touchpoint_config) = touchpoint_configs::get(store, &thread.touchpoint).await? else {
        return end_unsent(tier, job, &thread, number, Cause::Rejected.with("the touchpoint was deleted"))
            .await;
    };
    let reply = OutgoingReply::read(store, &thread, number).await?;
    if reply.has_left() {
        return retry::never(store, job).await;
    }
    if job.may_be_sent {
        return end_unsent(tier, job, &thread, number, Cause::NoAnswer.with("the attempt was cut short"))
            .await;
    }
    if let Some(rate) = touchpoint_config.line().customer_rate
        && let Some(wait_ms) = rate_limits::customer_wait_ms(store, rate, &thread).await?
    {
        return Ok(jobs::postpone(store, job, wait_ms).await?);
    }
    if let Some(cause) = reply.restriction(store, &touchpoint_config, &thread).await? {
        return end_unsent(tier, job, &thread, number, cause.with("")).await;
    }
    let answers_keyword = reply.body().marks.contains(&Mark::Keyword);
    let began_at = store.now();
    let outcome = attempt(tier, job, &touchpoint_config, &thread, number, reply).await?;
    let measurement = Measurement::since(store, began_at);
    // The provider has clearly refused it, so it can be sent again.
    job.may_be_sent &= !outcome.as_ref().is_err_and(|fault| fault.cause != Cause::NoAnswer);

    let fault = match outcome {
        Ok(ids) => {
            // A success after a failure shows at once.
            let is_recovery = job.attempts > 1;
            if !is_recovery {
                health::count_success(store, &touchpoint_config, Kind::Send, measurement.clone());
            }
            let accepted = transact!(tier.store, |tx| {
                tx.patience = Patience::Long;
                if is_recovery {
                    health::record_measured(tx, &touchpoint_config, Kind::Send, None, measurement.clone());
                }
                sending::accept(tx, &thread, number, &ids).await?;
                jobs::finish(tx, job).await
            });
            return Ok(accepted.await?);
        }
        Err(fault) => fault,
    };
    let mut tx = store.begin().await?;
    health::record_measured(&mut tx, &touchpoint_config, Kind::Send, Some(&fault), measurement);
    let give_up_after_ms =
        if fault.cause.alerts_at_once() { ACCOUNT_GIVE_UP_AFTER_MS } else { GIVE_UP_AFTER_MS };
    let is_too_old = tx.now() - job.created_at >= give_up_after_ms;
    let state = state_after(&fault, &touchpoint_config.connector()?.capabilities, is_too_old);
    sending::refuse(&mut tx, &thread, number, state, &fault).await?;
    let is_ours = match state {
        State::Queued => {
            retry::later(&tx, job, &fault, retry::pause_after(&fault, job, PAUSE_MAX_MS)).await?
        }
        // A provider that blocks the customer by itself has also confirmed that.
        State::Failed if answers_keyword && fault.cause == Cause::OptedOut => {
            jobs::finish(&tx, job).await.map(|()| true)?
        }
        State::Failed if fault.cause.retry() != Retry::Never || !is_attended(&tx, job).await? => {
            failures::give_up(&tx, job, &fault.job_error()).await?
        }
        _ => jobs::finish(&tx, job).await.map(|()| true)?,
    };
    if !is_ours {
        return Ok(());
    }
    if fault.cause.scope() == Scope::Account && fault.wait_ms > 0 {
        throttle::pause(&tx, &touchpoint_config.touchpoint, tx.now() + retry::asked_ms(&fault)).await?;
    }
    Ok(tx.commit().await?)
}

async fn attempt(
    tier: &Tier,
    job: &mut Job,
    touchpoint_config: &TouchpointConfig,
    thread: &Thread,
    number: i64,
    reply: OutgoingReply,
) -> Result<Outcome> {
    let opened = Opened::of(tier, touchpoint_config).await?;
    let mib = memory_budget::mib(reply.file_bytes());
    let _room = FILES_MIB.take(&touchpoint_config.account, &touchpoint_config.touchpoint, mib).await;
    let mut outgoing = reply.load(&tier.store, thread).await?;
    for file in &mut outgoing.files {
        file.link = file_links::address(tier, &thread.id, number, file);
    }
    for card in outgoing.cards.iter_mut().filter(|card| !card.picture.is_empty()) {
        card.picture = format!("{}{}", tier.customers_url(), pictures::path(&card.picture));
    }
    let departure = match opened.provider.prepare(outgoing).await {
        Ok(departure) => departure,
        Err(fault) => return Ok(Err(opened.redact(fault))),
    };
    let is_marked = !touchpoint_config.connector()?.capabilities.repeats_are_safe;
    transact!(tier.store, |tx| {
        tx.patience = Patience::Short;
        sending::record_attempt(tx, thread, number).await?;
        if is_marked { jobs::mark_sending(tx, job).await } else { Ok(()) }
    })
    .await?;
    job.may_be_sent = is_marked;
    let outcome = departure.await.map_err(|fault| opened.redact(fault));
    follow_ups::start(tier, touchpoint_config, &opened);
    Ok(outcome)
}

fn state_after(fault: &Fault, capabilities: &Capabilities, is_too_old: bool) -> State {
    match fault.cause {
        Cause::NoAnswer if !capabilities.repeats_are_safe => State::PerhapsSent,
        cause if cause.retry() == Retry::Never || is_too_old => State::Failed,
        _ => State::Queued,
    }
}

/// Ends a job without an attempt.
async fn end_unsent(tier: &Tier, job: &Job, thread: &Thread, number: i64, fault: Fault) -> Result {
    let state = if job.may_be_sent { State::PerhapsSent } else { State::Failed };
    let mut tx = tier.store.begin().await?;
    sending::settle(&mut tx, thread, number, &Delivery::after(state, &fault)).await?;
    if state == State::Failed && !is_attended(&tx, job).await? {
        failures::give_up(&tx, job, &fault.job_error()).await?;
    } else {
        jobs::finish(&tx, job).await?;
    }
    Ok(tx.commit().await?)
}

/// Whether an agent will see a reply's failure. If not, administrators get it.
async fn is_attended(tx: &Tx, job: &Job) -> Result<bool> {
    let thread = threads::get(tx, &job.place.thread.clone().into()).await?;
    Ok(thread.is_open_for(&job.place.subject.clone().into()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_send_is_repeated_only_where_that_is_safe_and_can_help() {
        for (cause, repeats_are_safe, is_too_old, expected) in [
            (Cause::NoAnswer, false, false, State::PerhapsSent),
            (Cause::NoAnswer, false, true, State::PerhapsSent),
            (Cause::NoAnswer, true, false, State::Queued),
            (Cause::ProviderDown, false, false, State::Queued),
            (Cause::ProviderDown, false, true, State::Failed),
            (Cause::Credentials, false, false, State::Queued),
            (Cause::Unregistered, false, false, State::Queued),
            (Cause::NoRecipient, true, false, State::Failed),
        ] {
            let capabilities = Capabilities { repeats_are_safe, ..Capabilities::PLAIN };
            assert_eq!(state_after(&cause.with(""), &capabilities, is_too_old), expected, "{cause:?}");
        }
    }
}
