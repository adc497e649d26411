//! Signals that notify subscribers of changes. A subscriber reads from its last position, so a lost signal only delays it.
//!
//! Between instances, a commit's topics follow the generations that it has raised and the cached rows that it has
//! changed. So the subscribers of every instance find the change in their own cache.

use crate::online_status::{OnlineRegistry, OnlineSignal};
use futures::task::AtomicWaker;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::future::poll_fn;
use std::hash::BuildHasher;
use std::pin::Pin;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, Weak};
use std::task::{Context, Poll, ready};
use std::time::Duration;
use tokio::task::coop::cooperative;
use tokio::time::{Instant, Sleep, sleep_until};

/// Subscribers read again without a signal after one to two times this, in case one was lost unnoticed.
const UNPROMPTED_MS: u64 = 30_000;
/// How much longer that takes for a subscriber whose readings cost a query.
const SELDOM: u32 = 10;
/// After a gap, subscribers that are one of many get this much time each, and read in turn.
const TURN: Duration = Duration::from_micros(500);

/// The signal that others may have been lost.
pub(crate) const GAP: &str = "*";
/// The last signal of an instance that stops in order. Its own subscribers hear it once the database has passed it on.
pub(crate) const LEAVING: &str = "leaving";

/// An event after which the database may differ from what an instance has in memory. Each includes those before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Doubt {
    /// A commit got no answer, so it may or may not have taken effect.
    UnknownCommit,
    /// All connections were lost, and the new ones may lead to another server.
    Reconnection,
    /// The store has gone back in time, so even its revision numbers may be given again.
    Restore,
}

/// Who subscribes to a topic. A commit's signals come in this order, so that no reader finds a value that is outdated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Audience {
    /// The caches of the other instances. The committing one updates its own.
    CachesElsewhere,
    /// The caches of all instances.
    Caches,
    /// Those who read from the caches or the store.
    Readers,
}

/// A part of the store that changes.
pub trait Topic {
    /// Who subscribes to it.
    fn audience(&self) -> Audience {
        Audience::Readers
    }

    /// Its name among all instances: a kind, a colon and an id.
    fn name(self) -> String;
}

impl Topic for OnlineSignal<'_> {
    fn name(self) -> String {
        self.topic()
    }
}

/// How often a topic's subscribers were woken.
#[derive(Default)]
struct Counts {
    /// By its own signals.
    signals: AtomicU64,
    /// By those, and after gaps.
    wakings: AtomicU64,
}

/// A topic's subscribers. Each keeps its waker here for as long as it lives. A window waits for a dozen topics anew after
/// each event, and entering a list of waiters for each would cost more than most events do.
#[derive(Default)]
struct Subscribers {
    counts: Arc<Counts>,
    wakers: BTreeMap<u64, Arc<AtomicWaker>>,
}

impl Subscribers {
    fn wake(&self) {
        self.counts.wakings.fetch_add(1, Ordering::SeqCst);
        self.wakers.values().for_each(|waker| waker.wake());
    }
}

/// The topics that have subscribers.
#[derive(Default)]
struct Topics {
    subscribers: HashMap<String, Subscribers>,
    last_subscription: u64,
    /// The number of subscribers that are one of many.
    many: u32,
    /// For each topic, the groups of topics that it belongs to. A group is a topic too.
    groups: HashMap<String, BTreeSet<String>>,
}

#[derive(Clone, Default)]
pub(crate) struct Signals {
    topics: Arc<Mutex<Topics>>,
    pub(crate) online_status: OnlineRegistry,
    /// Set once the store is open. Weak, because cached values may hold subscriptions.
    cache: Arc<OnceLock<Weak<dyn SignalledCache>>>,
}

/// The cache that signals keep up to date.
pub(crate) trait SignalledCache: Send + Sync {
    /// Applies a signal of another instance. False if it is not one for caches.
    fn receive(&self, signal: &str) -> bool;
    /// Signals may have been lost.
    fn note_gap(&self);
    fn forget(&self, doubt: Doubt);
}

impl Signals {
    pub(crate) fn new(online_status: OnlineRegistry) -> Self {
        Self { online_status, ..Self::default() }
    }

    pub(crate) fn connect_cache(&self, cache: Weak<dyn SignalledCache>) {
        let _ = self.cache.set(cache);
    }

    fn with_cache<T>(&self, access: impl FnOnce(&dyn SignalledCache) -> T) -> Option<T> {
        self.cache.get()?.upgrade().map(|cache| access(&*cache))
    }

    /// Applies a signal of another instance.
    pub(crate) fn receive(&self, signal: &str) {
        if signal == GAP {
            self.wake_all();
        } else if self.with_cache(|cache| cache.receive(signal)) != Some(true) {
            self.wake(signal);
        }
    }

    fn topics(&self) -> MutexGuard<'_, Topics> {
        self.topics.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn wake(&self, topic: &str) {
        self.online_status.receive(topic);
        let topics = self.topics();
        let groups = topics.groups.get(topic).into_iter().flatten().map(String::as_str);
        for subscribers in groups.chain([topic]).filter_map(|name| topics.subscribers.get(name)) {
            subscribers.counts.signals.fetch_add(1, Ordering::SeqCst);
            subscribers.wake();
        }
    }

    pub(crate) fn wake_all(&self) {
        self.with_cache(|cache| cache.note_gap());
        self.online_status.note_gap();
        self.topics().subscribers.values().for_each(Subscribers::wake);
    }

    /// Drops or verifies all that this instance has in memory about the store, and makes every subscriber read again.
    pub(crate) fn forget(&self, doubt: Doubt) {
        self.with_cache(|cache| cache.forget(doubt));
        self.wake_all();
    }

    pub(crate) fn subscribe_direct(&self, topic: String) -> DirectSignals {
        let subscription = self.subscribe(topic);
        DirectSignals { count: subscription.count(), subscription }
    }

    pub(crate) fn subscribe(&self, topic: String) -> Subscription {
        self.subscribe_as(topic, Vec::new())
    }

    pub(crate) fn subscribe_to_group(&self, members: Vec<String>) -> Subscription {
        self.subscribe_as(crate::encryption::hash(members.join(" ")), members)
    }

    fn subscribe_as(&self, topic: String, members: Vec<String>) -> Subscription {
        let mut topics = self.topics();
        for member in &members {
            topics.groups.entry(member.clone()).or_default().insert(topic.clone());
        }
        topics.last_subscription += 1;
        let (id, waker) = (topics.last_subscription, Arc::default());
        let subscribers = topics.subscribers.entry(topic.clone()).or_default();
        subscribers.wakers.insert(id, Arc::clone(&waker));
        let counts = Arc::clone(&subscribers.counts);
        let [seen, seen_signals] =
            [&counts.wakings, &counts.signals].map(|count| count.load(Ordering::SeqCst));
        drop(topics);
        let spread = std::hash::RandomState::new().hash_one(&topic) % UNPROMPTED_MS;
        let unprompted = Duration::from_millis(UNPROMPTED_MS + spread);
        Subscription {
            signals: self.clone(),
            topic,
            members,
            id,
            waker,
            counts,
            seen,
            seen_signals,
            is_one_of_many: false,
            turn: None,
            pause: Duration::ZERO,
            unprompted,
            last: None,
            timer: None,
        }
    }
}

/// The signals of one topic.
pub struct Subscription {
    signals: Signals,
    topic: String,
    /// Empty unless the topic is a group.
    members: Vec<String>,
    id: u64,
    waker: Arc<AtomicWaker>,
    counts: Arc<Counts>,
    /// The count of wakings at the last return for a signal.
    seen: u64,
    /// The count of signals at that time.
    seen_signals: u64,
    is_one_of_many: bool,
    /// The time at which it makes up for a gap.
    turn: Option<Instant>,
    pause: Duration,
    unprompted: Duration,
    last: Option<Instant>,
    /// It may end before the next unprompted reading is due. Setting it for each signal would cost more than that.
    timer: Option<Pin<Box<Sleep>>>,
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
        self.counts.signals.load(Ordering::SeqCst)
    }

    /// Merges signals that come closer together than this.
    #[must_use]
    pub fn at_most_every(mut self, pause: Duration) -> Self {
        self.pause = pause;
        self
    }

    /// Returns without a signal only after five to ten minutes. For subscribers that are many, and each make a query.
    #[must_use]
    pub fn seldom_unprompted(mut self) -> Self {
        self.unprompted *= SELDOM;
        self
    }

    /// Waits for its turn after a gap. For the subscribers of sockets: thousands of readings at once would hold up all
    /// other work.
    #[must_use]
    pub fn one_of_many(mut self) -> Self {
        if !std::mem::replace(&mut self.is_one_of_many, true) {
            self.signals.topics().many += 1;
        }
        self
    }

    /// Makes the next call of [`Self::changed`] return at once.
    pub fn again(&mut self) {
        self.last = None;
    }

    /// Whether a signal has come that [`Self::changed`] has not returned for.
    #[must_use]
    pub fn has_pending_signal(&self) -> bool {
        self.counts.wakings.load(Ordering::SeqCst) != self.seen
    }

    /// Returns when it is time to read: at once the first time. True after a signal. Safe to cancel.
    pub async fn changed(&mut self) -> bool {
        let mut signalled = false;
        if let Some(last) = self.last {
            if !self.pause.is_zero() && last.elapsed() < self.pause {
                sleep_until(last + self.pause).await;
            }
            let due = last + self.unprompted;
            signalled = cooperative(poll_fn(|context| self.poll_changed(context, due))).await;
        }
        self.last = Some(Instant::now());
        signalled
    }

    fn poll_changed(&mut self, context: &mut Context<'_>, unprompted_at: Instant) -> Poll<bool> {
        self.waker.register(context.waker());
        let (wakings, signals) = (self.counts.wakings.load(Ordering::SeqCst), self.count());
        let is_woken = wakings != self.seen;
        if !is_woken {
            ready!(self.poll_timer(context, unprompted_at));
        } else if self.is_one_of_many && signals == self.seen_signals {
            let turn = self.turn_after_gap();
            ready!(self.poll_timer(context, turn.min(unprompted_at)));
        }
        if is_woken {
            (self.seen, self.seen_signals, self.turn) = (wakings, signals, None);
        }
        Poll::Ready(is_woken)
    }

    /// Further gaps before that time share the reading.
    fn turn_after_gap(&mut self) -> Instant {
        *self.turn.get_or_insert_with(|| {
            let round = TURN * self.signals.topics().many;
            Instant::now() + round * (self.id % 1_000) as u32 / 1_000
        })
    }

    fn poll_timer(&mut self, context: &mut Context<'_>, due: Instant) -> Poll<()> {
        let timer = self.timer.get_or_insert_with(|| Box::pin(sleep_until(due)));
        if timer.deadline() > due {
            timer.as_mut().reset(due);
        }
        loop {
            ready!(timer.as_mut().poll(context));
            if timer.deadline() >= due {
                return Poll::Ready(());
            }
            timer.as_mut().reset(due);
        }
    }
}

impl Drop for Subscription {
    fn drop(&mut self) {
        let mut topics = self.signals.topics();
        topics.many -= u32::from(self.is_one_of_many);
        let Some(subscribers) = topics.subscribers.get_mut(&self.topic) else { return };
        subscribers.wakers.remove(&self.id);
        if !subscribers.wakers.is_empty() {
            return;
        }
        topics.subscribers.remove(&self.topic);
        for member in &self.members {
            let Some(groups) = topics.groups.get_mut(member) else { continue };
            groups.remove(&self.topic);
            if groups.is_empty() {
                topics.groups.remove(member);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::future::join_all;

    /// The times at which subscribers of as many topics return, if they have just read and `wake` is called.
    async fn readings(count: usize, is_one_of_many: bool, wake: impl Fn(&Signals)) -> Vec<Duration> {
        let (signals, began) = (Signals::default(), Instant::now());
        let mut all = Vec::new();
        for topic in 0..count {
            let one = signals.subscribe(topic.to_string());
            let mut one = if is_one_of_many { one.one_of_many() } else { one };
            one.changed().await;
            all.push(one);
        }
        let read = join_all(all.iter_mut().map(async |one| {
            assert!(one.changed().await && !one.has_pending_signal());
            began.elapsed()
        }));
        let (times, ()) = tokio::join!(read, async {
            tokio::task::yield_now().await;
            wake(&signals);
        });
        drop(all);
        assert_eq!(signals.topics().many, 0);
        times
    }

    #[tokio::test(start_paused = true)]
    async fn many_subscribers_read_in_turn_after_a_gap_and_at_once_after_a_signal() {
        let gap: fn(&Signals) = Signals::wake_all;
        let gap_and_signals: fn(&Signals) = |signals| {
            signals.wake_all();
            (0..10_000).for_each(|topic| signals.wake(&topic.to_string()));
        };
        for (count, is_one_of_many, wake, in_first_second, last_s) in [
            (10, true, gap, 10, 0),
            (10_000, true, gap, 2_000, 4),
            (10_000, false, gap, 10_000, 0),
            (10_000, true, gap_and_signals, 10_000, 0),
        ] {
            let times = readings(count, is_one_of_many, wake).await;
            let early = times.iter().filter(|time| time.as_secs() == 0).count();
            assert_eq!((early, times.iter().max().unwrap().as_secs()), (in_first_second, last_s), "{count}");
        }
    }
}
