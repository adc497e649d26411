//! The store's failures, with encrypted error texts.

pub use store::jobs::failures::*;

use super::{Job, Place, Setback, Task, encrypted};
use crate::base::error_texts;
use crate::{Db, Result, Tx};
use store::jobs::failures as stored;

/// As [`stored::give_up`].
pub async fn give_up<T: Task>(tx: &Tx, job: &Job<T>, setback: &Setback) -> Result<bool> {
    stored::give_up(tx, job, &encrypted(tx, &job.place, setback).await?).await
}

/// As [`stored::add`].
pub async fn add<T: Task>(tx: &Tx, place: Place, task: T, setback: &Setback) -> Result {
    let setback = encrypted(tx, &place, setback).await?;
    stored::add(tx, place, task, &setback).await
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
    for Trouble { setback, .. } in &mut troubles {
        setback.detail = error_texts::read(db, &setback.detail).await?;
    }
    Ok(troubles)
}
