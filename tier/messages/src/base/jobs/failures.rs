//! The failed jobs of the crate `store`, with their error texts encrypted.

pub use store::jobs::failures::*;

use super::{Job, JobError, Place, Task, encrypted};
use crate::base::error_texts;
use crate::{Db, Result, Tx};
use store::jobs::failures as stored;

/// As [`stored::give_up`].
pub async fn give_up<T: Task>(tx: &Tx, job: &Job<T>, job_error: &JobError) -> Result<bool> {
    stored::give_up(tx, job, &encrypted(tx, &job.place, job_error).await?).await
}

/// As [`stored::add`].
pub async fn add<T: Task>(tx: &Tx, place: Place, task: T, job_error: &JobError) -> Result {
    let job_error = encrypted(tx, &place, job_error).await?;
    stored::add(tx, place, task, &job_error).await
}

/// As [`stored::page`].
pub async fn page(db: &Db, selection: Selection<'_>, before: &str) -> Result<Vec<Failure>> {
    let mut failures = stored::page(db, selection, before).await?;
    for failure in &mut failures {
        failure.detail = error_texts::read(db, &failure.detail).await?;
    }
    Ok(failures)
}

/// As [`stored::troubles`].
pub async fn troubles(db: &Db, selection: Selection<'_>) -> Result<Vec<Trouble>> {
    let mut troubles = stored::troubles(db, selection).await?;
    for Trouble { job_error, .. } in &mut troubles {
        job_error.detail = error_texts::read(db, &job_error.detail).await?;
    }
    Ok(troubles)
}
