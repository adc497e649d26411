//! Keeps a source's credentials, and renews them when half of their time is over. The other half bridges an outage of
//! the source.

use super::errors::Failure;
use super::source::{Issued, Source};
use crate::Clock;
use access::http::Client;
use rusty_s3::Credentials;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

const REQUEST_MAX: Duration = Duration::from_secs(4);
/// The least time between two renewals, successful or not.
const INTERVAL_MS_MIN: i64 = 5_000;

pub(super) struct RenewedCredentials {
    pub(super) source: Source,
    client: Client,
    /// `None` before the first request.
    cached: Mutex<Option<Cached>>,
    /// Held by the one caller that asks the source.
    renewal: tokio::sync::Mutex<()>,
}

#[derive(Clone)]
struct Cached {
    outcome: Result<Credentials, Failure>,
    renew_at: i64,
    /// Until then the outcome is still used while a renewal runs or fails.
    usable_until: i64,
}

impl RenewedCredentials {
    pub(super) fn new(source: Source) -> Self {
        let client = Client::for_operators(REQUEST_MAX);
        Self { source, client, cached: Mutex::default(), renewal: tokio::sync::Mutex::default() }
    }

    fn cached(&self) -> MutexGuard<'_, Option<Cached>> {
        self.cached.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn cached_if(&self, is_wanted: impl FnOnce(&Cached) -> bool) -> Option<Cached> {
        self.cached().clone().filter(is_wanted)
    }

    pub(super) async fn get(&self, clock: &Clock) -> Result<Credentials, Failure> {
        let usable = || self.cached_if(|cached| clock.now() < cached.usable_until);
        let _renewal = match (self.renewal.try_lock(), usable()) {
            (Ok(guard), _) => guard,
            (Err(_), Some(cached)) => return cached.outcome,
            (Err(_), None) => self.renewal.lock().await,
        };
        if let Some(fresh) = self.cached_if(|cached| clock.now() < cached.renew_at) {
            return fresh.outcome;
        }

        let fetched = self.source.fetch(&self.client).await;
        let earliest = clock.now() + INTERVAL_MS_MIN;
        let renewed = match (fetched, usable()) {
            (Ok(Issued { credentials, expires_at }), _) => {
                let renew_at = clock.now().midpoint(expires_at).max(earliest);
                Cached { outcome: Ok(credentials), renew_at, usable_until: expires_at }
            }
            (Err(cause), Some(former)) => {
                tracing::warn!(%cause, "the bucket's credentials were not renewed, but are still valid");
                Cached { renew_at: earliest, ..former }
            }
            (Err(failure), None) => Cached { outcome: Err(failure), renew_at: earliest, usable_until: 0 },
        };
        self.cached().insert(renewed).outcome.clone()
    }

    /// Drops credentials that the server has refused as expired.
    pub(super) fn expire(&self) {
        *self.cached() = None;
    }
}
