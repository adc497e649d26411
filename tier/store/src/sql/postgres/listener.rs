//! The connection that sends and receives signals between instances. It is never idle for long, so it notices a lost
//! server, and then looks for the next one.

use super::connect::{Listener, Session};
use super::pool::Pool;
use super::shared_state::{Generation, SharedState};
use crate::Result;
use crate::signals::Signals;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::time::sleep;

/// The most topics of one notification, whose limit is 8,000 bytes.
const TOPICS_PER_NOTIFICATION: usize = 100;
const TOPICS_WAITING_MAX: usize = 100_000;
/// Between notifications, so that a busy instance sends full ones.
const GATHER: Duration = Duration::from_millis(5);
const HEARTBEAT: Duration = Duration::from_secs(1);
const RECONNECT: Duration = Duration::from_millis(250);
/// The topic that stands for all, after some may have been lost.
const ALL: &str = "*";

struct SignalListener {
    /// Marks this instance's notifications.
    own: String,
    signals: Signals,
    outgoing: mpsc::Receiver<String>,
}

/// Returns the sender for topics. The listener stops when that is dropped.
pub(super) fn start(pool: Pool, signals: Signals) -> mpsc::Sender<String> {
    let (topics, outgoing) = mpsc::channel(TOPICS_WAITING_MAX);
    tokio::spawn(SignalListener { own: crate::new_id(), signals, outgoing }.keep_connected(pool));
    topics
}

impl SignalListener {
    async fn keep_connected(mut self, pool: Pool) {
        let listener = self.listener();
        while !self.outgoing.is_closed() {
            match pool.shared.dialer.dial(Some(&listener)).await {
                Ok(session) => {
                    let generation = pool.shared.reached(session.backend.server);
                    if let Err(error) = self.run(&pool.shared, generation, &session).await {
                        tracing::debug!(%error, "the connection for signals broke");
                    }
                }
                Err(error) => pool.shared.unreachable(error),
            }
            pool.close_outdated();
            if !self.outgoing.is_closed() {
                sleep(RECONNECT).await;
            }
        }
    }

    fn listener(&self) -> Listener {
        let (own, signals) = (self.own.clone(), self.signals.clone());
        Arc::new(move |payload| {
            let mut words = payload.split(' ');
            if words.next() != Some(&own) {
                words.for_each(|topic| if topic == ALL { signals.wake_all() } else { signals.wake(topic) });
            }
        })
    }

    /// Signals follow their commit: a `NOTIFY` within a transaction makes all commits of the server take turns.
    async fn run(&mut self, shared: &SharedState, generation: Generation, session: &Session) -> Result {
        let client = &session.client;
        shared.run(generation, session, client.batch_execute("LISTEN centralita")).await?;
        self.signals.wake_all();
        let notify =
            shared.run(generation, session, client.prepare("SELECT pg_notify('centralita', $1)")).await?;
        let mut topics = vec![ALL.to_owned()];
        loop {
            if topics.is_empty() {
                shared.run(generation, session, client.batch_execute("SELECT 1")).await?;
            } else {
                let payload = format!("{} {}", self.own, topics.join(" "));
                shared.run(generation, session, client.execute(&notify, &[&payload])).await?;
                topics.clear();
                sleep(GATHER).await;
            }
            tokio::select! {
                count = self.outgoing.recv_many(&mut topics, TOPICS_PER_NOTIFICATION) => if count == 0 {
                    return Ok(());
                },
                error = shared.ended(generation) => return Err(error),
                () = sleep(HEARTBEAT) => {}
            }
        }
    }
}
