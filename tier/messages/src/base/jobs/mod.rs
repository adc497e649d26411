//! The store's jobs. The functions that write or read an error text are replaced by ones that encrypt it.

pub mod failures;
pub mod overview;

pub use crate::base::lane::Lane;
pub use store::jobs::*;

use crate::base::error_texts;
use crate::{Db, Result, Tx};

/// As [`store::jobs::retry`].
pub async fn retry<T: Task>(tx: &Tx, job: &Job<T>, setback: &Setback, after_ms: i64) -> Result<bool> {
    store::jobs::retry(tx, job, &encrypted(tx, &job.place, setback).await?, after_ms).await
}

/// The cluster knows no customer's data, and a job without a conversation sends none.
async fn encrypted(db: &Db, place: &Place, setback: &Setback) -> Result<Setback> {
    if setback.detail.is_empty() || place.subject.is_empty() || place.lane == Lane::Cluster.word() {
        return Ok(setback.clone());
    }
    let detail = error_texts::encrypt_for_thread(db, &place.thread, &setback.detail).await?;
    Ok(Setback { cause: setback.cause.clone(), detail })
}
