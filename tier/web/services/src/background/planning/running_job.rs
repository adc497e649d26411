//! What a job can use while it runs.

use super::configurations;
use messages::Store;
use messages::accounts::domains::Domain;
use messages::fair_pool::{Pool, Shares};
use messages::organisation::area::Area;
use planning::progress::Progress;
use std::ops::Range;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::OwnedSemaphorePermit;
use web_base::{Result, Tier};
use workforce::configuration::DayConfiguration;
use workforce::jobs::{self, SharedProgress};

/// On a busy instance, a calculation pauses after each slice of work. Its low priority is not enough in a container,
/// where all threads share one processor limit.
const BUSY_SLICE: Duration = Duration::from_millis(50);
const BUSY_PAUSE: Duration = Duration::from_millis(500);

/// The calculations that requests wait for.
static BRIEF_CALCULATIONS: Pool = Pool::new(Shares { total: 4, per_account: 2, per_destination: 2 });

/// A place for a job at this instance, which is free again when this is dropped.
pub(super) struct Worker {
    pub(super) account: String,
    pub(super) _place: OwnedSemaphorePermit,
}

pub struct RunningJob {
    pub tier: Arc<Tier>,
    pub domain: Domain,
    /// What its user could see when starting it, without the teams' agents.
    pub area: Area,
    pub(super) progress: SharedProgress,
    pub(super) worker: Arc<Worker>,
}

impl RunningJob {
    pub fn store(&self) -> &Store {
        &self.tier.store
    }

    /// Reports the share of the job that is done, from 0 to 1.
    pub fn report(&self, done: f64) {
        self.progress.report(done);
    }

    /// Runs a calculation on a low-priority thread. `share` is its part of the job's progress.
    pub async fn compute<T: Send + 'static>(
        &self,
        share: Range<f64>,
        work: impl FnOnce(&mut dyn Progress) -> Result<T> + Send + 'static,
    ) -> Result<T> {
        let tier = Arc::clone(&self.tier);
        let progress = self.progress.clone();
        let mut resumed_at = Instant::now();
        let on_progress = move |done: f64| {
            progress.report(share.start + (share.end - share.start) * done);
            if tier.load.is_busy() && resumed_at.elapsed() >= BUSY_SLICE {
                std::thread::sleep(BUSY_PAUSE);
                resumed_at = Instant::now();
            }
        };
        let worker = Arc::clone(&self.worker);
        jobs::calculate(on_progress, move |progress| {
            // A cancelled job keeps its worker until its thread has stopped.
            let _worker = worker;
            work(progress)
        })
        .await?
    }

    /// The configuration with which to replay a day, which is given in Unix milliseconds.
    pub(crate) async fn configuration_of_day(&self, day: Range<i64>) -> Result<DayConfiguration> {
        configurations::of_day(&self.tier, &self.domain, day).await
    }
}

/// Runs a calculation that is too short to need a job, on a low-priority thread and within its account's share.
pub async fn compute_briefly<T: Send + 'static>(
    account: &str,
    work: impl FnOnce(&mut dyn Progress) -> Result<T> + Send + 'static,
) -> Result<T> {
    let permit = BRIEF_CALCULATIONS.take(account, account, 1).await;
    jobs::calculate(drop, move |progress| {
        let _permit = permit;
        work(progress)
    })
    .await?
}

/// As [`compute_briefly`], for work that also reads so many rows that decoding them would hold up the runtime.
/// It must not call either function itself, and must not write: its thread has a low priority.
pub async fn load_and_compute<T: Send + 'static>(
    account: &str,
    work: impl Future<Output = Result<T>> + Send + 'static,
) -> Result<T> {
    let runtime = tokio::runtime::Handle::current();
    compute_briefly(account, move |_| runtime.block_on(work)).await
}
