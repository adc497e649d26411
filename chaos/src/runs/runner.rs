//! Runs a plan: verifies the steady state, injects the faults, and verifies the steady state again.

use super::installation::Installation;
use crate::checks::alerts::Prometheus;
use crate::checks::cluster;
use crate::checks::timeline::{Cause, Timeline};
use crate::connection::Access;
use crate::faults::duration::Hold;
use crate::loads::probe::Probe;
use crate::scenario::{Fault, Plan, Span};
use anyhow::{Result, bail};
use futures::future::join_all;
use simulator::centre::Remote;
use std::cell::{OnceCell, RefCell};
use std::convert::Infallible;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep, sleep_until, timeout};
use tokio_util::sync::CancellationToken;

const COLLECT_EVERY: Duration = Duration::from_millis(200);
const MEMBERS_EVERY: Duration = Duration::from_millis(500);
const ALERTS_EVERY: Duration = Duration::from_secs(2);

/// The reason why a run has not come to its end.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Halt {
    Interrupted,
    Aborted(String),
    /// A fault could not be caused, or not be undone.
    Failed(String),
}

/// A fault that has started.
pub struct InjectedFault<'a> {
    pub fault: &'a Fault,
    pub began: Instant,
    /// The time in which it surely had its effect.
    pub in_force: Range<Instant>,
    pub ended: Instant,
}

/// The things that happened in a run.
pub struct RunLog<'a> {
    /// The moment at which the steady state had held.
    pub zero: Instant,
    pub injected: Vec<InjectedFault<'a>>,
    pub halt: Option<Halt>,
    /// The troubles that kept the steady state from returning.
    pub unsteady: Option<String>,
}

pub struct Runner<'a> {
    pub plan: &'a Plan,
    pub installation: &'a Installation,
    pub access: &'a Access,
    pub probes: Vec<Arc<Probe>>,
    pub centre: Option<Remote>,
    pub prometheus: Option<&'a Prometheus>,
    /// Cancelled by Ctrl-C, or by a halt.
    pub stop: CancellationToken,
    pub state: State<'a>,
}

pub struct State<'a> {
    pub timeline: RefCell<Timeline>,
    zero: OnceCell<Instant>,
    halt: OnceCell<Halt>,
    in_force: RefCell<Vec<&'a Fault>>,
    /// The last reason why the installation was not whole.
    missing: RefCell<String>,
}

impl State<'_> {
    pub fn new(timeline: Timeline) -> Self {
        let (zero, halt) = (OnceCell::new(), OnceCell::new());
        Self {
            timeline: RefCell::new(timeline),
            zero,
            halt,
            in_force: RefCell::default(),
            missing: RefCell::default(),
        }
    }
}

impl<'a> Runner<'a> {
    /// Plays the plan; with `watch`, it waits for that long instead. It fails if the steady state never held.
    pub async fn conduct(&self, watch: Option<Duration>) -> Result<RunLog<'a>> {
        let run_log = tokio::select! {
            run_log = self.script(watch) => run_log,
            never = self.follow_load() => match never {},
            never = self.follow_members() => match never {},
            never = self.follow_alerts() => match never {},
        };
        self.collect();
        run_log
    }

    async fn script(&self, watch: Option<Duration>) -> Result<RunLog<'a>> {
        eprintln!("waiting for the steady state");
        match self.stop.run_until_cancelled(self.await_steady()).await {
            Some(None) => {}
            Some(Some(troubles)) => {
                bail!("nothing was broken, since the steady state does not hold: {troubles}")
            }
            None => bail!("nothing was broken: {}", self.halt_words()),
        }
        let zero = *self.state.zero.get_or_init(Instant::now);
        self.say("the steady state holds");
        let injected = join_all(self.plan.faults.iter().map(|fault| self.play(fault, zero))).await;
        if let Some(duration) = watch {
            self.stop.run_until_cancelled(timeout(duration, self.tell_disturbances(zero))).await;
        }
        // Ctrl-C is the usual end of a watch.
        let is_over = watch.is_some() && self.state.halt.get().is_none();
        let unsteady = match is_over {
            true => self.await_steady().await,
            false => self.stop.run_until_cancelled(self.await_steady()).await.flatten(),
        };
        let interrupt = (self.stop.is_cancelled() && !is_over).then_some(Halt::Interrupted);
        let halt = self.state.halt.get().cloned().or(interrupt);
        Ok(RunLog { zero, injected: injected.into_iter().flatten().collect(), halt, unsteady })
    }

    /// Says when the steady state is lost, and when it is back.
    async fn tell_disturbances(&self, zero: Instant) -> Infallible {
        let (steady, mut was_steady) = (&self.plan.steady, true);
        loop {
            sleep(COLLECT_EVERY).await;
            let is_steady = self.state.timeline.borrow().is_steady(steady, zero - steady.lasts.0);
            match (was_steady, is_steady) {
                (true, false) => self.say(&format!("the steady state is lost: {}", self.present_troubles())),
                (false, true) => self.say("the steady state holds again"),
                _ => {}
            }
            was_steady = is_steady;
        }
    }

    /// Gives the troubles that remain, if it does not come in time.
    async fn await_steady(&self) -> Option<String> {
        let (steady, since) = (&self.plan.steady, Instant::now());
        while !self.state.timeline.borrow().is_steady(steady, since) {
            if since.elapsed() > steady.within.0 {
                return Some(self.present_troubles());
            }
            sleep(COLLECT_EVERY).await;
        }
        None
    }

    fn present_troubles(&self) -> String {
        let (steady, timeline) = (&self.plan.steady, self.state.timeline.borrow());
        let troubles = timeline.troubles(steady, timeline.now - steady.lasts.0);
        let causes =
            Cause::ALL.into_iter().filter(|cause| troubles.iter().any(|trouble| trouble.cause == *cause));
        let words = causes.map(|cause| match cause {
            Cause::NoOffers => {
                format!("a probe had no offer for over {} (steady.without_offers)", steady.without_offers)
            }
            Cause::NoMessages => {
                format!("no message came for over {} (steady.without_messages)", steady.without_messages)
            }
            Cause::LateMessages => {
                format!("a message took over {} (steady.message_delay)", steady.message_delay)
            }
            Cause::NotWhole => self.state.missing.borrow().clone(),
        });
        let words = words.collect::<Vec<_>>().join("; ");
        if words.is_empty() { "no offer or no message has come yet".to_owned() } else { words }
    }

    async fn play(&self, fault: &'a Fault, zero: Instant) -> Option<InjectedFault<'a>> {
        self.stop.run_until_cancelled(sleep_until(zero + fault.at.0)).await?;
        self.say(&format!("{fault}, for {}", fault.lasts));
        let (hold, began) = (Hold::new(fault.lasts.0, self.stop.clone()), Instant::now());
        self.state.in_force.borrow_mut().push(fault);
        let injected = self.installation.play(fault, &hold, self.centre.as_ref()).await;
        self.state.in_force.borrow_mut().retain(|other| !std::ptr::eq(*other, fault));
        match injected {
            Ok(()) => self.say(&format!("end of the {fault}")),
            Err(error) => self.halt(Halt::Failed(format!("the {fault}: {error:#}"))),
        }
        Some(InjectedFault { fault, began, in_force: hold.period()?, ended: Instant::now() })
    }

    /// The first reason counts, and each is printed.
    fn halt(&self, halt: Halt) {
        if let Halt::Aborted(reason) | Halt::Failed(reason) = &halt {
            self.say(&format!("the run ends early: {reason}"));
        }
        self.state.halt.set(halt).ok();
        self.stop.cancel();
    }

    fn halt_words(&self) -> &str {
        match self.state.halt.get() {
            Some(Halt::Aborted(reason) | Halt::Failed(reason)) => reason,
            _ => "interrupted",
        }
    }

    fn say(&self, words: &str) {
        eprintln!(
            "{:>6.1} s  {words}",
            self.state.zero.get().map_or(0.0, |zero| zero.elapsed().as_secs_f64())
        );
    }

    /// Brings the time line up to now.
    fn collect(&self) {
        let timeline = &mut *self.state.timeline.borrow_mut();
        timeline.now = Instant::now();
        for (offers, probe) in timeline.offers.iter_mut().zip(&self.probes) {
            offers.extend_from_slice(&probe.seen().offers[offers.len() - 1..]);
        }
        if let Some(centre) = &self.centre {
            timeline.extend_trace(|trace| centre.extend_trace(trace));
        }
    }

    async fn follow_load(&self) -> Infallible {
        loop {
            self.collect();
            if let Some(reason) = self.reason_to_abort().filter(|_| self.state.halt.get().is_none()) {
                self.halt(Halt::Aborted(reason));
            }
            sleep(COLLECT_EVERY).await;
        }
    }

    fn reason_to_abort(&self) -> Option<String> {
        if let Some(crash) = self.installation.crash(&self.state.in_force.borrow()) {
            return Some(crash);
        }
        let delivery = self.centre.as_ref().map(Remote::delivery).unwrap_or_default();
        if delivery.repeated > 0 {
            return Some("a message has arrived twice".to_owned());
        }
        if delivery.out_of_order > 0 {
            return Some("a message has arrived out of order".to_owned());
        }
        self.state.zero.get()?;
        let (abort, gaps) = (&self.plan.abort, self.state.timeline.borrow().present_gaps());
        let over = |gap: Option<Duration>, most: Option<Span>, what: &str| {
            (gap? > most?.0)
                .then(|| format!("no {what} for over {} (abort.without_{what})", most.unwrap_or_default()))
        };
        over(Some(gaps.without_offers), abort.without_offers, "offers")
            .or_else(|| over(gaps.without_messages, abort.without_messages, "messages"))
    }

    async fn follow_members(&self) -> Infallible {
        let nodes = self.access.nodes();
        loop {
            let began = Instant::now();
            let (cluster, tier) = tokio::join!(cluster::trouble(&nodes), self.installation.trouble());
            if let Some(reason) = cluster.or(tier) {
                self.state.timeline.borrow_mut().not_whole.push(began..Instant::now() + MEMBERS_EVERY);
                self.state.missing.replace(reason);
            }
            sleep(MEMBERS_EVERY).await;
        }
    }

    async fn follow_alerts(&self) -> Infallible {
        let Some(prometheus) = self.prometheus.filter(|_| !self.plan.abort.alerts.is_empty()) else {
            return std::future::pending().await;
        };
        loop {
            let reason = match prometheus.ringing().await {
                Ok(ringing) => {
                    let forbidden = ringing.into_iter().find(|alert| self.plan.abort.alerts.contains(alert));
                    forbidden.map(|alert| format!("{alert} rings (abort.alerts)"))
                }
                Err(error) => Some(format!("abort.alerts cannot be watched: {error:#}")),
            };
            if let Some(reason) = reason.filter(|_| self.state.halt.get().is_none()) {
                self.halt(Halt::Aborted(reason));
            }
            sleep(ALERTS_EVERY).await;
        }
    }
}
