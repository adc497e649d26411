//! The state that the calls of one open dialer share.

use super::dial_rate::{DEFAULT_CALLS_PER_SECOND, DialRate};
use super::log::Entry;
use super::party_events::PartyEvents;
use super::refusals::Refusals;
use channels::voice::Settings;
use messages::accounts::cluster_config;
use messages::leases::LEASE_MS;
use messages::staff::phones;
use messages::touchpoints::health::{self, Kind};
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use outside::Cause;
use std::sync::atomic::{AtomicBool, AtomicU32};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use tokio::sync::{mpsc, watch};
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;
use voice::Dialer;
use web_base::{Problem, Result, Tier};

/// Further callers hear that the line is busy. A call may have four parties: customer, music, owner and colleague.
pub(super) const CALLS_MAX: usize = voice::PARTIES_MAX / 4;
/// Time for which a renewal of the switchboard's lease rules out a successor.
pub(super) const LEASE: Duration = Duration::from_millis(LEASE_MS as u64);
/// Time for one attempt at the store or the cluster.
const ATTEMPT_MAX: Duration = Duration::from_secs(10);
/// The pause between attempts while the store or the cluster is unavailable.
pub(super) const PAUSE: Duration = Duration::from_millis(500);

/// A touchpoint that is enabled.
pub(super) struct Touchpoint {
    pub(super) touchpoint_config: TouchpointConfig,
    pub(super) settings: Settings,
}

pub(super) struct Shared {
    pub(super) tier: Arc<Tier>,
    /// The switchboard's name in the store.
    pub(super) holder: String,
    pub(super) lease_renewed_at: watch::Receiver<Instant>,
    pub(super) dialer: Arc<dyn Dialer>,
    pub(super) parties: PartyEvents,
    /// As it was last enabled.
    pub(super) touchpoint: watch::Sender<Arc<Touchpoint>>,
    pub(super) calls: TaskTracker,
    /// Has a token for each call that counts towards the limit of concurrent calls.
    pub(super) slots: TaskTracker,
    pub(super) dial_rate: Mutex<DialRate>,
    pub(super) refusals: Mutex<Refusals>,
    pub(super) log: mpsc::Sender<Entry>,
    /// The dialer is about to stop.
    pub(super) closing: CancellationToken,
    /// The switchboard stops too, so another one will follow.
    pub(super) stop: CancellationToken,
    pub(super) is_simulated: bool,
    /// Whether the touchpoint's health says that a call has found no media server.
    pub(super) lacks_media_server: AtomicBool,
    /// The calls in a row from whose customers no audio has arrived.
    pub(super) calls_without_audio: AtomicU32,
    /// The latest time at which a call is to leave a media server that drains.
    pub(super) last_move_at: Mutex<tokio::time::Instant>,
}

/// How busy a line is.
#[derive(Clone, Copy, Default)]
pub(super) struct LineLoad {
    pub(super) calls: usize,
    pub(super) parties: usize,
    /// These two are parts of its limits.
    pub(super) calls_part: f64,
    pub(super) dialling_part: f64,
}

impl Shared {
    pub(super) fn touchpoint(&self) -> Arc<Touchpoint> {
        Arc::clone(&self.touchpoint.borrow())
    }

    pub(super) fn load(&self) -> LineLoad {
        let settings = &self.touchpoint().settings;
        let calls_max = settings.concurrent_calls.map_or(CALLS_MAX, |limit| limit as usize);
        let calls_per_second = settings.calls_per_second.unwrap_or(DEFAULT_CALLS_PER_SECOND);
        LineLoad {
            calls: self.calls.len(),
            parties: self.dialer.parties(),
            calls_part: self.slots.len() as f64 / calls_max as f64,
            dialling_part: self.dial_rate().recent(Instant::now()) as f64 / f64::from(calls_per_second),
        }
    }

    pub(super) fn dial_rate(&self) -> MutexGuard<'_, DialRate> {
        self.dial_rate.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn refusals(&self) -> MutexGuard<'_, Refusals> {
        self.refusals.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn last_move_at(&self) -> MutexGuard<'_, tokio::time::Instant> {
        self.last_move_at.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// An agent's number; empty if there is none.
    pub(super) async fn phone_of(&self, agent: &str) -> Result<String> {
        with_timeout(async { Ok(phones::get(&self.tier.store, agent).await?.unwrap_or_default().normal) })
            .await
    }

    /// Counts a call until the token is dropped. `None` at the limit of concurrent calls.
    pub(super) fn take_slot(&self) -> Option<TaskTrackerToken> {
        let slot = self.slots.token();
        let limit = self.touchpoint().settings.concurrent_calls;
        limit.is_none_or(|limit| self.slots.len() <= limit as usize).then_some(slot)
    }

    /// Returns at once while the lease is valid. Otherwise it awaits a renewal, for one attempt's time at most.
    pub(super) async fn await_valid_lease(&self) {
        let mut renewals = self.lease_renewed_at.clone();
        let _ = timeout(ATTEMPT_MAX, renewals.wait_for(|renewed_at| renewed_at.elapsed() < LEASE)).await;
    }

    pub(super) fn log(&self, entry: Entry) {
        let _ = self.log.try_send(entry);
    }

    /// Notes in the touchpoint's log why an agent gets no calls.
    pub(super) async fn note_no_phone(&self, agent: &str) -> Result {
        let mut tx = self.tier.store.begin().await?;
        let fault = Cause::NoPhone.with(cluster_config::name(&tx, agent).await?);
        health::record(&mut tx, &self.touchpoint().touchpoint_config, Kind::Ring, Some(&fault));
        Ok(tx.commit().await?)
    }
}

/// Bounds the wait for a store that has stalled.
pub(super) async fn with_timeout<T>(attempt: impl Future<Output = Result<T>>) -> Result<T> {
    timeout(ATTEMPT_MAX, attempt).await.map_err(Problem::unavailable)?
}

/// Retries through an outage, until the time limit or until the tier stops.
pub(super) async fn retry_for<T, F: Future<Output = Result<T>>>(
    tier: &Tier,
    time_max: Duration,
    attempt: impl Fn() -> F,
) -> Result<T> {
    let started_at = Instant::now();
    loop {
        match with_timeout(attempt()).await {
            Err(problem)
                if problem.is_transient() && started_at.elapsed() < time_max && !tier.stop.is_cancelled() =>
            {
                sleep(PAUSE).await;
            }
            outcome => return outcome,
        }
    }
}
