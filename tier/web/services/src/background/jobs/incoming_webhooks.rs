//! The jobs that work on stored webhooks.

use crate::providers::Opened;
use channels::VerifiedWebhook;
use messages::base::jobs::{self, failures};
use messages::delivery::outbox::Job;
use messages::delivery::{ingest, stored_webhooks};
use messages::touchpoints::health::{self, Kind, Measurement};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::transact;
use outside::Cause;
use web_base::{Problem, Result, Tier};

/// The time for which a reaction, an edit or a deletion waits for its message. After that it is shown by itself.
const EARLY_MAX_MS: i64 = 60_000;
const EARLY_PAUSE_MIN_MS: i64 = 200;

/// Stores a webhook's events. One that cannot be stored goes to the failures, and is kept for a retry.
pub(crate) async fn read(tier: &Tier, job: &Job, id: &str) -> Result {
    let store = &tier.store;
    let found = touchpoint_configs::get(store, &job.place.destination)
        .await?
        .zip(stored_webhooks::get(store, id).await?);
    let waited_ms = store.now() - job.created_at;
    let is_complete = match &found {
        Some((touchpoint_config, arrival)) => {
            take_in(tier, touchpoint_config, arrival, waited_ms < EARLY_MAX_MS).await
        }
        None => Ok(true),
    };
    let fault = match is_complete {
        Ok(true) => None,
        Ok(false) => return Ok(jobs::postpone(store, job, waited_ms.max(EARLY_PAUSE_MIN_MS)).await?),
        Err(problem) if problem.is_transient() => return Err(problem),
        Err(problem) => Some(Cause::Unreadable.with(problem)),
    };
    let Some(fault) = fault else {
        found.iter().for_each(|(config, _)| {
            health::count_success(store, config, Kind::Receive, Measurement::default())
        });
        let finished = transact!(store, |tx| {
            stored_webhooks::delete(tx, id).await?;
            jobs::finish(tx, job).await
        });
        return Ok(finished.await?);
    };
    let mut tx = store.begin().await?;
    if let Some((touchpoint_config, _)) = &found {
        health::record(&mut tx, touchpoint_config, Kind::Receive, Some(&fault));
    }
    failures::give_up(&tx, job, &fault.anonymous().job_error()).await?;
    Ok(tx.commit().await?)
}

/// False if some events have to wait.
async fn take_in(
    tier: &Tier,
    touchpoint_config: &TouchpointConfig,
    arrival: &VerifiedWebhook,
    may_wait: bool,
) -> Result<bool> {
    let opened = Opened::of(tier, touchpoint_config).await?;
    let events = opened.events(arrival).map_err(|fault| Problem::invalid(fault.detail))?;
    let store = tier.store.replaying(tier.store.replay_of(arrival.came_at));
    if may_wait {
        return Ok(ingest::take_all_in_order(&store, touchpoint_config, events).await?);
    }
    ingest::take_all(&store, touchpoint_config, events).await?;
    Ok(true)
}
