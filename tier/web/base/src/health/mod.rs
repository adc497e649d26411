//! The readiness check: whether this instance can store a message and a new conversation. The cluster is not checked,
//! because customers can write while it is down.

mod bucket;
mod new_conversations;
mod outage;
mod outside_servers;

pub(crate) use new_conversations::FailingDomains;
pub use outside_servers::OutsideServers;

use crate::{Problem, Result, Tier};
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use outage::Outage;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

const PROBE_EVERY: Duration = Duration::from_secs(1);
/// A slower write makes the instance unready.
const PROBE_MAX: Duration = Duration::from_secs(4);

/// Watches the database and the bucket.
pub async fn watch(tier: Arc<Tier>) {
    tokio::join!(watch_database(&tier), bucket::watch(&tier));
}

/// Writes to the store again and again, and keeps the verdict.
async fn watch_database(tier: &Tier) {
    let mut outage: Option<Outage> = None;
    loop {
        let began = Instant::now();
        let written = probe(tier).await;
        tier.is_store_writable.store(written.is_ok(), Ordering::Relaxed);
        tier.metrics.store_writable(written.is_ok());
        let now = Instant::now();
        if let Err(cause) = written {
            let outage = outage.get_or_insert_with(|| {
                tracing::warn!(cause, "not ready: the message store takes no writes");
                Outage::new(now, now - began)
            });
            if outage.take_due_error(now) {
                tracing::error!(
                    seconds = outage.seconds(now),
                    cause,
                    "the message store takes no writes: see docs/operate/store-incidents.md"
                );
            }
        } else {
            if let Some(outage) = outage.take() {
                tracing::info!(seconds = outage.seconds(now), "the message store takes writes again");
            }
            let _ = timeout(PROBE_MAX, new_conversations::look(tier)).await;
        }
        sleep(PROBE_EVERY).await;
    }
}

async fn probe(tier: &Tier) -> std::result::Result<(), String> {
    match timeout(PROBE_MAX, tier.store.check_writable()).await {
        Ok(written) => written.map_err(|error| error.to_string()),
        Err(_) => Err(format!("a write took over {} s", PROBE_MAX.as_secs())),
    }
}

/// `GET /health`. It gives the last verdict, so it never waits for the store.
pub async fn handle(State(tier): State<Arc<Tier>>) -> Result<Response> {
    check_ready(&tier)?;
    Ok(match tier.failing_domains.count() {
        0 => "ok\n".into_response(),
        count => {
            format!("degraded: new conversations fail in {count} of the domains: see the server's log\n")
                .into_response()
        }
    })
}

fn check_ready(tier: &Tier) -> Result {
    if tier.drain.has_started() {
        return Err(Problem::stopping());
    }
    if !tier.is_store_writable.load(Ordering::Relaxed) {
        return Err(Problem::unavailable("the message store takes no writes: see the server's log"));
    }
    if tier.failing_domains.is_own_fault() {
        return Err(Problem::unavailable(
            "this instance cannot store new conversations: see the server's log",
        ));
    }
    Ok(())
}

/// Gives the verdict of `GET /health`, and false once the instance stops.
pub fn readiness(tier: &Arc<Tier>) -> impl Fn() -> bool + Send + Sync + use<> {
    let tier = Arc::downgrade(tier);
    move || tier.upgrade().is_some_and(|tier| check_ready(&tier).is_ok())
}
