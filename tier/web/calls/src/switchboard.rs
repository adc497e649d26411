//! One instance at a time carries a touchpoint's calls. They live in its memory, so its lease outlasts an outage of the store.

use super::dialer_lifecycle::{DialerLifecycle, Setup};
use super::shared::{LEASE, PAUSE, with_timeout};
use super::standbys::{ActivePorts, Standbys};
use crate::Metrics;
use messages::base::signals::Topic;
use messages::leases::{self, LEASE_MS, Lease, Listed};
use messages::touchpoints::touchpoint_configs::SWITCHBOARDS;
use messages::voice::calls;
use outside::Retry;
use std::collections::HashMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;
use web_base::{Problem, Result, Tier};

const RENEW: Duration = Duration::from_millis(LEASE_MS as u64 / 3);
/// A holder that cannot reach the store for this long may be the only one that cannot, and have a successor.
const UNRENEWED_MAX: Duration = Duration::from_secs(60);
/// A predecessor's calls with a room wait for our dialer during so many renewals of the lease, which take a minute.
const ADOPTION_RENEWALS: u64 = 60_000 / RENEW.as_millis() as u64;
const SWEEP_EVERY: Duration = Duration::from_secs(5);
/// The pauses before a dialer is opened again: after an error that may pass, such as a predecessor's port; and after any
/// other.
const REOPEN_SOON: Duration = Duration::from_secs(2);
const REOPEN_LATE: Duration = Duration::from_secs(60);

/// Takes each touchpoint whose lease has expired, and ends the calls that no switchboard will come for.
pub(crate) async fn take_over(tier: Arc<Tier>) {
    let mut held = HashMap::<String, JoinHandle<()>>::new();
    let mut standbys = Standbys::default();
    let (mut trusted_from, mut swept_at) = (Instant::now(), Instant::now());
    loop {
        held.retain(|_, task| !task.is_finished());
        let started_at = Instant::now();
        let has_switchboards = tier.due.has(|due| due.leases.iter().any(|kind| kind == SWITCHBOARDS));
        let lines =
            if has_switchboards { leases::list(&tier.store, SWITCHBOARDS).await } else { Ok(Vec::new()) };
        // All leases expire in an outage of the store. After one, their holders get the time to renew them.
        if lines.is_err() || started_at.elapsed() > RENEW || !tier.is_store_writable.load(Ordering::Relaxed) {
            trusted_from = Instant::now() + LEASE;
        }
        let mut free = Vec::new();
        if let Ok(mut lines) = lines {
            lines.retain(|line: &Listed<ActivePorts>| !held.contains_key(&line.subject));
            free.extend(lines.iter().filter(|line| line.is_free).map(|line| line.subject.clone()));
            let ports = lines.into_iter().map(|line| (line.subject, line.cursor.unwrap_or_default()));
            standbys.follow(&tier, ports.collect()).await;
        }
        if Instant::now() >= trusted_from {
            let mut done = take(&tier, free, &mut held, &mut standbys).await;
            if done.is_ok() && swept_at.elapsed() >= SWEEP_EVERY {
                swept_at = Instant::now();
                done = calls::interrupt_unowned(&tier.store).await.map(drop).map_err(Problem::from);
            }
            if let Err(problem) = done {
                tracing::warn!(task = "switchboards", %problem, "upkeep failed, and will be retried");
            }
        }
        sleep(PAUSE).await;
    }
}

async fn take(
    tier: &Arc<Tier>,
    free: Vec<String>,
    held: &mut HashMap<String, JoinHandle<()>>,
    standbys: &mut Standbys,
) -> Result {
    for touchpoint in free {
        let asked_at = Instant::now();
        if let Some((lease, ports)) = leases::take(&tier.store, SWITCHBOARDS, &touchpoint).await? {
            standbys.close(tier, &touchpoint).await;
            let stop = tier.stop.child_token();
            let switchboard = Switchboard {
                tier: Arc::clone(tier),
                lease,
                holder: messages::new_id(),
                renewed_at: watch::Sender::new(asked_at),
                active_ports: watch::Sender::new(ports),
                stop,
            };
            held.insert(touchpoint, tier.tasks.spawn(switchboard.run()));
        }
    }
    Ok(())
}

struct Switchboard {
    tier: Arc<Tier>,
    lease: Lease,
    /// Its name in the store's calls.
    holder: String,
    /// The time at which its last successful renewal was asked for.
    renewed_at: watch::Sender<Instant>,
    /// Each renewal stores them for the standbys. They are the predecessor's at first, so that no standby closes its port.
    active_ports: watch::Sender<ActivePorts>,
    /// The tier stops, or the lease is lost.
    stop: CancellationToken,
}

impl Switchboard {
    async fn run(self) {
        let keep_lease = async {
            if let Some(problem) = self.stop.run_until_cancelled(self.keep_lease()).await {
                tracing::warn!(touchpoint = self.lease.subject, %problem, "stopped carrying calls");
                self.stop.cancel();
            }
        };
        tokio::join!(keep_lease, self.stop.run_until_cancelled(self.end_orphans()), self.serve());
        self.tier.state::<Metrics>().unreachable(&self.lease.subject, false);
        let _ = self.lease.release(&self.tier.store).await;
    }

    /// Returns why it is lost.
    async fn keep_lease(&self) -> Problem {
        let mut pause = RENEW;
        let mut active_ports = self.active_ports.subscribe();
        loop {
            let _ = timeout(pause, active_ports.changed()).await;
            let asked_at = Instant::now();
            match with_timeout(self.renew()).await {
                Ok(()) => {
                    self.renewed_at.send_replace(asked_at);
                    pause = RENEW;
                }
                Err(problem)
                    if problem.is_transient() && self.renewed_at.borrow().elapsed() < UNRENEWED_MAX =>
                {
                    pause = PAUSE
                }
                Err(problem) => return problem,
            }
        }
    }

    async fn renew(&self) -> Result {
        let active_ports = self.active_ports.borrow().clone();
        Ok(self.lease.renew(&self.tier.store, &active_ports).await?)
    }

    /// Runs after each renewal, since a predecessor may store a call late. Without the lease it would end a successor's.
    async fn end_orphans(&self) {
        let touchpoint = &self.lease.subject;
        let mut renewals = self.renewed_at.subscribe();
        for renewal in 0_u64.. {
            let ended = if renewal < ADOPTION_RENEWALS {
                calls::interrupt_roomless_orphans(&self.tier.store, touchpoint, &self.holder).await
            } else {
                calls::interrupt_orphans(&self.tier.store, touchpoint, &self.holder).await
            };
            if let Ok(calls @ 1..) = ended {
                tracing::warn!(touchpoint, calls, "ended the calls of a former switchboard");
            }
            // A renewal from before a stall or a freeze proves nothing.
            let checked_at = Instant::now();
            let _ = renewals.wait_for(|at| *at > checked_at && at.elapsed() < LEASE).await;
        }
    }

    /// Keeps a dialer open while the touchpoint is enabled.
    async fn serve(&self) {
        while !self.stop.is_cancelled() {
            match self.stop.run_until_cancelled(Setup::read(&self.tier, &self.lease.subject)).await {
                Some(Ok(setup)) => self.serve_with(&setup).await,
                _ => drop(self.stop.run_until_cancelled(sleep(PAUSE)).await),
            }
        }
    }

    async fn serve_with(&self, setup: &Setup) {
        let Some(settings) = &setup.settings else {
            self.tier.state::<Metrics>().unreachable(&self.lease.subject, false);
            self.active_ports.send_if_modified(|ports| ports.take().is_some());
            return self.await_change(setup, REOPEN_LATE).await;
        };
        let opening = DialerLifecycle::open(
            &self.tier,
            &self.holder,
            self.renewed_at.subscribe(),
            &self.stop,
            &self.active_ports,
            setup,
            settings,
        );
        match self.stop.run_until_cancelled(opening).await {
            Some(Ok((opening, inputs))) => opening.serve(inputs).await,
            Some(Err(fault)) => {
                let pause = if fault.cause.retry() == Retry::AfterFix { REOPEN_LATE } else { REOPEN_SOON };
                // The next attempt records it, if this one cannot.
                let _ = setup.record(&self.tier, Some(fault)).await;
                self.await_change(setup, pause).await;
            }
            None => {}
        }
    }

    /// Returns when the touchpoint has other settings or credentials, or after a pause.
    async fn await_change(&self, former: &Setup, pause: Duration) {
        let mut changes = self.tier.store.subscribe(Topic::Directory(&former.touchpoint_config.domain));
        let change = async {
            loop {
                changes.changed().await;
                if !Setup::read(&self.tier, &self.lease.subject)
                    .await
                    .is_ok_and(|setup| setup.is_same_as(former))
                {
                    return;
                }
            }
        };
        self.stop.run_until_cancelled(timeout(pause, change)).await;
    }
}
