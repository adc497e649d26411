//! Makes a change of the cluster's configuration visible before its request is answered.
//!
//! Most reads use the store's copy of the configuration, which the follower updates a moment after the cluster. So
//! [`Cluster`] notes the last event of each change, and the request waits once, at its end, until the follower has
//! stored that event. Background work notes nothing, and does not wait.

use super::Cluster;
use crate::{Problem, Result, Tier};
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use messages::Store;
use messages::accounts::follower_position;
use messages::leases::LEASE_MS;
use messages::{Doubt, Memory};
use std::cell::RefCell;
use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::{Instant, timeout, timeout_at};

/// The longest wait of a request. It is enough for another instance to take over from a follower that has died.
pub const WAIT_MAX: Duration = Duration::from_millis(LEASE_MS as u64 + 3_000);

tokio::task_local! {
    /// The sequence number of the last event that the current request has caused, by domain.
    static LAST_EVENTS: RefCell<BTreeMap<String, u64>>;
}

/// The event of each domain for which a request has waited in vain. Until the follower has stored it, further requests
/// do not wait: a script would otherwise take [`WAIT_MAX`] for each of its changes.
#[derive(Default)]
struct OverdueEvents(Mutex<HashMap<String, u64>>);

impl Memory for OverdueEvents {
    const FORGOTTEN_AFTER: Option<Doubt> = None;
}

impl OverdueEvents {
    fn by_domain(&self) -> MutexGuard<'_, HashMap<String, u64>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Notes that the current request has changed a domain, up to the event with this sequence number.
pub(super) fn note(domain: String, sequence: u64) {
    let _ = LAST_EVENTS.try_with(|events| {
        let mut events = events.borrow_mut();
        let last = events.entry(domain).or_default();
        *last = sequence.max(*last);
    });
}

/// Runs a request's work, and returns its outcome once its changes are visible. Work that fails may have made some too.
pub async fn visibly<T>(store: &Store, work: impl Future<Output = T>) -> T {
    let work_and_wait = async {
        let outcome = work.await;
        wait_until_visible(store).await;
        outcome
    };
    LAST_EVENTS.scope(RefCell::default(), work_and_wait).await
}

/// Applies [`visibly`] to routes.
pub async fn middleware(State(tier): State<Arc<Tier>>, request: Request, next: Next) -> Response {
    visibly(&tier.store, next.run(request)).await
}

/// Waits for the changes that the current request has made so far. It never fails, because they have been made.
pub async fn wait_until_visible(store: &Store) {
    let last_events = LAST_EVENTS.try_with(RefCell::take).unwrap_or_default();
    let deadline = Instant::now() + WAIT_MAX;
    for (domain, sequence) in last_events {
        match timeout_at(deadline, wait_unless_overdue(store, &domain, sequence)).await {
            Ok(Ok(())) => {}
            Ok(Err(problem)) => {
                tracing::warn!(domain, %problem, "a change was answered without waiting for the store");
            }
            Err(_) => {
                tracing::warn!(
                    domain,
                    "a change was answered before it was visible, because the store is behind the cluster's \
                     events: see the metric follower_lag_seconds"
                );
                store.memory::<OverdueEvents>().by_domain().insert(domain, sequence);
            }
        }
    }
}

async fn wait_unless_overdue(store: &Store, domain: &str, sequence: u64) -> Result {
    let overdue_events = store.memory::<OverdueEvents>();
    let overdue = overdue_events.by_domain().get(domain).copied();
    // A cluster that was restored from a backup counts from a lower number again.
    if let Some(overdue) = overdue.filter(|overdue| *overdue <= sequence)
        && !follower_position::has_passed(store, domain, overdue).await?
    {
        return Ok(());
    }
    overdue_events.by_domain().remove(domain);
    Ok(follower_position::wait_for(store, domain, sequence).await?)
}

/// Waits until the store has every event that a domain has now, for work that cannot go on without them. The follower's
/// lag does not show this, because it is also 0 while the cluster is unreachable.
pub async fn catch_up(store: &Store, cluster: &Cluster, domain: &str, time_max: Duration) -> Result {
    let sequence = cluster.last_event(domain).await?;
    match timeout(time_max, follower_position::wait_for(store, domain, sequence)).await {
        Ok(outcome) => Ok(outcome?),
        Err(_) => {
            Err(Problem::unavailable("the store is behind the cluster's events: try again in a moment"))
        }
    }
}
