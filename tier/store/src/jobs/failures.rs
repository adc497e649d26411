//! Jobs that keep failing, and jobs that were given up. The latter stay until they are retried, dismissed or too old.

use super::job::{Job, JobError, Place, Queued, Task};
use super::queue::{self, Stored, Timing};
use crate::sql::{Json, Statement};
use crate::{DAY_MS, Db, Result, Store, Tx, Write};

/// Age from which a job counts as late.
pub const LATE_MS: i64 = 10_000;
/// The most rows of a page, and of a transaction.
pub const PAGE: usize = 100;
const KEPT_MS: i64 = 30 * DAY_MS;

/// Moves a job to the failures. False if another instance has taken it meanwhile.
pub async fn give_up<T: Task>(tx: &Tx, job: &Job<T>, job_error: &JobError) -> Result<bool> {
    if !tx
        .any("DELETE FROM job WHERE id = $1 AND attempts = $2 RETURNING id", args![job.id, job.attempts])
        .await?
    {
        return Ok(false);
    }
    insert(tx, job, job_error).await.map(|()| true)
}

/// Adds the failure of a task whose job had seemed to succeed.
pub async fn add<T: Task>(tx: &Tx, place: Place, task: T, job_error: &JobError) -> Result {
    let id = crate::new_id();
    let job = Job {
        request_id: id.clone(),
        id,
        place,
        task,
        created_at: tx.now(),
        attempts: 1,
        may_be_sent: false,
        replay: None,
        turn_at: None,
    };
    insert(tx, &job, job_error).await
}

async fn insert<T: Task>(tx: &Tx, job: &Job<T>, job_error: &JobError) -> Result {
    let Place { lane, account, domain, destination, thread, subject } = &job.place;
    let row = values![
        id = job.id,
        lane,
        account,
        domain,
        destination,
        thread,
        subject,
        kind = job.task.kind(),
        task = Json(&job.task),
        request_id = job.request_id,
        attempts = job.attempts,
        failed_at = tx.now(),
        cause = job_error.cause,
        detail = job_error.detail
    ];
    Write::insert("failed_job", row).run(tx).await
}

/// A choice of jobs. An empty part matches all.
#[derive(Debug, Clone, Copy, Default)]
pub struct Selection<'a> {
    /// A domain.
    pub domain: &'a str,
    /// A destination.
    pub destination: &'a str,
    /// One job.
    pub id: &'a str,
}

impl Selection<'_> {
    /// Appends its conditions to a statement that ends before its `WHERE`.
    fn of(&self, sql: &str) -> Statement {
        let mut statement = Statement::default();
        statement.push(&format!("{sql} WHERE TRUE"), args![]);
        statement.filter("domain = ?", self.domain);
        statement.filter("destination = ?", self.destination);
        statement.filter("id = ?", self.id);
        statement
    }
}

record! {
    /// A job that was given up.
    #[derive(ts_rs::TS)]
    pub struct Failure {
        pub id: String,
        pub lane: String,
        pub destination: String,
        pub subject: String,
        pub attempts: i64,
        pub failed_at: i64,
        pub cause: String,
        pub detail: String,
    }
}

/// A page of failures, newest job first; optionally those before an id.
pub async fn page(db: &Db, selection: Selection<'_>, before: &str) -> Result<Vec<Failure>> {
    let mut select = selection.of(&format!("SELECT {} FROM failed_job", Failure::columns("failed_job")));
    select.filter("id < ?", before);
    db.all(&format!("{} ORDER BY id DESC LIMIT {PAGE}", select.sql), select.parameters).await
}

/// The trouble of one destination in one lane.
#[derive(Debug, Clone, Default, PartialEq, serde::Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct Trouble {
    pub lane: String,
    pub destination: String,
    /// Its jobs that are late, and still tried.
    pub late: i64,
    /// Its jobs that were given up.
    pub given_up: i64,
    /// The time of the oldest late job, or of the first failure.
    pub since: i64,
    /// The error of its newest late job that has had one, or else of its newest failure.
    #[serde(flatten)]
    pub job_error: JobError,
}

record! {
    pub struct Totals { lane: String, destination: String, late: i64, given_up: i64, since: i64, newest: String }
}

/// The destinations in trouble.
pub async fn troubles(db: &Db, selection: Selection<'_>) -> Result<Vec<Trouble>> {
    let mut select = Statement::default();
    select.push(
        "SELECT lane, destination, COUNT(*) FILTER (WHERE is_late = 1), COUNT(*) FILTER (WHERE is_late = 0), MIN(since),
            COALESCE(MAX(id) FILTER (WHERE is_late = 1 AND cause <> ''), MAX(id) FILTER (WHERE is_late = 0), '')
        FROM (SELECT id, lane, domain, destination, cause, created_at AS since, 1 AS is_late FROM job
                WHERE created_at < ? AND is_quiet = 0
            UNION ALL SELECT id, lane, domain, destination, cause, failed_at, 0 FROM failed_job) jobs WHERE TRUE",
        args![db.now() - LATE_MS],
    );
    select.filter("domain = ?", selection.domain);
    select.filter("destination = ?", selection.destination);
    let sql = format!("{} GROUP BY lane, destination ORDER BY destination, lane", select.sql);
    let mut troubles = Vec::new();
    for Totals { lane, destination, late, given_up, since, newest } in db.all(&sql, select.parameters).await?
    {
        let sql = "SELECT cause, detail FROM job WHERE id = $1 UNION ALL SELECT cause, detail FROM failed_job WHERE id = $1";
        let job_error = db.one(sql, args![newest]).await?.unwrap_or_default();
        troubles.push(Trouble { lane, destination, late, given_up, since, job_error });
    }
    Ok(troubles)
}

/// The number of a domain's late jobs.
pub async fn late(db: &Db, domain: &str) -> Result<i64> {
    let sql = "SELECT COUNT(*) FROM job WHERE domain = $1 AND created_at < $2 AND is_quiet = 0";
    Ok(db.one(sql, args![domain, db.now() - LATE_MS]).await?.unwrap_or(0))
}

/// Ends the pauses of late jobs, and queues the current failures again, in their order. Returns the number of both.
pub async fn retry(store: &Store, selection: Selection<'_>) -> Result<usize> {
    let mut count = retry_now(store, selection).await?;
    let mut after = String::new();
    let began_at = store.now();
    loop {
        let mut select = selection.of("SELECT id FROM failed_job");
        select.push("AND id > ? AND failed_at <= ?", args![after, began_at]);
        let sql = format!("{} ORDER BY id LIMIT {PAGE}", select.sql);
        let ids: Vec<String> = store.all(&sql, select.parameters).await?;
        let Some(last) = ids.last() else { return Ok(count) };
        after.clone_from(last);
        let mut tx = store.begin().await?;
        for id in &ids {
            count += usize::from(requeue(&mut tx, id).await?);
        }
        tx.commit().await?;
    }
}

/// Ends the pauses of the jobs that have had an error, and of their destinations. Returns the number of jobs.
pub async fn retry_now(store: &Store, selection: Selection<'_>) -> Result<usize> {
    let tx = store.begin().await?;
    let now = tx.now();
    let mut update = selection.of("UPDATE job SET due_at = created_at");
    update.push("AND cause <> '' AND is_running = 0 AND due_at > ? RETURNING lane", args![now]);
    let lanes: Vec<String> = tx.all(&update.sql, update.parameters).await?;
    let mut resume = Statement::default();
    resume.push("UPDATE throttle SET paused_until = 0 WHERE paused_until > ?", args![now]);
    resume.filter("destination = ?", selection.destination);
    resume.filter("destination IN (SELECT destination FROM job WHERE domain = ?)", selection.domain);
    resume.filter("destination IN (SELECT destination FROM job WHERE id = ?)", selection.id);
    tx.run(&resume.sql, resume.parameters).await?;
    lanes.iter().for_each(|lane| tx.wake(Queued(lane)));
    tx.commit().await?;
    Ok(lanes.len())
}

async fn requeue(tx: &mut Tx, id: &str) -> Result<bool> {
    let (place, task) = (Place::columns("failed_job"), Stored::columns("failed_job"));
    let sql = format!("DELETE FROM failed_job WHERE id = $1 RETURNING {place}, {task}");
    let Some((place, task)) = tx.one::<(Place, Stored)>(&sql, args![id]).await? else { return Ok(false) };
    let timing = Timing { created_at: tx.now(), due_at: tx.now(), yields_at: None, is_quiet: false };
    queue::insert(tx, id, &place, &task, timing).await.map(|()| true)
}

/// Deletes failures, and returns their number.
pub async fn dismiss(store: &Store, selection: Selection<'_>) -> Result<usize> {
    delete(store, selection, store.now()).await
}

/// Deletes old failures.
pub async fn expire(store: &Store) -> Result {
    delete(store, Selection::default(), store.now() - KEPT_MS).await.map(drop)
}

async fn delete(store: &Store, selection: Selection<'_>, until: i64) -> Result<usize> {
    let mut count = 0;
    loop {
        let mut select = selection.of("SELECT id FROM failed_job");
        select.push("AND failed_at <= ?", args![until]);
        let sql = format!("DELETE FROM failed_job WHERE id IN ({} LIMIT {PAGE}) RETURNING id", select.sql);
        let tx = store.begin().await?;
        let deleted = tx.all::<String>(&sql, select.parameters).await?.len();
        tx.commit().await?;
        count += deleted;
        if deleted < PAGE {
            return Ok(count);
        }
    }
}
