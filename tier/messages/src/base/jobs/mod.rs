//! The store's jobs. The functions that write or read an error text are replaced by ones that encrypt it.

pub mod failures;
pub mod overview;

pub use crate::base::job_lanes::Lane;
pub use store::jobs::*;

use crate::base::error_texts;
use crate::{Db, Result, Tx};

/// As [`store::jobs::retry`].
pub async fn retry<T: Task>(tx: &Tx, job: &Job<T>, job_error: &JobError, after_ms: i64) -> Result<bool> {
    store::jobs::retry(tx, job, &encrypted(tx, &job.place, job_error).await?, after_ms).await
}

/// The cluster knows no customer's data, and a job without a conversation sends none.
async fn encrypted(db: &Db, place: &Place, job_error: &JobError) -> Result<JobError> {
    if job_error.detail.is_empty() || place.subject.is_empty() || place.lane == Lane::Cluster.word() {
        return Ok(job_error.clone());
    }
    let detail = error_texts::encrypt_for_thread(db, &place.thread, &job_error.detail).await?;
    Ok(JobError { cause: job_error.cause.clone(), detail })
}
