//! Signals carry no data: a subscriber reads the store from its last position, so a lost signal only delays it.

use std::collections::HashMap;
use std::hash::BuildHasher;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until, timeout_at};

/// Subscribers read again without a signal after one to two times this: an instance may die between commit and signal.
const UNPROMPTED_MS: u64 = 30_000;

/// The part of the store that changed.
#[derive(Debug, Clone, Copy)]
pub enum Topic<'a> {
    /// A thread, by its id or its handle.
    Thread(&'a str),
    /// An agent's conversations.
    Work(&'a str),
    /// A domain's inbox.
    Inbox(&'a str),
    /// A domain's queues, touchpoints, templates or settings.
    Directory(&'a str),
    /// An app's feed, by its touchpoint.
    Feed(&'a str),
    /// A user's rights, sessions or desk window.
    User(&'a str),
    /// A lane of the outbox.
    Outbox(crate::outbox::Lane),
}

impl Topic<'_> {
    pub(crate) fn name(self) -> String {
        let (kind, id) = match self {
            Self::Thread(id) => ("thread", id),
            Self::Work(id) => ("work", id),
            Self::Inbox(id) => ("inbox", id),
            Self::Directory(id) => ("directory", id),
            Self::Feed(id) => ("feed", id),
            Self::User(id) => ("user", id),
            Self::Outbox(lane) => ("outbox", lane.word()),
        };
        format!("{kind}:{id}")
    }
}

#[derive(Clone, Default)]
pub(crate) struct Signals(Arc<Mutex<HashMap<String, watch::Sender<()>>>>);

impl Signals {
    fn topics(&self) -> MutexGuard<'_, HashMap<String, watch::Sender<()>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn wake(&self, topic: &str) {
        if let Some(subscribers) = self.topics().get(topic) {
            subscribers.send_replace(());
        }
    }

    pub(crate) fn wake_all(&self) {
        self.topics().values().for_each(|subscribers| subscribers.send_replace(()));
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
    receiver: Option<watch::Receiver<()>>,
    pause: Duration,
    unprompted: Duration,
    last: Option<Instant>,
}

impl Subscription {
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
