//! The connection that sends and receives signals between instances. It is never idle for long, so it notices a lost
//! server, and then looks for the next one.
//!
//! An instance that has heard from no other sends only its heartbeat. When another appears, it reports a gap.

use super::connect::{Listener, Session};
use super::notification::{self, Joiner};
use super::pool::Pool;
use super::shared_state::{Generation, SharedState};
use crate::Result;
use crate::signals::{GAP, Signals};
use std::collections::HashMap;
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
/// An instance that is silent for this long has stopped.
const SILENCE_MAX: Duration = Duration::from_secs(10);
const RECONNECT: Duration = Duration::from_millis(250);

#[derive(Default)]
struct Shared {
    /// The time at which each other instance was last heard.
    others: Mutex<HashMap<String, Instant>>,
    waiting_bytes: AtomicUsize,
    has_dropped_signals: AtomicBool,
}

impl Shared {
    fn others(&self) -> MutexGuard<'_, HashMap<String, Instant>> {
        self.others.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Passes signals to the connection. The connection closes when this is dropped.
pub(super) struct Announcer {
    shared: Arc<Shared>,
    outgoing: mpsc::UnboundedSender<String>,
}

impl Announcer {
    pub(super) fn has_listeners(&self) -> bool {
        !self.shared.others().is_empty()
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

pub(super) fn start(pools: [Pool; 2], signals: Signals) -> Announcer {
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
    async fn keep_connected(mut self, pools: [Pool; 2]) {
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
                return;
            }
            let whole = joiner.lock().unwrap_or_else(PoisonError::into_inner).add(payload);
            let Some((sender, text)) = whole else { return };
            let mut others = shared.others();
            let was_alone = others.is_empty();
            let is_new = others.insert(sender.to_owned(), Instant::now()).is_none();
            drop(others);
            // The reply makes this instance known to the other one at once.
            if let Some(replies) = replies.upgrade().filter(|_| is_new) {
                queue(&shared, &replies, if was_alone { GAP } else { "" }.to_owned());
            }
            text.split(' ').for_each(|signal| signals.receive(signal));
        })
    }

    /// An instance that has stopped may have done so between a commit and its signals.
    fn forget_silent_instances(&self) {
        let mut others = self.shared.others();
        let count = others.len();
        others.retain(|_, heard_at| heard_at.elapsed() < SILENCE_MAX);
        let has_lost_one = others.len() < count;
        drop(others);
        if has_lost_one {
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
            let payloads = notification::split(&self.own, &texts.join(" "));
            state.run(generation, session, client.execute(&notify, &[&payloads])).await?;
            texts.clear();
            self.forget_silent_instances();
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
