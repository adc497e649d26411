//! The connection that sends and receives signals between instances. It is never idle for long, so it notices a lost
//! server, and then looks for the next one.
//!
//! An instance that has been alone for a while sends only its heartbeat. When another appears, it reports a gap.
//! Notifications have consecutive numbers, so the next heartbeat reveals a lost one. An instance that starts or stops in
//! order causes no gap at the others.

use super::SERVING;
use super::connect::{Listener, Session};
use super::instances::{Arrival, Instances};
use super::notification::{self, Joiner};
use super::pool::Pool;
use super::shared_state::{Generation, SharedState};
use super::transaction::Pipeline;
use crate::Result;
use crate::signals::{Doubt, GAP, LEAVING, Signals};
use crate::sql::history::Watcher;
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
const WAITING_HEARTBEAT: Duration = Duration::from_millis(50);
/// An instance that has not reached a new server after this time has probably stopped.
const OTHERS_WAIT_MAX: Duration = Duration::from_secs(3);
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
        self.shared.instances().may_have_listeners(Instant::now())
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

/// The connection, with its prepared statement.
struct Notifier<'a> {
    generation: Generation,
    session: &'a Session,
    notify: tokio_postgres::Statement,
}

struct SignalListener {
    /// Marks this instance's notifications.
    own: String,
    signals: Signals,
    watcher: Arc<dyn Watcher>,
    shared: Arc<Shared>,
    outgoing: mpsc::UnboundedReceiver<String>,
    /// For its own replies.
    sender: mpsc::WeakUnboundedSender<String>,
}

/// The last of the pools is the reserve.
pub(super) fn start(pools: [Pool; 3], watcher: Arc<dyn Watcher>) -> Announcer {
    let (sender, outgoing) = mpsc::unbounded_channel();
    let shared = Arc::new(Shared::default());
    let listener = SignalListener {
        own: crate::new_id(),
        signals: watcher.signals().clone(),
        watcher,
        shared: Arc::clone(&shared),
        outgoing,
        sender: sender.downgrade(),
    };
    tokio::spawn(listener.keep_connected(pools));
    Announcer { shared, outgoing: sender }
}

impl SignalListener {
    async fn keep_connected(mut self, pools: [Pool; 3]) {
        let [.., reserve] = &pools;
        let state = &reserve.shared;
        while !self.outgoing.is_closed() {
            match state.dialer.dial(Some(&self.listener())).await {
                Ok(session) => {
                    let generation = state.reached(session.backend.server);
                    if let Err(error) = self.run(reserve, generation, &session).await {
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
                if payload.split(' ').any(|signal| signal == LEAVING) {
                    signals.wake(LEAVING);
                }
                return shared.instances().hear_own();
            }
            let whole = joiner.lock().unwrap_or_else(PoisonError::into_inner).add(payload);
            let Some(notification) = whole else { return };
            let Arrival { is_after_gap, reply } = shared.instances().hear(&notification, Instant::now());
            if let Some((reply, replies)) = reply.zip(replies.upgrade()) {
                queue(&shared, &replies, reply.to_owned());
            }
            if is_after_gap {
                signals.wake_all();
            }
            let others = notification.text.split(' ').filter(|signal| *signal != LEAVING);
            others.for_each(|signal| signals.receive(signal));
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
    async fn notify(&self, state: &SharedState, notifier: &Notifier<'_>, text: &str) -> Result {
        let Notifier { generation, session, notify } = notifier;
        let number = self.shared.instances().next_number(Instant::now());
        let payloads = notification::split(&self.own, number, text);
        state.run(*generation, session, session.client.execute(notify, &[&payloads])).await.map(drop)
    }

    async fn check_for_lost_commits(&self, pool: &Pool, generation: Generation) -> Result {
        let connection = pool.acquire_in(generation, "ROLLBACK").await?;
        let tx = Pipeline::new(connection, SERVING.begin, SERVING.commit_max, None);
        let checked = self.watcher.check(&tx).await;
        checked.inspect_err(|error| tracing::warn!(%error, "checking the database for lost commits failed"))
    }

    /// Lets a new generation serve. Only the instance that has made a commit may know that it is lost, so this waits for
    /// the others too. None of them notifies before its own check.
    async fn admit(&mut self, pool: &Pool, notifier: &Notifier<'_>) -> Result {
        let began = Instant::now();
        self.check_for_lost_commits(pool, notifier.generation).await?;
        let checked_at = Instant::now();
        while !self.shared.instances().has_heard_all_since(began) && checked_at.elapsed() < OTHERS_WAIT_MAX {
            self.notify(&pool.shared, notifier, "").await?;
            sleep(WAITING_HEARTBEAT).await;
        }
        self.check_for_lost_commits(pool, notifier.generation).await?;
        // These may have the rows of lost commits. The gap that is reported next makes up for the others.
        while let Ok(text) = self.outgoing.try_recv() {
            self.shared.waiting_bytes.fetch_sub(text.len(), Ordering::Relaxed);
        }
        self.signals.forget(Doubt::Reconnection);
        pool.shared.note_checked(notifier.generation);
        Ok(())
    }

    async fn run(&mut self, pool: &Pool, generation: Generation, session: &Session) -> Result {
        let (state, client) = (&pool.shared, &session.client);
        state.run(generation, session, client.batch_execute("LISTEN centralita")).await?;
        let sql = "SELECT pg_notify('centralita', payload) FROM unnest($1::text[]) payload";
        let notify = state.run(generation, session, client.prepare(sql)).await?;
        let notifier = Notifier { generation, session, notify };
        // The signals of a new instance have all waited for this connection.
        let has_lost_none = state.is_checked(generation) && !self.shared.instances().has_sent_any();
        if !state.is_checked(generation) {
            self.admit(pool, &notifier).await?;
        }
        self.signals.wake_all();
        let mut texts = if has_lost_none { Vec::new() } else { vec![GAP.to_owned()] };
        loop {
            if self.shared.has_dropped_signals.swap(false, Ordering::Relaxed) {
                texts.push(GAP.to_owned());
            }
            self.notify(state, &notifier, &texts.join(" ")).await?;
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
