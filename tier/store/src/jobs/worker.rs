//! Hands an instance the jobs of one lane.
//!
//! A job that the instance has queued itself is taken in the same commit, if it can start at once. The worker takes all
//! others from the table: when one is signalled, and after a job that may have held up another.

use super::job::{Job, Place, Queued, Task};
use super::take::{self, HEAD_OF_LINE, Limits, Usage};
use super::throttle::Allowance;
use crate::cache::{Doubt, Memory};
use crate::signals::Subscription;
use crate::sql::{Statement, Value};
use crate::{Deferred, Result, Store, Tx};
use std::collections::{BTreeMap, HashMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;
use tokio::sync::{Notify, mpsc};
use tokio::time::{Instant, sleep_until};

/// The lanes that have a worker at this instance.
#[derive(Default)]
struct Lanes(Mutex<HashMap<String, Weak<Lane>>>);

impl Memory for Lanes {
    const FORGOTTEN_AFTER: Option<Doubt> = None;
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[derive(Default)]
struct Running {
    /// By the number of the slot: the job's id and place.
    jobs: HashMap<u64, (String, Place)>,
    last_slot: u64,
    usage: Usage,
    /// Whether the worker is taking jobs from the table, by the usage that it has seen before.
    is_taking: bool,
    /// The signals that the worker has had.
    signals: u64,
}

struct Lane {
    limits: Limits,
    running: Mutex<Running>,
    /// The slots bound its length. A task is still its JSON.
    handed_over: mpsc::UnboundedSender<(Job<String>, Slot)>,
    should_look: Notify,
}

/// A job's share of its lane's limits. Drop it when the attempt is over.
pub struct Slot {
    lane: Arc<Lane>,
    number: u64,
    /// The worker's count of signals at the start, if no other job was waiting then.
    signals: Option<u64>,
}

impl Lane {
    fn occupy(
        self: &Arc<Self>,
        running: &mut Running,
        id: &str,
        place: &Place,
        signals: Option<u64>,
    ) -> Slot {
        running.last_slot += 1;
        running.usage.add(place);
        running.jobs.insert(running.last_slot, (id.to_owned(), place.clone()));
        Slot { lane: Arc::clone(self), number: running.last_slot, signals }
    }

    fn reserve(self: &Arc<Self>, job: &Job<String>) -> Option<Slot> {
        let mut running = lock(&self.running);
        let (has_room, signals) = (running.usage.has_room(&self.limits, &job.place), running.signals);
        (has_room && !running.is_taking)
            .then(|| self.occupy(&mut running, &job.id, &job.place, Some(signals)))
    }
}

impl Slot {
    /// Whether its job comes straight from this instance's commit, so that the caches have what it is about.
    #[must_use]
    pub fn is_handed_over(&self) -> bool {
        self.signals.is_some()
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        let mut running = lock(&self.lane.running);
        let Some((_, place)) = running.jobs.remove(&self.number) else { return };
        let was_full = !running.usage.has_room(&self.lane.limits, &place);
        running.usage.remove(&place);
        if was_full || self.signals != Some(running.signals) {
            self.lane.should_look.notify_one();
        }
    }
}

/// The source of one lane's jobs for an instance. It renews the leases of those that are running.
pub struct Worker<T> {
    store: Store,
    name: &'static str,
    lane: Arc<Lane>,
    handed_over: mpsc::UnboundedReceiver<(Job<String>, Slot)>,
    taken: VecDeque<(Job<T>, Slot)>,
    queued: Subscription,
    renew_at: Instant,
}

impl<T: Task> Worker<T> {
    /// Registers the instance's worker for a lane. Jobs that fall due later need [`wake_due`].
    #[must_use]
    pub fn new(store: &Store, name: &'static str, limits: Limits) -> Self {
        let (sender, handed_over) = mpsc::unbounded_channel();
        let lane =
            Lane { limits, running: Mutex::default(), handed_over: sender, should_look: Notify::new() };
        let lane = Arc::new(lane);
        lock(&store.memory::<Lanes>().0).insert(name.to_owned(), Arc::downgrade(&lane));
        let queued = store.subscribe(Queued(name));
        Self {
            store: store.clone(),
            name,
            lane,
            handed_over,
            taken: VecDeque::new(),
            queued,
            renew_at: Instant::now(),
        }
    }

    /// Waits for the next job.
    pub async fn next(&mut self) -> (Job<T>, Slot) {
        loop {
            if let Some(job) = self.taken.pop_front() {
                return job;
            }
            tokio::select! {
                Some((job, slot)) = self.handed_over.recv() => self.taken.extend(job.parsed().zip(Some(slot))),
                _ = self.queued.changed() => {
                    lock(&self.lane.running).signals += 1;
                    self.take().await;
                }
                () = self.lane.should_look.notified() => self.take().await,
                () = sleep_until(self.renew_at) => self.renew().await,
            }
        }
    }

    async fn take(&mut self) {
        let usage = {
            let mut running = lock(&self.lane.running);
            running.is_taking = true;
            running.usage.clone()
        };
        // After a failure, the jobs are signalled again.
        let jobs =
            take::take_beside(&self.store, self.name, &self.lane.limits, usage).await.unwrap_or_default();
        if !jobs.is_empty() {
            self.lane.should_look.notify_one();
        }
        let mut running = lock(&self.lane.running);
        running.is_taking = false;
        for job in jobs {
            let slot = self.lane.occupy(&mut running, &job.id, &job.place, None);
            self.taken.push_back((job, slot));
        }
    }

    async fn renew(&mut self) {
        let ids: Vec<String> = lock(&self.lane.running).jobs.values().map(|(id, _)| id.clone()).collect();
        let lease = Duration::from_millis(self.lane.limits.lease_ms.cast_unsigned());
        let outcome = take::renew(&self.store, &self.lane.limits, &Vec::from_iter(&ids)).await;
        self.renew_at = Instant::now() + if outcome.is_ok() { lease / 4 } else { lease / 40 };
    }
}

/// Wakes this instance's worker for a lane in which a job has fallen due.
pub fn wake_due(store: &Store, lane: &str) {
    store.signal_locally(Queued(lane));
}

/// A job that is due at once, and that this instance may take with the commit that queues it.
pub(super) struct NewJob(pub(super) Job<String>);

impl Deferred for NewJob {
    const IS_LAST: bool = true;

    async fn write_all(new: Vec<Self>, tx: &mut Tx) -> Result {
        let mut by_lane: BTreeMap<String, Vec<Job<String>>> = BTreeMap::new();
        for Self(job) in new {
            by_lane.entry(job.place.lane.clone()).or_default().push(job);
        }
        for (name, jobs) in by_lane {
            let count = jobs.len();
            let lane = lock(&tx.memory::<Lanes>().0).get(&name).and_then(Weak::upgrade);
            let taken = match lane.filter(|lane| !lane.handed_over.is_closed()) {
                Some(lane) => take_new(tx, lane, jobs).await?,
                None => 0,
            };
            if taken < count {
                tx.wake(Queued(&name));
            }
        }
        Ok(())
    }
}

/// Takes those of a lane's new jobs that can start at once, and returns their count.
async fn take_new(tx: &Tx, lane: Arc<Lane>, jobs: Vec<Job<String>>) -> Result<usize> {
    let mut jobs: Vec<_> =
        jobs.into_iter().filter_map(|job| lane.reserve(&job).map(|slot| (job, slot))).collect();
    if lane.limits.is_throttled && !jobs.is_empty() {
        let destinations: Vec<&String> = jobs.iter().map(|(job, _)| &job.place.destination).collect();
        for mut allowance in Allowance::read(tx, &destinations).await? {
            let destination = allowance.destination.clone();
            let is_its_own = |job: &Job<String>| job.place.destination == destination;
            // A destination that has just been in use may have a backlog, which goes first.
            let is_rested = allowance.is_rested(tx.now());
            jobs.retain_mut(|(job, _)| {
                if is_its_own(job) && is_rested {
                    job.turn_at = allowance.book(tx.now());
                }
                !is_its_own(job) || job.turn_at.is_some()
            });
            if jobs.iter().any(|(job, _)| is_its_own(job)) && !allowance.save(tx).await? {
                jobs.retain(|(job, _)| !is_its_own(job));
            }
        }
    }
    if jobs.is_empty() {
        return Ok(0);
    }
    let ids = Value::array(jobs.iter().map(|(job, _)| &job.id));
    let mut update = Statement::default();
    update.push(
        "UPDATE job SET due_at = ?, attempts = 1, is_running = 1",
        args![tx.now() + lane.limits.lease_ms],
    );
    update.push(&format!("WHERE id {}", tx.dialect.is_in("?")), vec![ids]);
    update.push(&format!("AND {HEAD_OF_LINE} RETURNING id"), args![tx.now()]);
    let taken: Vec<String> = tx.all(&update.sql, update.parameters).await?;
    jobs.retain(|(job, _)| taken.contains(&job.id));
    // If the worker has stopped meanwhile, the jobs fall due again when their leases end.
    tx.after_commit(move || jobs.into_iter().for_each(|job| drop(lane.handed_over.send(job))));
    Ok(taken.len())
}
