//! A worker's attempt at a job, from taking it to storing its outcome.

use super::failure::{self, Failure};
use super::job::{Owner, State};
use super::metrics;
use super::payload::Payload;
use futures::FutureExt;
use messages::sql::{Json, NamedValues, Value};
use messages::{Result, Store, Tx, Write, new_id};
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// Another worker takes a job over if its own has been silent for this long.
pub const LEASE_MS: i64 = 20_000;
/// A job may be what kills its instance, for example by its memory, so it is repeated only once.
pub const ATTEMPTS_MAX: i64 = 2;
const RENEW_EVERY: Duration = Duration::from_secs(1);

type Outcome = std::result::Result<Payload, Failure>;

/// A job's progress, which its calculation sets and its worker stores.
#[derive(Debug, Clone, Default)]
pub struct SharedProgress(Arc<AtomicI64>);

impl SharedProgress {
    /// Takes the share that is done, from 0 to 1. It never goes back, and is below 100 % until the result is stored.
    pub fn report(&self, done: f64) {
        let percent = (done * 100.0) as i64;
        self.0.fetch_max(percent.min(99), Ordering::Relaxed);
    }

    fn percent(&self) -> i64 {
        self.0.load(Ordering::Relaxed)
    }
}

record! {
    pub struct DueJob { id: String, kind: String, attempts: i64, due_at: i64, request: Vec<u8> }
}

/// A job that this instance holds.
#[derive(Debug)]
pub struct Attempt {
    /// The job's id.
    pub id: String,
    /// The job's kind.
    pub kind: String,
    /// The user who started it, with the area of that moment.
    pub owner: Owner,
    /// What it is to calculate.
    pub request: Payload,
    /// Where its work reports.
    pub progress: SharedProgress,
    /// Counts from 1.
    number: i64,
    holder: String,
}

/// Accounts take turns: first the one with the fewest running jobs, then the one whose last turn was longest ago.
async fn next_due(tx: &Tx, kinds: &[&str], left_out: &[String]) -> Result<Option<(DueJob, Owner)>> {
    let sql = format!(
        "SELECT {}, {} FROM planning_job j WHERE due_at <= $1 AND kind {} AND NOT (account {}) ORDER BY
            (SELECT COUNT(*) FROM planning_job other WHERE other.account = j.account AND other.due_at > $1),
            (SELECT COALESCE(MAX(started_at), 0) FROM planning_job other WHERE other.account = j.account),
            created_at, id
        LIMIT 1 {}",
        DueJob::columns("j"),
        Owner::columns("j"),
        tx.dialect.is_in("$2"),
        tx.dialect.is_in("$3"),
        tx.dialect.locking("FOR UPDATE OF j SKIP LOCKED"),
    );
    // An empty list has no type.
    let accounts = Value::array(left_out.iter().map(String::as_str).chain([""]));
    tx.one(&sql, args![tx.now(), Value::array(kinds), accounts]).await
}

impl Attempt {
    /// Takes the next job of some kinds, unless its account is `left_out`. Other kinds are left to the instances of a
    /// later release.
    pub async fn take(store: &Store, kinds: &[&str], left_out: &[String]) -> Result<Option<Self>> {
        let tx = store.begin().await?;
        let Some((job, owner)) = next_due(&tx, kinds, left_out).await? else { return Ok(None) };
        let DueJob { id, kind, attempts, due_at, request } = job;
        let now = tx.now();
        let holder = new_id();
        let number = attempts + 1;
        let changes = values![
            state = State::Running,
            holder,
            attempts = number,
            started_at = now,
            due_at = now + LEASE_MS
        ];
        Write::update("planning_job", values![id], changes).run(&tx).await?;
        tx.commit().await?;
        metrics::count_time(&kind, State::Queued, Duration::from_millis(now.abs_diff(due_at)));
        let progress = SharedProgress::default();
        Ok(Some(Self { id, kind, owner, request: Payload(request), progress, number, holder }))
    }

    /// Does the job's work, and stores its outcome. The work is dropped if the job is cancelled or takes too long. It
    /// is also dropped when `shutdown` completes, and the job then returns to the queue.
    pub async fn run(
        &self,
        store: &Store,
        work: impl Future<Output = Outcome>,
        time_max: Duration,
        shutdown: impl Future<Output = ()>,
    ) -> Result {
        if self.number > ATTEMPTS_MAX {
            return self.finish(store, Err(failure::interrupted().into())).await;
        }
        let began = Instant::now();
        let stored = tokio::select! {
            outcome = self.contain(work, time_max) => self.finish(store, outcome).await,
            () = self.renew_until_lost(store) => Ok(()),
            () = shutdown => self.give_back(store).await,
        };
        metrics::count_time(&self.kind, State::Running, began.elapsed());
        stored
    }

    /// Turns a panic or too long a time into a failure.
    async fn contain(&self, work: impl Future<Output = Outcome>, time_max: Duration) -> Outcome {
        match timeout(time_max, AssertUnwindSafe(work).catch_unwind()).await {
            Ok(Ok(outcome)) => outcome,
            Ok(Err(_panic)) => {
                tracing::error!(job = self.id, kind = self.kind, "a planning job failed with a panic");
                Err(failure::internal().into())
            }
            Err(_elapsed) => Err(failure::too_slow(time_max).into()),
        }
    }

    /// Returns when the job has been cancelled or taken over.
    async fn renew_until_lost(&self, store: &Store) {
        loop {
            sleep(RENEW_EVERY).await;
            let changes = values![percent = self.progress.percent(), due_at = store.now() + LEASE_MS];
            match self.update(store, changes).await {
                Ok(true) => {}
                Ok(false) => return,
                Err(error) => {
                    tracing::warn!(job = self.id, %error, "a planning job's progress was not stored")
                }
            }
        }
    }

    async fn finish(&self, store: &Store, outcome: Outcome) -> Result {
        let (state, details) = match outcome {
            Ok(result) => (State::Done, values![percent = 100_i64, result = result.0]),
            Err(failure) => (State::Failed, values![failure = Json(failure)]),
        };
        let end = values![state, holder = "", ended_at = store.now(), due_at = None::<i64>];
        if self.update(store, end.and(details)).await? {
            metrics::count_end(&self.kind, state);
        }
        Ok(())
    }

    /// An orderly shutdown does not count as an attempt.
    async fn give_back(&self, store: &Store) -> Result {
        let attempts = self.number - 1;
        let changes =
            values![state = State::Queued, holder = "", percent = 0_i64, attempts, due_at = store.now()];
        self.update(store, changes).await.map(drop)
    }

    /// Changes the job. False if this attempt no longer holds it.
    async fn update(&self, store: &Store, changes: NamedValues) -> Result<bool> {
        let write = Write::update("planning_job", values![id = self.id], changes)
            .only_if("holder = $attempt")
            .bind(values![attempt = self.holder])
            .returning("attempts");
        store.apply_if(write).await
    }
}
