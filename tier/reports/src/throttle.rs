//! Limits how much of the database and the processor reports use, so that they do not slow down the desks.

use messages::sql::{Parameter, Value, marks};
use messages::{Error, Result};
use std::sync::LazyLock;
use tokio::sync::{Semaphore, SemaphorePermit};

/// SQLite has four readers.
const PERMITS_MAX: usize = 2;
/// Ids in one statement.
const IDS_AT_ONCE: usize = 200;

/// At most half of the cores. The semaphore is fair, so a short query runs between the batches of a long one.
static PERMITS: LazyLock<Semaphore> = LazyLock::new(|| {
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    Semaphore::new((cores / 2).clamp(1, PERMITS_MAX))
});

/// Waits for a permit to read and decode one batch.
pub(crate) async fn permit() -> SemaphorePermit<'static> {
    PERMITS.acquire().await.expect("the semaphore is never closed")
}

/// Runs work on the pool for blocking tasks.
pub(crate) async fn compute<T: Send + 'static>(
    work: impl FnOnce() -> Result<T> + Send + 'static,
) -> Result<T> {
    tokio::task::spawn_blocking(work).await.map_err(Error::database)?
}

/// A list for `IN`, for a `Statement`.
pub(crate) struct IdList {
    /// `(?, ?, …)`.
    pub(crate) marks: String,
    pub(crate) values: Vec<Value>,
}

/// Splits IDs into lists of a fixed length, padded with repeats, because connections cache every distinct statement.
pub(crate) fn id_lists(ids: &[impl Parameter]) -> Vec<IdList> {
    let length = if ids.len() <= IDS_AT_ONCE / 10 { IDS_AT_ONCE / 10 } else { IDS_AT_ONCE };
    let lists = ids.chunks(length).map(|ids| ids.iter().cycle().take(length).map(Parameter::value).collect());
    lists.map(|values| IdList { marks: format!("({})", marks(length)), values }).collect()
}
