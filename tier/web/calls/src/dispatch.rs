//! The ways in which a call comes to a switchboard: from the PBX, from the store, and from a predecessor.

use super::call::Call;
use super::log::Entry;
use super::records::Record;
use super::shared::{CALLS_MAX, LEASE, PAUSE, Shared};
use messages::base::signals::Topic;
use messages::voice::calls;
use outside::Cause;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;
use voice::{Arrival, Reason};
use web_base::Result;

/// A callback that the store still shows as offered is taken and let go at this pace.
const ADOPT_EVERY: Duration = Duration::from_millis(50);

/// Starts a caller's task.
pub(super) fn receive(shared: &Arc<Shared>, arrival: Arrival, is_enabled: bool) {
    let mut call = Call::new(shared, Some(arrival.party));
    if !is_enabled {
        shared.calls.spawn(call.refuse(arrival.party, Reason::Unavailable));
    } else if shared.calls.len() >= CALLS_MAX || !call.take_slot() {
        shared.log(Entry::failure(
            Cause::CallLimit.with("a caller was turned away at the limit of concurrent calls"),
        ));
        shared.calls.spawn(call.refuse(arrival.party, Reason::Busy));
    } else {
        shared.calls.spawn(call.answer(arrival));
    }
}

/// Starts a task for each outbound call, and for each callback that is offered.
pub(super) async fn adopt(shared: &Arc<Shared>) -> Infallible {
    let touchpoint = &shared.touchpoint().touchpoint_config.touchpoint;
    let mut signals = shared.tier.store.subscribe(Topic::Calls(touchpoint)).at_most_every(ADOPT_EVERY);
    loop {
        signals.changed().await;
        match adopt_page(shared, touchpoint).await {
            Ok(0) => continue,
            Ok(_) => tokio::time::sleep(ADOPT_EVERY).await,
            Err(_) => tokio::time::sleep(PAUSE).await,
        }
        signals.again();
    }
}

async fn adopt_page(shared: &Arc<Shared>, touchpoint: &str) -> Result<usize> {
    let store = &shared.tier.store;
    let unheld = calls::unheld(store, touchpoint).await?;
    for id in &unheld {
        let thread = messages::conversations::conversation::get(store, id).await?.thread;
        let (claimed, call, id) = (Arc::clone(shared), Call::new(shared, None), id.clone());
        let (done, is_done) = tokio::sync::oneshot::channel();
        // In the call's own task: a dialer that closes meanwhile must not leave it claimed and without one.
        shared.calls.spawn(async move {
            let is_ours = Record { shared: &claimed, id: &id }.claim().await;
            let _ = done.send(());
            if is_ours == Ok(true) {
                call.run(id, &thread).await;
            }
        });
        let _ = is_done.await;
    }
    Ok(unheld.len())
}

/// Starts a task for each call with a room that a previous switchboard has left.
pub(super) async fn resume(shared: &Arc<Shared>) -> Infallible {
    // The second look finds what a predecessor has stored late.
    for pause in [Duration::ZERO, LEASE] {
        tokio::time::sleep(pause).await;
        loop {
            match resume_page(shared).await {
                Ok(0) => break,
                Ok(_) => {}
                Err(_) => tokio::time::sleep(PAUSE).await,
            }
        }
    }
    std::future::pending().await
}

async fn resume_page(shared: &Arc<Shared>) -> Result<usize> {
    let touchpoint = &shared.touchpoint().touchpoint_config.touchpoint;
    let left = calls::rooms::left_behind(&shared.tier.store, touchpoint, &shared.holder).await?;
    let mut outcome = Ok(left.len());
    for id in left {
        match (Record { shared, id: &id }).adopt().await {
            Ok(Some(adopted)) => drop(shared.calls.spawn(Call::new(shared, None).resume(id, adopted))),
            Ok(None) => {}
            Err(problem) => outcome = Err(problem),
        }
    }
    outcome
}
