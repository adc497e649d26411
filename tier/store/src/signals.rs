//! Signals that notify subscribers of changes. They carry no data: a subscriber reads the store from its last position,
//! so a lost signal only delays it.

use crate::online_status::{OnlineRegistry, OnlineSignal};
use std::collections::HashMap;
use std::hash::BuildHasher;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until, timeout_at};

/// Subscribers read again without a signal after one to two times this: an instance may die between commit and signal.
const UNPROMPTED_MS: u64 = 30_000;

/// A part of the store that changes.
pub trait Topic {
    /// Its name among all instances: a kind, a colon and an id.
    fn name(self) -> String;
}

impl Topic for OnlineSignal<'_> {
    fn name(self) -> String {
        self.topic()
    }
}

#[derive(Clone, Default)]
pub(crate) struct Signals {
    /// Each with the count of its own signals.
    topics: Arc<Mutex<HashMap<String, watch::Sender<u64>>>>,
    pub(crate) online_status: OnlineRegistry,
}

impl Signals {
    pub(crate) fn new(online_status: OnlineRegistry) -> Self {
        Self { topics: Arc::default(), online_status }
    }

    fn topics(&self) -> MutexGuard<'_, HashMap<String, watch::Sender<u64>>> {
        self.topics.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn wake(&self, topic: &str) {
        self.online_status.receive(topic);
        if let Some(subscribers) = self.topics().get(topic) {
            subscribers.send_modify(|count| *count += 1);
        }
    }

    pub(crate) fn wake_all(&self) {
        self.online_status.note_gap();
        self.topics().values().for_each(|subscribers| subscribers.send_modify(|_| {}));
    }

    pub(crate) fn subscribe_direct(&self, topic: String) -> DirectSignals {
        let subscription = self.subscribe(topic);
        DirectSignals { count: subscription.count(), subscription }
    }

    pub(crate) fn subscribe(&self, topic: String) -> Subscription {
        let receiver = Some(self.topics().entry(topic.clone()).or_default().subscribe());
        let spread = std::hash::RandomState::new().hash_one(&topic) % UNPROMPTED_MS;
        let unprompted = Duration::from_millis(UNPROMPTED_MS + spread);
        Subscription { signals: self.clone(), topic, receiver, pause: Duration::ZERO, unprompted, last: None }
    }
}

/// The signals of one topic.
pub struct Subscription {
    signals: Signals,
    topic: String,
    receiver: Option<watch::Receiver<u64>>,
    pause: Duration,
    unprompted: Duration,
    last: Option<Instant>,
}

/// The signals that were sent for one topic, and no others.
pub struct DirectSignals {
    subscription: Subscription,
    count: u64,
}

impl DirectSignals {
    /// Returns at the next one. Safe to cancel.
    pub async fn next(&mut self) {
        while self.subscription.count() == self.count {
            self.subscription.changed().await;
        }
        self.count = self.subscription.count();
    }
}

impl Subscription {
    fn count(&self) -> u64 {
        self.receiver.as_ref().map_or(0, |receiver| *receiver.borrow())
    }

    /// Merges signals that come closer together than this.
    #[must_use]
    pub fn at_most_every(mut self, pause: Duration) -> Self {
        self.pause = pause;
        self
    }

    /// Makes the next call of [`Self::changed`] return at once.
    pub fn again(&mut self) {
        self.last = None;
    }

    /// Whether a signal has come that [`Self::changed`] has not returned for.
    #[must_use]
    pub fn has_pending_signal(&self) -> bool {
        self.receiver.as_ref().is_none_or(|receiver| receiver.has_changed().unwrap_or(true))
    }

    /// Returns when it is time to read: at once the first time. True after a signal. Safe to cancel.
    pub async fn changed(&mut self) -> bool {
        let mut signalled = false;
        if let (Some(last), Some(receiver)) = (self.last, &mut self.receiver) {
            if last.elapsed() < self.pause {
                sleep_until(last + self.pause).await;
            }
            signalled = timeout_at(last + self.unprompted, receiver.changed()).await.is_ok();
        }
        self.last = Some(Instant::now());
        signalled
    }
}

impl Drop for Subscription {
    fn drop(&mut self) {
        self.receiver = None;
        let mut topics = self.signals.topics();
        if topics.get(&self.topic).is_some_and(watch::Sender::is_closed) {
            topics.remove(&self.topic);
        }
    }
}
