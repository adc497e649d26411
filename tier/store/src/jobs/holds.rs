//! Held jobs, which wait for something other than their own retry delay. Workers skip them meanwhile.

use super::job::{JobError, Place, Queued, Task};
use super::queue::{self, Stored, Timing};
use crate::{Result, Tx, Write, new_id};

/// The time at which a held job is due. It stays exact in JavaScript.
pub const HELD_UNTIL: i64 = (1 << 53) - 1;

/// Queues a job that falls due at its [`release`], and returns its id. It keeps its place in its thread; with
/// `yields_at`, only until that time.
pub async fn push_held(
    tx: &mut Tx,
    place: &Place,
    task: &impl Task,
    yields_at: Option<i64>,
) -> Result<String> {
    let id = new_id();
    let timing = Timing { due_at: HELD_UNTIL, yields_at, ..Timing::of(task, tx.now()) };
    queue::insert(tx, &id, place, &Stored::new(&id, task), timing).await?;
    Ok(id)
}

/// Lets a held job fall due.
pub async fn release(tx: &mut Tx, id: &str) -> Result {
    let sql = "UPDATE job SET due_at = $3, yields_at = NULL WHERE id = $1 AND due_at = $2 RETURNING lane";
    if let Some(lane) = tx.one::<String>(sql, args![id, HELD_UNTIL, tx.now()]).await? {
        tx.wake(Queued(&lane));
    }
    Ok(())
}

/// Delays all waiting jobs of a lane and destination until a time, after an error that they would all meet.
pub async fn postpone_all(tx: &Tx, place: &Place, job_error: &JobError, until: i64) -> Result {
    let locking = tx.dialect.locking("FOR UPDATE SKIP LOCKED");
    let is_waiting = format!(
        "id IN (SELECT id FROM job
        WHERE lane = $lane AND destination = $destination AND due_at < $due_at AND is_running = 0 {locking})"
    );
    let changes = values![due_at = until, cause = job_error.cause, detail = job_error.detail];
    Write::update("job", values![], changes)
        .only_if(&is_waiting)
        .bind(values![lane = place.lane, destination = place.destination])
        .run(tx)
        .await
}
