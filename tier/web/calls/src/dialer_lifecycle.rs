//! Opens a dialer, keeps its settings and health up to date, and closes it.

use super::log::Entry;
use super::log_writer;
use super::party_events::PartyEvents;
use super::refusals::Refusals;
use super::shared::{PAUSE, Shared, Touchpoint, with_timeout};
use super::standbys::{self, ActivePorts};
use super::{dispatch, orphans, pbx};
use crate::Metrics;
use crate::shared::LineLoad;
use channels::Transport;
use channels::voice::{Carrier, Settings};
use messages::base::signals::Topic;
use messages::touchpoints::credentials;
use messages::touchpoints::health::{self, Kind};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use outside::form::Credentials;
use outside::{Cause, Fault};
use std::convert::Infallible;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use tokio::sync::{mpsc, watch};
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use voice::sip::Secret;
use voice::{Event, Events};
use web_base::{Problem, Result, Tier};

/// After the SIP account is changed or disabled, the dialer waits this long for a moment without calls.
const DRAIN_MAX: Duration = Duration::from_secs(300);
/// An error is recorded this often, so that it becomes a lasting one. A silent PBX's name is then resolved again.
const FAULT_EVERY: Duration = Duration::from_secs(60);
/// Time for the calls to hang up and store their ends. The dialer needs the rest of the tier's time to stop.
const CLOSE_MAX: Duration = Duration::from_secs(1);

/// A touchpoint as the store has it.
pub(super) struct Setup {
    pub(super) touchpoint_config: TouchpointConfig,
    /// `None` while it is disabled.
    pub(super) settings: Option<Settings>,
    credentials: Credentials,
}

impl Setup {
    pub(super) async fn read(tier: &Tier, touchpoint: &str) -> Result<Self> {
        with_timeout(async {
            let touchpoint_config = touchpoint_configs::get(&tier.store, touchpoint).await?;
            let touchpoint_config = touchpoint_config.ok_or_else(|| Problem::unknown("touchpoint"))?;
            let credentials = credentials::get(&tier.store, touchpoint).await?;
            Ok(Self { settings: touchpoint_config.calls(), touchpoint_config, credentials })
        })
        .await
    }

    pub(super) fn is_same_as(&self, other: &Self) -> bool {
        self.settings == other.settings && self.credentials == other.credentials
    }

    /// Whether a dialer that was opened for one serves the other.
    fn has_account_of(&self, other: &Self) -> bool {
        let account = |setup: &Self| {
            let mut settings = setup.settings.clone()?;
            settings.numbers.clear();
            settings.prefixes.clear();
            settings.barred_prefixes.clear();
            settings.calls_per_agent = 0;
            settings.music.clear();
            settings.ring_s = 0;
            settings.calls_per_second = None;
            settings.concurrent_calls = None;
            Some((setup.touchpoint_config.connector.clone(), settings))
        };
        account(self) == account(other) && self.credentials == other.credentials
    }

    /// Records whether the PBX can be used.
    pub(super) async fn record(&self, tier: &Tier, fault: Option<Fault>) -> Result {
        let is_unreachable = fault.as_ref().is_some_and(|fault| !pbx::has_working_trunk(fault.cause));
        tier.state::<Metrics>().unreachable(&self.touchpoint_config.touchpoint, is_unreachable);
        let fault = fault.map(|fault| fault.redacted(&self.credentials));
        with_timeout(async {
            let mut tx = tier.store.begin().await?;
            health::record(&mut tx, &self.touchpoint_config, Kind::Register, fault.as_ref());
            Ok(tx.commit().await?)
        })
        .await
    }
}

/// The dialer's registration at its PBX.
#[derive(Clone)]
enum Registration {
    Pending,
    Taken,
    /// The other trunk carries the calls.
    TrunkDown(Fault),
    Failed(Fault),
}

/// The receiving ends of an open dialer.
pub(super) struct Inputs {
    events: Events,
    log_entries: mpsc::Receiver<Entry>,
}

pub(super) struct DialerLifecycle<'a> {
    shared: Arc<Shared>,
    setup: &'a Setup,
    registration: watch::Sender<Registration>,
    is_enabled: AtomicBool,
}

impl<'a> DialerLifecycle<'a> {
    pub(super) async fn open(
        tier: &Arc<Tier>,
        holder: &str,
        lease_renewed_at: watch::Receiver<Instant>,
        stop: &CancellationToken,
        active_ports: &watch::Sender<ActivePorts>,
        setup: &'a Setup,
        settings: &Settings,
    ) -> std::result::Result<(Self, Inputs), Fault> {
        let touchpoint_config = setup.touchpoint_config.clone();
        let transport = touchpoint_config.connector().map(|connector| &connector.transport);
        let is_simulated = matches!(transport, Ok(Transport::Calls(Carrier::Simulated)));
        let (dialer, events) = if is_simulated {
            voice::simulated::open(&touchpoint_config.touchpoint, pbx::prefixes(settings))
        } else {
            let mut account = pbx::account(tier, &touchpoint_config).await?;
            // This comes first, since a standby on the same machine may have to give the port up.
            active_ports
                .send_replace(Some(standbys::admit(&mut account, Secret(messages::encryption::random()))));
            voice::sip::open(account).await.map_err(|fault| pbx::fault(&fault))?
        };
        let (log, log_entries) = mpsc::channel(log_writer::WAITING_MAX);
        let shared = Shared {
            tier: Arc::clone(tier),
            holder: holder.to_owned(),
            lease_renewed_at,
            dialer,
            parties: PartyEvents::default(),
            touchpoint: watch::Sender::new(Arc::new(Touchpoint {
                touchpoint_config,
                settings: settings.clone(),
            })),
            calls: TaskTracker::new(),
            slots: TaskTracker::new(),
            dial_rate: Mutex::default(),
            refusals: Mutex::default(),
            log,
            closing: CancellationToken::new(),
            stop: stop.clone(),
            is_simulated,
            lacks_media_server: AtomicBool::new(false),
            calls_without_audio: 0.into(),
            last_move_at: Mutex::new(tokio::time::Instant::now()),
        };
        let registration = watch::Sender::new(Registration::Pending);
        let inputs = Inputs { events, log_entries };
        Ok((
            Self { shared: Arc::new(shared), setup, registration, is_enabled: AtomicBool::new(true) },
            inputs,
        ))
    }

    /// Carries calls until the switchboard stops, or needs another dialer.
    pub(super) async fn serve(self, inputs: Inputs) {
        let Shared { tier, dialer, calls, closing, stop, .. } = &*self.shared;
        tokio::select! {
            () = stop.cancelled() => {}
            () = self.dispatch(inputs.events) => {}
            () = log_writer::write_all(&self.shared, inputs.log_entries, &self.setup.credentials) => {}
            never = self.hang_up_orphans() => match never {},
            () = self.follow_settings() => {}
            () = self.record_health() => {}
            never = dispatch::adopt(&self.shared) => match never {},
            never = dispatch::resume(&self.shared) => match never {},
            never = self.measure() => match never {},
        }
        closing.cancel();
        calls.close();
        let _ = timeout(CLOSE_MAX, calls.wait()).await;
        dialer.stop().await;
        tier.state::<Metrics>().load(&self.setup.touchpoint_config.touchpoint, LineLoad::default());
    }

    async fn dispatch(&self, mut events: Events) {
        while let Some(event) = events.recv().await {
            match (event.party(), event) {
                (_, Event::Arrived(arrival)) => {
                    // Its success would clear a failing registration from health.
                    if let Some(entry) = Entry::incoming(&arrival).filter(|_| !self.has_fault()) {
                        self.shared.log(entry);
                    }
                    dispatch::receive(&self.shared, arrival, self.is_enabled.load(Ordering::Relaxed));
                }
                (Some(party), event) => self.shared.parties.deliver(party, event),
                (None, Event::Unreachable(fault)) => {
                    self.registration.send_replace(Registration::Failed(pbx::fault(&fault)));
                }
                (None, Event::TrunkDown(trunk, fault)) => {
                    self.registration.send_replace(Registration::TrunkDown(pbx::trunk_fault(trunk, &fault)));
                }
                (None, Event::UnusableAudio(mismatch)) => self.shared.log(Entry::unusable_audio(mismatch)),
                (None, Event::UnknownSender(address)) => self.shared.log(Entry::unknown_sender(address)),
                (None, _) => drop(self.registration.send_replace(Registration::Taken)),
            }
        }
    }

    fn has_fault(&self) -> bool {
        matches!(*self.registration.borrow(), Registration::TrunkDown(_) | Registration::Failed(_))
    }

    fn is_failing(&self) -> bool {
        matches!(*self.registration.borrow(), Registration::Failed(_))
    }

    /// Waits until the PBX answers, since each BYE is sent only once.
    async fn hang_up_orphans(&self) -> Infallible {
        let mut registration = self.registration.subscribe();
        drop(
            registration
                .wait_for(|state| matches!(state, Registration::Taken | Registration::TrunkDown(_)))
                .await,
        );
        orphans::hang_up_all(&self.shared).await;
        std::future::pending().await
    }

    /// Passes on what needs no other dialer. Returns when another is needed, and the calls allow it.
    async fn follow_settings(&self) {
        let Shared { tier, calls, .. } = &*self.shared;
        let TouchpointConfig { touchpoint, domain, .. } = &self.setup.touchpoint_config;
        let mut changes = tier.store.subscribe(Topic::Directory(domain));
        let mut outdated_since = None;
        loop {
            if timeout(PAUSE, changes.changed()).await.is_ok() {
                match Setup::read(tier, touchpoint).await {
                    Ok(setup) => {
                        let is_outdated = !setup.has_account_of(self.setup);
                        outdated_since = is_outdated.then(|| outdated_since.unwrap_or_else(Instant::now));
                        self.take_settings(setup);
                    }
                    Err(_) => {
                        sleep(PAUSE).await;
                        changes.again();
                    }
                }
            }
            let is_useless = self.is_failing() || self.shared.refusals().are_agents_failing();
            if outdated_since
                .is_some_and(|since| calls.is_empty() || is_useless || since.elapsed() >= DRAIN_MAX)
            {
                return;
            }
        }
    }

    fn take_settings(&self, Setup { touchpoint_config, settings, .. }: Setup) {
        self.is_enabled.store(settings.is_some(), Ordering::Relaxed);
        let Some(mut settings) = settings else { return };
        // The dialer negotiates audio in the way that it was opened with, until it is replaced.
        settings.carries_audio = self.shared.touchpoint().settings.carries_audio;
        if touchpoint_config.settings != self.shared.touchpoint().touchpoint_config.settings {
            self.shared.dialer.allow(pbx::prefixes(&settings));
            // Saving has reset the touchpoint's health.
            self.registration.send_modify(|_| {});
            *self.shared.refusals() = Refusals::default();
        }
        self.shared.touchpoint.send_replace(Arc::new(Touchpoint { touchpoint_config, settings }));
    }

    /// Returns when the PBX has long been silent, and no call runs: it may have another address by now.
    async fn record_health(&self) {
        let mut registration = self.registration.subscribe();
        loop {
            let present = registration.borrow_and_update().clone();
            let fault = match present {
                Registration::Pending => {
                    let _ = registration.changed().await;
                    continue;
                }
                Registration::Taken => None,
                Registration::TrunkDown(fault) | Registration::Failed(fault) => Some(fault),
            };
            let cause = fault.as_ref().map(|fault| fault.cause);
            if self.setup.record(&self.shared.tier, fault).await.is_err() {
                sleep(PAUSE).await;
            } else if cause.is_none() {
                let _ = registration.changed().await;
            } else if timeout(FAULT_EVERY, registration.changed()).await.is_err()
                && cause == Some(Cause::PbxDown)
                && self.shared.calls.is_empty()
            {
                return;
            }
        }
    }

    async fn measure(&self) -> Infallible {
        loop {
            self.shared
                .tier
                .state::<Metrics>()
                .load(&self.setup.touchpoint_config.touchpoint, self.shared.load());
            sleep(PAUSE).await;
        }
    }
}
