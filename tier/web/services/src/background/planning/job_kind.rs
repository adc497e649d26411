//! What a kind of planning job consists of.

use super::running_job::RunningJob;
use futures::future::BoxFuture;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::time::Duration;
use web_base::Result;
use workforce::jobs::Payload;

/// A kind of job. Its request and output are stored unencrypted, so they must hold no data of customers.
pub trait JobKind: 'static {
    /// Its name in the store and in metrics.
    const NAME: &'static str;
    const TIME_MAX: Duration = Duration::from_secs(300);
    type Request: Serialize + DeserializeOwned + Send + Sync + 'static;
    type Output: Serialize + DeserializeOwned + Send + 'static;

    /// Loads the data, and passes the calculation to [`RunningJob::compute`]. It may be dropped at any await, and
    /// runs again after a crash.
    fn run(job: &RunningJob, request: Self::Request) -> impl Future<Output = Result<Self::Output>> + Send;
}

/// A kind of job without its types, so that workers can have a list of kinds.
#[derive(Clone, Copy)]
pub struct Runner {
    pub(super) kind: &'static str,
    pub(super) time_max: Duration,
    pub(super) run: fn(&RunningJob, Payload) -> BoxFuture<'_, Result<Payload>>,
}

impl Runner {
    pub(super) const fn of<Kind: JobKind>() -> Self {
        Self { kind: Kind::NAME, time_max: Kind::TIME_MAX, run: run_stored::<Kind> }
    }
}

fn run_stored<Kind: JobKind>(job: &RunningJob, request: Payload) -> BoxFuture<'_, Result<Payload>> {
    Box::pin(async move {
        let request = request.decode().await?;
        let output = Kind::run(job, request).await?;
        job.compute(0.0..1.0, move |_| Ok(Payload::of_result(&output)?)).await
    })
}
