//! The connection that sends and receives signals between instances. It is never idle for long, so it notices a lost
//! server, and then looks for the next one.
//!
//! An instance that has heard from no other sends only its heartbeat. When another appears, it reports a gap.
//! Notifications have consecutive numbers, so the next heartbeat reveals a lost one.

use super::connect::{Listener, Session};
use super::instances::{Arrival, Instances};
use super::notification::{self, Joiner, Notification};
use super::pool::Pool;
use super::shared_state::{Generation, SharedState};
use crate::Result;
use crate::signals::{GAP, Signals};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep};

const COMMITS_PER_STATEMENT: usize = 1_000;
const WAITING_BYTES_MAX: usize = 32 << 20;
/// Between notifications, so that a busy instance sends full ones.
const GATHER: Duration = Duration::from_millis(5);
const HEARTBEAT: Duration = Duration::from_secs(1);
const RECONNECT: Duration = Duration::from_millis(250);

#[derive(Default)]
struct Shared {
    instances: Mutex<Instances>,
    waiting_bytes: AtomicUsize,
    has_dropped_signals: AtomicBool,
}

impl Shared {
    fn instances(&self) -> MutexGuard<'_, Instances> {
        self.instances.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Passes signals to the connection. The connection closes when this is dropped.
pub(super) struct Announcer {
    shared: Arc<Shared>,
    outgoing: mpsc::UnboundedSender<String>,
}

impl Announcer {
    pub(super) fn has_listeners(&self) -> bool {
        self.shared.instances().has_others()
    }

    pub(super) fn send(&self, signals: &[String]) {
        if signals.is_empty() || !self.has_listeners() {
            return;
        }
        if self.shared.waiting_bytes.load(Ordering::Relaxed) > WAITING_BYTES_MAX {
            return self.shared.has_dropped_signals.store(true, Ordering::Relaxed);
        }
        queue(&self.shared, &self.outgoing, signals.join(" "));
    }
}

fn queue(shared: &Shared, outgoing: &mpsc::UnboundedSender<String>, text: String) {
    shared.waiting_bytes.fetch_add(text.len(), Ordering::Relaxed);
    let _ = outgoing.send(text);
}

struct SignalListener {
    /// Marks this instance's notifications.
    own: String,
    signals: Signals,
    shared: Arc<Shared>,
    outgoing: mpsc::UnboundedReceiver<String>,
    /// For its own replies.
    sender: mpsc::WeakUnboundedSender<String>,
}

pub(super) fn start(pools: [Pool; 3], signals: Signals) -> Announcer {
    let (sender, outgoing) = mpsc::unbounded_channel();
    let shared = Arc::new(Shared::default());
    let listener = SignalListener {
        own: crate::new_id(),
        signals,
        shared: Arc::clone(&shared),
        outgoing,
        sender: sender.downgrade(),
    };
    tokio::spawn(listener.keep_connected(pools));
    Announcer { shared, outgoing: sender }
}

impl SignalListener {
    async fn keep_connected(mut self, pools: [Pool; 3]) {
        let state = &pools[0].shared;
        let mut last_generation = None;
        while !self.outgoing.is_closed() {
            match state.dialer.dial(Some(&self.listener())).await {
                Ok(session) => {
                    let generation = state.reached(session.backend.server);
                    // After a failover, the database may lack commits that the caches have.
                    if last_generation.replace(generation).is_some_and(|last| last != generation) {
                        self.signals.with_cache(|cache| cache.clear_rows());
                    }
                    if let Err(error) = self.run(state, generation, &session).await {
                        tracing::debug!(%error, "the connection for signals broke");
                    }
                }
                Err(error) => state.unreachable(error),
            }
            pools.iter().for_each(Pool::close_outdated);
            if !self.outgoing.is_closed() {
                sleep(RECONNECT).await;
            }
        }
    }

    fn listener(&self) -> Listener {
        let (own, signals, shared) = (self.own.clone(), self.signals.clone(), Arc::clone(&self.shared));
        let (replies, joiner) = (self.sender.clone(), Mutex::new(Joiner::default()));
        Arc::new(move |payload| {
            if payload.starts_with(&own) {
                return shared.instances().hear_own();
            }
            let whole = joiner.lock().unwrap_or_else(PoisonError::into_inner).add(payload);
            let Some(Notification { sender, number, text }) = whole else { return };
            let arrival = shared.instances().hear(sender, number, Instant::now());
            // A reply makes this instance known to the other one at once.
            let reply = match arrival {
                Arrival::FirstInstance => Some(GAP),
                Arrival::FurtherInstance => Some(""),
                Arrival::InOrder | Arrival::AfterGap => None,
            };
            if let Some((reply, replies)) = reply.zip(replies.upgrade()) {
                queue(&shared, &replies, reply.to_owned());
            }
            if arrival != Arrival::InOrder {
                signals.wake_all();
            }
            text.split(' ').for_each(|signal| signals.receive(signal));
        })
    }

    /// An instance that has stopped may have done so between a commit and its signals. And while this instance does not
    /// hear itself, it hears no other.
    fn make_up_for_silence(&self) {
        let (mut instances, now) = (self.shared.instances(), Instant::now());
        let has_lost_one = instances.forget_silent(now);
        let misses_own = instances.misses_own(now);
        drop(instances);
        if misses_own {
            tracing::warn!(
                "the database delivers no notifications, so changes of other instances show late; \
                 check that a proxy or connection pooler passes LISTEN and NOTIFY on"
            );
        }
        if has_lost_one || misses_own {
            self.signals.wake_all();
        }
    }

    /// Signals follow their commit: a `NOTIFY` within a transaction makes all commits of the server take turns.
    async fn run(&mut self, state: &SharedState, generation: Generation, session: &Session) -> Result {
        let client = &session.client;
        state.run(generation, session, client.batch_execute("LISTEN centralita")).await?;
        self.signals.wake_all();
        let sql = "SELECT pg_notify('centralita', payload) FROM unnest($1::text[]) payload";
        let notify = state.run(generation, session, client.prepare(sql)).await?;
        let mut texts = vec![GAP.to_owned()];
        loop {
            if self.shared.has_dropped_signals.swap(false, Ordering::Relaxed) {
                texts.push(GAP.to_owned());
            }
            let number = self.shared.instances().next_number(Instant::now());
            let payloads = notification::split(&self.own, number, &texts.join(" "));
            state.run(generation, session, client.execute(&notify, &[&payloads])).await?;
            texts.clear();
            self.make_up_for_silence();
            sleep(GATHER).await;
            tokio::select! {
                count = self.outgoing.recv_many(&mut texts, COMMITS_PER_STATEMENT) => if count == 0 {
                    return Ok(());
                },
                error = state.ended(generation) => return Err(error),
                () = sleep(HEARTBEAT) => {}
            }
            self.shared.waiting_bytes.fetch_sub(texts.iter().map(String::len).sum(), Ordering::Relaxed);
        }
    }
}
