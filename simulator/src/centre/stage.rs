//! One stage: customers arrive for the profile's duration, and then all conversations come to their end.

use super::account::Ports;
use super::customer::{Conversation, TouchpointLoad};
use super::desk::DeskHandle;
use super::figures::{Measure, Sample, Stage};
use super::generators::Share;
use super::shared::{Pace, Shared};
use super::staff_changes;
use super::usage::{self, Process, Watcher};
use rand::SeedableRng;
use rand::distr::Distribution;
use rand::distr::weighted::WeightedIndex;
use rand_chacha::ChaCha8Rng;
use rand_distr::Exp;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior, interval_at, sleep, sleep_until};

const SAMPLES: u32 = 300;
const PROGRESS_EVERY_S: f64 = 5.0;
/// The end is awaited until no conversation has ended for this long, besides a last turn's pauses.
const STALL_MAX: Duration = Duration::from_secs(60);
const LOOK_EVERY: Duration = Duration::from_millis(100);
/// Further arrivals count as failures, so that a stalled installation does not exhaust the generator.
const OPEN_MAX: usize = 200_000;

pub(super) struct CustomerTraffic {
    pub(super) shared: Arc<Shared>,
    pub(super) ports: Arc<Ports>,
    pub(super) share: Arc<Share>,
    pub(super) touchpoint_loads: Vec<Arc<TouchpointLoad>>,
    pub(super) desks: Vec<DeskHandle>,
    pub(super) random: ChaCha8Rng,
    pub(super) customers: JoinSet<()>,
    /// Arrivals of the stage under way.
    pub(super) arrivals: u64,
    pub(super) began: Instant,
}

impl CustomerTraffic {
    pub(super) async fn run(&mut self, speed: f64, processes: &[Process]) {
        let watcher = Watcher::start(processes).await;
        let shared = Arc::clone(&self.shared);
        (self.arrivals, self.began) = (0, Instant::now());
        shared.pace.send_replace(Pace { speed, is_closing: false });
        shared.meter.begin_stage();
        let play = async {
            self.arrive(speed).await;
            close(&shared).await;
        };
        tokio::select! {
            () = play => {}
            never = sample(&shared, watcher) => match never {},
        }
    }

    /// The figures of the last stage, also of one that was interrupted.
    pub(super) fn figures(&self) -> Stage {
        let duration_s = self.shared.profile.duration.min(self.began.elapsed()).as_secs_f64();
        let stage = Stage { duration_s, ..self.shared.meter.end_stage() };
        let steady = stage.steady_samples();
        Stage {
            speed: self.shared.pace.borrow().speed,
            conversations: self.arrivals,
            unfinished: self.shared.ledger.open_count() as u64,
            messages_per_s: steady.iter().fold(0.0, |sum, sample| sum + sample.messages_per_s)
                / steady.len().max(1) as f64,
            usage: usage::of(&steady),
            ..stage
        }
    }

    /// Customers arrive and agents change, for the profile's duration.
    pub(super) async fn arrive(&mut self, speed: f64) {
        let (shared, desks) = (Arc::clone(&self.shared), self.desks.clone());
        let changes =
            staff_changes::play(&shared.profile, &desks, speed, ChaCha8Rng::from_rng(&mut self.random));
        tokio::join!(self.let_customers_arrive(speed), changes);
    }

    /// A Poisson process. The schedule of arrivals does not depend on the answers.
    async fn let_customers_arrive(&mut self, speed: f64) {
        let rates =
            || self.touchpoint_loads.iter().map(|touchpoint_load| touchpoint_load.arrivals_per_s * speed);
        let end = Instant::now() + self.shared.profile.duration;
        let (Ok(choice), Ok(gaps)) = (WeightedIndex::new(rates()), Exp::new(rates().sum::<f64>())) else {
            return sleep_until(end).await;
        };
        let mut due = Instant::now();
        loop {
            due += Duration::from_secs_f64(gaps.sample(&mut self.random).min(1e9));
            sleep_until(due.min(end)).await;
            if due >= end {
                return;
            }
            self.shared.meter.record(Measure::Lateness, due);
            while self.customers.try_join_next().is_some() {}
            if self.customers.len() >= OPEN_MAX {
                self.shared.meter.note_failure("the generator has too many open conversations");
                continue;
            }
            let touchpoint_load = &self.touchpoint_loads[choice.sample(&mut self.random)];
            let conversation =
                Conversation::new(&self.shared, touchpoint_load, due, ChaCha8Rng::from_rng(&mut self.random));
            self.customers.spawn(conversation.run(Arc::clone(&self.ports), Arc::clone(&self.share)));
            self.arrivals += 1;
        }
    }
}

/// Makes each customer's next turn the last, and waits for the conversations to end.
pub(super) async fn close(shared: &Shared) {
    shared.pace.send_modify(|pace| pace.is_closing = true);
    let speed = shared.pace.borrow().speed;
    let habits = &shared.profile.conversations;
    let talk = if shared.profile.arrivals.call > 0.0 { habits.talk } else { Duration::ZERO };
    let last_turn =
        (habits.customer_typing + habits.agent_typing * 2 + habits.wrap_up).max(talk).mul_f64(1.5 / speed);
    let (mut open, mut since) = (shared.ledger.open_count(), Instant::now());
    while open > 0 && since.elapsed() < last_turn + STALL_MAX {
        sleep(LOOK_EVERY).await;
        let now_open = shared.ledger.open_count();
        if now_open < open {
            (open, since) = (now_open, Instant::now());
        }
    }
}

async fn sample(shared: &Shared, mut watcher: Watcher<'_>) -> Infallible {
    let every = (shared.profile.duration / SAMPLES).max(Duration::from_secs(1));
    let mut ticks = interval_at(Instant::now() + every, every);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Skip);
    let mut shown_at_s = 0.0;
    loop {
        ticks.tick().await;
        let processes = watcher.next().await;
        let sample = shared.meter.sample(shared.ledger.open_count(), processes);
        if sample.at_s.round() >= shown_at_s + PROGRESS_EVERY_S {
            shown_at_s = sample.at_s.round();
            let trouble = shared.meter.take_trouble().map(|cause| format!("; {cause}")).unwrap_or_default();
            eprintln!("{}{trouble}", progress(&sample, shared.profile.duration));
        }
    }
}

fn progress(sample: &Sample, duration: Duration) -> String {
    let Sample { at_s, open_conversations: open, messages_per_s, .. } = sample;
    let whole_s = duration.as_secs_f64();
    let place = if at_s.round() > whole_s { "closing".to_owned() } else { format!("of {whole_s:.0} s") };
    let mut line = format!("{at_s:>5.0} s {place}: {open} open, {messages_per_s:.0} messages a second");
    if let Some((p50, p99)) = sample.p50_ms.get(&Measure::ToDesk).zip(sample.p99_ms.get(&Measure::ToDesk)) {
        line += &format!(", to the desk in {p50:.1} ms, p99 {p99:.1} ms");
    }
    line
}
