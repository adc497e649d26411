//! Listens for messages at touchpoints without a webhook, such as mailboxes. One instance at a time does so for each.

use super::jobs::retry;
use crate::providers::Opened;
use async_trait::async_trait;
use channels::Sink;
use channels::incoming::Event;
use messages::base::signals::Topic;
use messages::delivery::ingest;
use messages::leases::{self, LEASE_MS, Lease};
use messages::touchpoints::credentials;
use messages::touchpoints::health::{self, Kind};
use messages::touchpoints::touchpoint_configs::{self, LISTENERS, TouchpointConfig};
use messages::{Patience, transact};
use outside::{Fault, Retry};
use std::collections::HashMap;
use std::convert::Infallible;
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::task::JoinHandle;
use web_base::problem::store_fault;
use web_base::{Problem, Result, Tier};

const RENEW: Duration = Duration::from_millis(LEASE_MS as u64 / 3);
const PAUSE_MAX_MS: i64 = 30_000;
/// Providers lock an account after many wrong sign-ins.
const SETUP_PAUSE_MAX_MS: i64 = 300_000;

/// This instance's listeners, by touchpoint.
#[derive(Default)]
pub(super) struct Listeners(Mutex<HashMap<String, JoinHandle<()>>>);

impl Listeners {
    fn running(&self) -> MutexGuard<'_, HashMap<String, JoinHandle<()>>> {
        let mut tasks = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        tasks.retain(|_, task| !task.is_finished());
        tasks
    }
}

/// Starts to listen at each touchpoint whose lease has expired.
pub(super) async fn take_over(tier: Arc<Tier>, listeners: Arc<Listeners>) -> Result {
    if !tier.due.has_free_lease(LISTENERS) {
        return Ok(());
    }
    for touchpoint in leases::free(&tier.store, LISTENERS).await? {
        // A busy store delays renewals. A second listener here would only sign in again, and end the first.
        if listeners.running().contains_key(&touchpoint) {
            continue;
        }
        let Some((lease, cursor)) = leases::take(&tier.store, LISTENERS, &touchpoint).await? else {
            continue;
        };
        let listener = Listener {
            tier: Arc::clone(&tier),
            lease,
            cursor: Mutex::new(cursor),
            failures: AtomicI64::new(0),
        };
        listeners.running().insert(touchpoint, tier.tasks.spawn(listener.run()));
    }
    Ok(())
}

struct Listener {
    tier: Arc<Tier>,
    lease: Lease,
    /// It is stored with each renewal of the lease. A successor reads a little again, and `ingest` drops the repeats.
    cursor: Mutex<String>,
    /// Attempts in a row without a success.
    failures: AtomicI64,
}

impl Listener {
    async fn run(self) {
        let problem = tokio::select! {
            () = self.tier.stop.cancelled() => None,
            Err(problem) = self.keep_lease() => Some(problem),
            Err(problem) = self.listen() => Some(problem),
        };
        match problem {
            // The rest of the lease is the pause before the next attempt.
            Some(problem) => tracing::warn!(touchpoint = self.lease.subject, %problem, "stopped listening"),
            None if self.renew().await.is_ok() => drop(self.lease.release(&self.tier.store).await),
            None => {}
        }
    }

    fn cursor(&self) -> String {
        self.cursor.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// The renewals of hundreds of mailboxes share their commits.
    async fn renew(&self) -> Result {
        let renewed = transact!(self.tier.store, |tx| {
            tx.patience = Patience::Long;
            self.lease.advance(tx, &self.cursor(), 0).await
        });
        Ok(renewed.await?)
    }

    async fn keep_lease(&self) -> Result<Infallible> {
        loop {
            tokio::time::sleep(RENEW).await;
            self.renew().await?;
        }
    }

    async fn touchpoint_config(&self) -> Result<TouchpointConfig> {
        touchpoint_configs::get(&self.tier.store, &self.lease.subject)
            .await?
            .ok_or_else(|| Problem::unknown("touchpoint"))
    }

    async fn listen(&self) -> Result<Infallible> {
        loop {
            let touchpoint_config = self.touchpoint_config().await?;
            let opened = Opened::of(&self.tier, &touchpoint_config).await?;
            tokio::select! {
                ended = self.attempt(&touchpoint_config, &opened) => ended?,
                changed = self.changed(&touchpoint_config, &opened) => changed?,
            }
        }
    }

    /// Listens until that fails, and pauses.
    async fn attempt(&self, touchpoint_config: &TouchpointConfig, opened: &Opened) -> Result {
        let failures_before = self.failures.fetch_add(1, Ordering::Relaxed);
        let fault = opened.redact(
            opened.provider.listen(&self.cursor(), &Intake { listener: self, touchpoint_config }).await,
        );
        let failures = self.failures.load(Ordering::Relaxed);
        // Servers end good sessions now and then.
        if failures > failures_before || fault.wait_ms > 0 {
            self.log(touchpoint_config, Some(&fault)).await?;
        }
        let pause_max_ms =
            if fault.cause.retry() == Retry::AfterFix { SETUP_PAUSE_MAX_MS } else { PAUSE_MAX_MS };
        let pause_ms = retry::pause_ms(failures + 1, pause_max_ms).max(retry::asked_ms(&fault));
        tokio::time::sleep(Duration::from_millis(pause_ms.unsigned_abs())).await;
        Ok(())
    }

    /// Returns when the touchpoint has other settings or credentials.
    async fn changed(&self, touchpoint_config: &TouchpointConfig, opened: &Opened) -> Result {
        let mut changes = self.tier.store.subscribe(Topic::Directory(&touchpoint_config.domain));
        loop {
            changes.changed().await;
            if self.touchpoint_config().await?.settings != touchpoint_config.settings
                || credentials::get(&self.tier.store, &touchpoint_config.touchpoint).await?
                    != opened.credentials
            {
                self.failures.store(0, Ordering::Relaxed);
                return Ok(());
            }
        }
    }

    async fn log(&self, touchpoint_config: &TouchpointConfig, fault: Option<&Fault>) -> messages::Result {
        let mut tx = self.tier.store.begin().await?;
        health::record(&mut tx, touchpoint_config, Kind::Receive, fault);
        tx.commit().await
    }
}

struct Intake<'a> {
    listener: &'a Listener,
    touchpoint_config: &'a TouchpointConfig,
}

#[async_trait]
impl Sink for Intake<'_> {
    fn account(&self) -> &str {
        &self.touchpoint_config.account
    }

    async fn take(&self, events: Vec<Event>, cursor: String) -> std::result::Result<(), Fault> {
        let Self { listener, touchpoint_config } = self;
        ingest::take_all(&listener.tier.store, touchpoint_config, events).await.map_err(store_fault)?;
        *listener.cursor.lock().unwrap_or_else(PoisonError::into_inner) = cursor;
        listener.failures.store(0, Ordering::Relaxed);
        listener.log(touchpoint_config, None).await.map_err(store_fault)
    }
}
