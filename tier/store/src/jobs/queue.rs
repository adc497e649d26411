//! The queue: jobs enter it, come back for another attempt, and leave it.

use super::job::{Job, JobError, Place, Queued, Task};
use super::worker::NewJob;
use crate::sql::Json;
use crate::{Db, Error, Result, Store, Tx, Write, new_id};

/// An urgent job counts as due since so long ago. It does not overtake jobs that have waited even longer.
const HEAD_START_MS: i64 = 3_600_000;

/// Queues a job that falls due at once, or at a time. The caller has locked its thread.
pub async fn push(tx: &mut Tx, place: &Place, task: &impl Task, not_before: Option<i64>) -> Result {
    let Some(due_at) = not_before else { return push_due(tx, place, task, Timing::of(task, tx.now())).await };
    let id = new_id();
    insert(tx, &id, place, &Stored::new(&id, task), Timing::of(task, due_at)).await
}

/// Queues a job ahead of its lane's backlog, but still behind the earlier jobs of its thread.
pub async fn push_urgent(tx: &mut Tx, place: &Place, task: &impl Task) -> Result {
    let timing = Timing { due_at: tx.now() - HEAD_START_MS, ..Timing::of(task, tx.now()) };
    push_due(tx, place, task, timing).await
}

async fn push_due(tx: &mut Tx, place: &Place, task: &impl Task, timing: Timing) -> Result {
    let id = new_id();
    let stored = Stored::new(&id, task);
    if tx.replay().is_some() {
        return insert(tx, &id, place, &stored, timing).await;
    }
    insert_row(tx, &id, place, &stored, timing).await?;
    tx.defer(NewJob(Job {
        id,
        place: place.clone(),
        task: stored.task,
        request_id: stored.request_id,
        created_at: timing.created_at,
        attempts: 1,
        may_be_sent: false,
        replay: None,
        turn_at: None,
    }));
    Ok(())
}

record! {
    pub struct Stored { kind: String, task: String, request_id: String }
}

impl Stored {
    pub(super) fn new(id: &str, task: &impl Task) -> Self {
        let json = serde_json::to_string(task).expect("stored types have text keys");
        Self { kind: task.kind().to_owned(), task: json, request_id: id.to_owned() }
    }
}

/// The times of a new job.
#[derive(Clone, Copy)]
pub(super) struct Timing {
    pub(super) created_at: i64,
    pub(super) due_at: i64,
    pub(super) yields_at: Option<i64>,
    pub(super) is_quiet: bool,
}

impl Timing {
    pub(super) fn of(task: &impl Task, due_at: i64) -> Self {
        Self { created_at: due_at, due_at, yields_at: None, is_quiet: task.is_quiet() }
    }
}

pub(super) async fn insert(tx: &mut Tx, id: &str, place: &Place, task: &Stored, timing: Timing) -> Result {
    tx.wake(Queued(&place.lane));
    insert_row(tx, id, place, task, timing).await
}

async fn insert_row(tx: &Tx, id: &str, place: &Place, task: &Stored, timing: Timing) -> Result {
    let Place { lane, account, domain, destination, thread, subject } = place;
    let original_at = tx.replay().map(|replay| replay.original_at);
    let row = values![
        id,
        lane,
        account,
        domain,
        destination,
        thread,
        subject,
        kind = task.kind,
        task = task.task,
        request_id = task.request_id,
        created_at = timing.created_at,
        due_at = timing.due_at,
        yields_at = timing.yields_at,
        is_quiet = timing.is_quiet,
        original_at
    ]
    .computed(
        "position",
        "(SELECT COALESCE(MAX(position), 0) + 1 FROM job WHERE thread = $thread AND lane = $lane)",
    );
    Write::insert("job", row).within("thread").run(tx).await
}

/// Takes back the jobs of a kind that are about a subject of a thread.
pub async fn withdraw(tx: &mut Tx, thread: &str, subject: &str, kind: &str) -> Result {
    let sql = "DELETE FROM job WHERE thread = $1 AND subject = $2 AND kind = $3 RETURNING lane";
    for lane in tx.all::<String>(sql, args![thread, subject, kind]).await? {
        tx.wake(Queued(&lane));
    }
    Ok(())
}

/// As [`withdraw`], for a job that is usually running. Its worker looks for the next one, so nobody is woken.
pub async fn withdraw_quietly(tx: &Tx, thread: &str, subject: &str, kind: &str) -> Result {
    Write::delete("job", values![thread, subject, kind]).run(tx).await
}

/// Whether a job is still in the queue.
pub async fn exists<T: Task>(db: &Db, job: &Job<T>) -> Result<bool> {
    db.any("SELECT id FROM job WHERE id = $1", args![job.id]).await
}

/// Locks a job. False if it is gone, or another instance has taken it meanwhile.
pub async fn is_own<T: Task>(tx: &Tx, job: &Job<T>) -> Result<bool> {
    tx.lock_row("job", values![id = job.id, attempts = job.attempts]).await
}

/// As [`is_own`], but it does not wait. False also if another transaction holds the job.
pub async fn try_lock<T: Task>(tx: &Tx, job: &Job<T>) -> Result<bool> {
    let locking = tx.dialect.locking("FOR UPDATE SKIP LOCKED");
    let sql = format!("SELECT id FROM job WHERE id = $1 AND attempts = $2 {locking}");
    tx.any(&sql, args![job.id, job.attempts]).await
}

/// Records that a send which must not be repeated is about to start. It fails if another instance has taken the job.
pub async fn mark_sending<T: Task>(tx: &Tx, job: &Job<T>) -> Result {
    if !is_own(tx, job).await? {
        return Err(Error::conflict("another instance has the job now"));
    }
    Write::update("job", values![id = job.id], values![may_be_sent = true]).run(tx).await
}

/// Puts a job back, without an error and without counting its attempt.
pub async fn postpone<T: Task>(store: &Store, job: &Job<T>, after_ms: i64) -> Result {
    let sql =
        "UPDATE job SET due_at = $3, attempts = attempts - 1, is_running = 0 WHERE id = $1 AND attempts = $2";
    store.write(sql, args![job.id, job.attempts, store.now() + after_ms]).await
}

/// Removes a job that is done.
pub async fn finish<T: Task>(tx: &Tx, job: &Job<T>) -> Result {
    Write::delete("job", values![id = job.id]).run(tx).await
}

/// Stores a job's task, request id and mark for a later attempt. False if another instance has taken it meanwhile.
pub async fn retry<T: Task>(tx: &Tx, job: &Job<T>, job_error: &JobError, after_ms: i64) -> Result<bool> {
    if after_ms == 0 {
        tx.wake(Queued(&job.place.lane));
    }
    let changes = values![
        due_at = tx.now() + after_ms,
        kind = job.task.kind(),
        task = Json(&job.task),
        request_id = job.request_id,
        cause = job_error.cause,
        detail = job_error.detail,
        is_running = false,
        may_be_sent = job.may_be_sent
    ];
    Write::update("job", values![id = job.id, attempts = job.attempts], changes).returning("id").any(tx).await
}

record! {
    /// The jobs of a lane that have fallen due. Quiet ones have no age.
    pub struct Backlog { pub count: i64, pub oldest_at: Option<i64> }
}

/// The backlog of each lane that has one.
pub async fn backlogs(db: &Db) -> Result<Vec<(String, Backlog)>> {
    let sql = "SELECT lane, COUNT(*), MIN(created_at) FILTER (WHERE is_quiet = 0) FROM job WHERE created_at <= $1 GROUP BY lane";
    db.all(sql, args![db.now()]).await
}

/// Whether a thread has a job in a lane.
pub async fn has_any(db: &Db, thread: &str, lane: &str) -> Result<bool> {
    db.any("SELECT id FROM job WHERE thread = $1 AND lane = $2 LIMIT 1", args![thread, lane]).await
}

/// A lane's backlog.
pub async fn backlog(db: &Db, lane: &str) -> Result<Backlog> {
    let sql = "SELECT COUNT(*), MIN(created_at) FILTER (WHERE is_quiet = 0) FROM job
        WHERE lane = $1 AND created_at <= $2";
    Ok(db.one(sql, args![lane, db.now()]).await?.unwrap_or_default())
}
