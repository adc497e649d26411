//! Commits planned transactions together: one round trip verifies their assumptions, and the next writes the rest and
//! commits.
//!
//! An instance has one batch under way at most. The next starts at once if the instance is idle, and otherwise waits a
//! few milliseconds for more transactions.

use super::verification::{self, Plan, Verdict};
use super::{Collected, Shared, Tx};
use crate::sql::{Dialect, Statement};
use crate::{Db, Error, Result, Write};
use futures::FutureExt;
use opentelemetry::metrics::Counter;
use std::collections::VecDeque;
use std::panic::AssertUnwindSafe;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::{Notify, oneshot};
use tokio::time::{Instant, timeout_at};

const TRANSACTIONS_PER_BATCH: usize = 256;
const QUEUED_MAX: usize = 10_000;
/// The time from one batch's start to the next grows by this with each further transaction in it.
const INTERVAL_PER_TRANSACTION: Duration = Duration::from_millis(4);
const INTERVAL_MAX: Duration = Duration::from_millis(40);
/// A transaction that has not started after this time fails, so that requests do not pile up behind a stuck database.
const WAIT_MAX: Duration = Duration::from_secs(8);

/// An instance is busy if this many transactions without patience have come within [`BUSY_PERIOD`].
const BUSY_COUNT: usize = 20;
const BUSY_PERIOD: Duration = Duration::from_secs(2);
const BUSY_FACTOR: u32 = 3;

/// How long a planned transaction waits for another one whose commit it can share.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Patience {
    /// A person is waiting for it.
    #[default]
    None,
    /// It is a step on the way to something that a person is waiting for.
    Short,
    /// Nobody notices when it commits.
    Long,
}

impl Patience {
    /// On a busy instance a wait may last longer, because it nearly always ends early.
    pub(super) fn duration(self, is_busy: bool) -> Duration {
        let quiet = Duration::from_millis(match self {
            Self::None => 0,
            Self::Short => 50,
            Self::Long => 150,
        });
        if is_busy { quiet * BUSY_FACTOR } else { quiet }
    }
}

struct Metrics {
    batches: Counter<u64>,
    batched: Counter<u64>,
    repeated: Counter<u64>,
}

static METRICS: LazyLock<Metrics> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let counter = |name, about| {
        let counter = meter.u64_counter(name).with_description(about).build();
        // A rate misses the first increase of a series that did not exist.
        counter.add(0, &[]);
        counter
    };
    Metrics {
        batches: counter("centralita.store.batches", "Batches of transactions that were committed."),
        batched: counter(
            "centralita.store.batched.transactions",
            "Transactions that were committed in batches.",
        ),
        repeated: counter(
            "centralita.store.repeated.transactions",
            "Transactions that were repeated with locks.",
        ),
    }
});

pub(crate) fn start_counting() {
    LazyLock::force(&METRICS);
}

pub(super) fn count_repetition() {
    METRICS.repeated.add(1, &[]);
}

/// Why a transaction was not committed.
#[derive(Clone)]
pub(super) enum Failure {
    /// One of its assumptions was wrong, so nothing was written.
    Conflict,
    /// It has left nothing behind, and may be repeated.
    RolledBack(Error),
    /// It must not be repeated: its outcome is unknown, or the database is too busy.
    Final(Error),
}

impl Failure {
    pub(super) fn into_error(self) -> Error {
        match self {
            Self::Conflict => Error::Database("another transaction has changed its rows".to_owned()),
            Self::RolledBack(error) | Self::Final(error) => error,
        }
    }

    fn too_busy() -> Self {
        Self::Final(Error::Database("too many writes are waiting: check the database's load".to_owned()))
    }
}

type Outcome = std::result::Result<(), Failure>;

struct Queued {
    writes: Vec<Write>,
    collected: Collected,
    since: Instant,
    /// The end of its patience.
    deadline: Instant,
    reply: oneshot::Sender<Outcome>,
}

#[derive(Default)]
struct State {
    queued: VecDeque<Queued>,
    /// Whether a task is working through the queue.
    is_running: bool,
    earliest_start: Option<Instant>,
    /// The first deadline in the queue.
    deadline: Option<Instant>,
    /// The transactions that have entered the queue so far.
    total: u64,
    /// When the latest ones without patience came.
    urgent_times: VecDeque<Instant>,
}

/// How busy an instance's batches are.
#[derive(Debug, Clone, Copy)]
pub struct WriteLoad {
    /// How long the batch has been overdue.
    pub delay: Duration,
    /// The planned transactions since the store was opened.
    pub total: u64,
}

/// The planned transactions that wait for a batch.
#[derive(Default)]
pub(crate) struct Queue {
    state: Mutex<State>,
    has_changed: Notify,
    /// Whether the last batch has failed. Of a series of failures, only the first is logged.
    is_failing: AtomicBool,
}

impl Queue {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Ends the patience of all waiting transactions.
    pub(crate) fn hurry(&self) {
        let mut state = self.state();
        state.deadline = state.deadline.map(|deadline| deadline.min(Instant::now()));
        self.has_changed.notify_one();
    }

    pub(crate) fn is_busy(&self) -> bool {
        self.state().is_busy(Instant::now())
    }

    pub(crate) fn load(&self) -> WriteLoad {
        let state = self.state();
        WriteLoad {
            delay: state.deadline.map_or(Duration::ZERO, |deadline| deadline.elapsed()),
            total: state.total,
        }
    }

    /// Waits until a batch is due, and takes it. `None` once the queue is empty.
    async fn next_batch(&self) -> Option<Vec<Queued>> {
        loop {
            let due = {
                let mut state = self.state();
                let Some(due) = state.due() else {
                    state.is_running = false;
                    return None;
                };
                if due <= Instant::now() {
                    return Some(state.take_batch());
                }
                due
            };
            let _ = timeout_at(due, self.has_changed.notified()).await;
        }
    }
}

impl State {
    /// The end of the patience of a transaction that comes now.
    fn deadline_for(&mut self, patience: Patience, now: Instant) -> Instant {
        if patience == Patience::None {
            self.urgent_times.push_front(now);
            self.urgent_times.truncate(BUSY_COUNT);
        }
        now + patience.duration(self.is_busy(now))
    }

    fn is_busy(&self, now: Instant) -> bool {
        self.urgent_times.get(BUSY_COUNT - 1).is_some_and(|at| now - *at < BUSY_PERIOD)
    }

    fn due(&self) -> Option<Instant> {
        if self.queued.len() >= TRANSACTIONS_PER_BATCH {
            return Some(self.queued[0].since);
        }
        self.deadline.map(|deadline| self.earliest_start.map_or(deadline, |start| start.max(deadline)))
    }

    fn take_batch(&mut self) -> Vec<Queued> {
        let batch: Vec<Queued> = self.queued.drain(..self.queued.len().min(TRANSACTIONS_PER_BATCH)).collect();
        let urgent = batch.iter().filter(|queued| queued.deadline == queued.since).count() as u32;
        let interval = (INTERVAL_PER_TRANSACTION * urgent.saturating_sub(1)).min(INTERVAL_MAX);
        self.earliest_start = Some(Instant::now() + interval);
        self.deadline = self.queued.iter().map(|queued| queued.deadline).min();
        batch
    }
}

/// Commits a planned transaction with the next batch. It stays in the queue if its caller has gone.
pub(super) async fn commit(tx: Tx) -> Outcome {
    let writes = std::mem::take(&mut tx.work().pending().writes);
    let collected = std::mem::take(&mut *tx.collected());
    let since = Instant::now();
    let (reply, outcome) = oneshot::channel();
    {
        let mut state = tx.shared.batches.state();
        if state.queued.len() >= QUEUED_MAX {
            return Err(Failure::too_busy());
        }
        let deadline = state.deadline_for(tx.patience, since);
        let is_most_urgent = state.deadline.is_none_or(|first| deadline < first);
        if is_most_urgent {
            state.deadline = Some(deadline);
        }
        state.total += 1;
        state.queued.push_back(Queued { writes, collected, since, deadline, reply });
        if !std::mem::replace(&mut state.is_running, true) {
            tokio::spawn(work_through(tx.committed(), Arc::clone(&tx.shared)));
        } else if is_most_urgent {
            tx.shared.batches.has_changed.notify_one();
        }
    }
    outcome.await.unwrap_or_else(|_| Err(Failure::Final(Error::Database("the batch was lost".to_owned()))))
}

async fn work_through(db: Db, shared: Arc<Shared>) {
    while let Some(batch) = shared.batches.next_batch().await {
        let (late, mut batch): (Vec<_>, Vec<_>) =
            batch.into_iter().partition(|queued| queued.since.elapsed() > WAIT_MAX);
        reply_to(late, &Err(Failure::too_busy()));
        // After a panic the callers get an error, and the queue goes on.
        if let Ok(outcome) = AssertUnwindSafe(write(&db, &shared, &mut batch).boxed()).catch_unwind().await {
            reply_to(batch, &outcome);
        }
    }
}

fn reply_to(transactions: Vec<Queued>, outcome: &Outcome) {
    for Queued { collected, reply, .. } in transactions {
        // Its threads are free before its caller goes on.
        drop(collected);
        let _ = reply.send(outcome.clone());
    }
}

/// Commits a batch. Transactions with a wrong assumption get their reply and leave it.
async fn write(db: &Db, shared: &Arc<Shared>, batch: &mut Vec<Queued>) -> Outcome {
    if batch.is_empty() {
        return Ok(());
    }
    let tx = prepare(db, shared, batch).await.map_err(Failure::RolledBack);
    let outcome = match tx {
        Ok(_) if batch.is_empty() => return Ok(()),
        Ok(tx) => tx.finish().await,
        Err(failure) => Err(failure),
    };
    let was_failing = shared.batches.is_failing.swap(outcome.is_err(), Ordering::Relaxed);
    match &outcome {
        Ok(()) => {
            shared.note_commit();
            METRICS.batches.add(1, &[]);
            METRICS.batched.add(batch.len() as u64, &[]);
        }
        Err(Failure::RolledBack(error)) if !was_failing => {
            tracing::info!(%error, "a batch failed, and is repeated one by one")
        }
        Err(_) => {}
    }
    outcome
}

/// Starts the batch's transaction, and verifies its assumptions in it.
async fn begin_verified(db: &Db, shared: &Arc<Shared>, batch: &mut Vec<Queued>) -> Result<Tx> {
    // Each round but the last loses a transaction.
    loop {
        let tx = Tx::new(db, shared, Some(shared.database.begin_batch().await?));
        let plans: Vec<_> = batch
            .iter()
            .map(|queued| Plan { assumptions: &queued.collected.assumptions, writes: &queued.writes })
            .collect();
        let Verdict { wrong, written } = verification::run(&tx, &plans).await?;
        let must_roll_back = written.iter().any(|(position, _)| wrong.contains(position));
        if must_roll_back {
            tx.connection().roll_back().await?;
        } else {
            for (position, index) in written.into_iter().rev() {
                drop(batch[position].writes.remove(index));
            }
        }
        for position in wrong.into_iter().rev() {
            reply_to(vec![batch.remove(position)], &Err(Failure::Conflict));
        }
        if !must_roll_back || batch.is_empty() {
            return Ok(tx);
        }
    }
}

/// Does everything but the commit.
async fn prepare(db: &Db, shared: &Arc<Shared>, batch: &mut Vec<Queued>) -> Result<Tx> {
    let mut tx = begin_verified(db, shared, batch).await?;
    let mut writes = Vec::new();
    for queued in batch {
        let own = std::mem::take(&mut queued.collected);
        let mut all = tx.collected();
        all.deferred.append(own.deferred);
        all.topics.extend(own.topics);
        all.effects.extend(own.effects);
        all.publications.extend(own.publications);
        writes.push(std::mem::take(&mut queued.writes));
    }
    let statements = match db.dialect {
        Dialect::Sqlite => writes.into_iter().flatten().map(Write::into_statement).collect(),
        Dialect::Postgres => crate::write::merge(writes),
    };
    for Statement { sql, parameters } in statements? {
        tx.connection().write(&sql, parameters).await.inspect_err(|_| db.note_failure())?;
    }
    tx.write_shared_rows().await?;
    Ok(tx)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_patience_is_longer_only_while_urgent_transactions_are_frequent() {
        for (interval_ms, pause_ms, patience_ms) in [(50, 0, 150), (200, 0, 50), (50, 2_000, 50)] {
            let (mut state, mut now) = (State::default(), Instant::now());
            for _ in 0..2 * BUSY_COUNT {
                now += Duration::from_millis(interval_ms);
                assert_eq!(state.deadline_for(Patience::None, now), now);
            }
            now += Duration::from_millis(pause_ms);
            assert_eq!(state.deadline_for(Patience::Short, now) - now, Duration::from_millis(patience_ms));
        }
    }
}
