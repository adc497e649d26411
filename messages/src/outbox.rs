//! Calls to the cluster and to webhooks. Each is stored with its cause, and made by one instance at a time, in the order
//! of its thread.

use crate::conversations::Conversation;
use crate::entrances::Route;
use crate::signals::Topic;
use crate::sql::Json;
use crate::{Db, Result, Store, Tx, new_id};
use serde::{Deserialize, Serialize};

words! {
    /// A part of the outbox with its own workers: a slow webhook holds up no routing.
    pub enum Lane { Cluster = "cluster", Webhook = "webhook" }
}

/// The parameters of a start, fixed so that a retry is the same request.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Start {
    /// The cluster's id of the former conversation.
    pub continues: String,
    /// The route that the customer's fields chose.
    pub route: Route,
    /// For an outbound conversation: the agent and its session's epoch.
    pub desk: Option<(String, u64)>,
}

/// A call to make.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub enum Task {
    /// The conversation begins.
    Start(Start),
    /// It awaits its customer.
    Idle,
    /// Its customer wrote again.
    #[default]
    Wake,
    /// Its customer left.
    Leave,
    /// The app gets the feed's entry at this position.
    Deliver(i64),
}

record! {
    /// A row of the outbox.
    pub struct Job {
        pub id: String,
        pub lane: Lane,
        pub conversation: String,
        pub task: Json<Task>,
        pub request_id: String,
        pub created_at: i64,
        pub attempts: i64,
    }
}

/// Queues a task of a conversation whose thread is locked.
pub(crate) async fn push(tx: &mut Tx, conversation: &Conversation, task: Task) -> Result {
    let lane = if matches!(task, Task::Deliver(_)) { Lane::Webhook } else { Lane::Cluster };
    tx.wake(Topic::Outbox(lane));
    let sql =
        "INSERT INTO outbox (id, request_id, lane, thread, position, conversation, task, created_at, due_at)
        SELECT $1, $1, $2, $3, COALESCE(MAX(position), 0) + 1, $4, $5, $6, $6 FROM outbox
        WHERE thread = $3 AND lane = $2";
    tx.run(sql, args![new_id(), lane, conversation.thread, conversation.id, Json(task), tx.now()]).await
}

/// Takes due jobs. They fall due again after `lease_ms`, in case this instance dies.
pub async fn take(store: &Store, lane: Lane, count: usize, lease_ms: i64) -> Result<Vec<Job>> {
    let due = "SELECT id FROM outbox o WHERE lane = $1 AND due_at <= $2
        AND NOT EXISTS (SELECT 1 FROM outbox WHERE thread = o.thread AND lane = o.lane AND position < o.position)
        ORDER BY due_at LIMIT $3";
    if count == 0 || !store.any(due, args![lane, store.now(), 1]).await? {
        return Ok(Vec::new());
    }
    let tx = store.begin().await?;
    let (locking, columns) = (tx.dialect.locking("FOR UPDATE SKIP LOCKED"), Job::columns("outbox"));
    let sql = format!(
        "WITH due AS MATERIALIZED ({due} {locking})
        UPDATE outbox SET due_at = $2 + $4, attempts = attempts + 1
        WHERE id IN (SELECT id FROM due) RETURNING {columns}"
    );
    let jobs = tx.all(&sql, args![lane, store.now(), count as i64, lease_ms]).await?;
    tx.commit().await?;
    Ok(jobs)
}

/// A start stays in the outbox until its arrival is followed: the cluster could be restored to a time before it.
pub(crate) async fn started(tx: &mut Tx, conversation: &Conversation) -> Result {
    tx.wake(Topic::Outbox(Lane::Cluster));
    let sql = r#"DELETE FROM outbox WHERE thread = $1 AND conversation = $2 AND task LIKE '{"Start"%'"#;
    tx.run(sql, args![conversation.thread, conversation.id]).await
}

/// Takes back a customer's leaving that the cluster has not heard of.
pub(crate) async fn withdraw_leave(tx: &Tx, conversation: &Conversation) -> Result {
    let sql = "DELETE FROM outbox WHERE thread = $1 AND conversation = $2 AND task = $3";
    tx.run(sql, args![conversation.thread, conversation.id, Json(Task::Leave)]).await
}

/// Removes a job that is done or given up.
pub async fn finish(tx: &Tx, job: &Job) -> Result {
    tx.run("DELETE FROM outbox WHERE id = $1", args![job.id]).await
}

/// Stores a job's task and request id for a later attempt, unless another instance has taken it meanwhile.
pub async fn retry(store: &Store, job: &Job, after_ms: i64) -> Result {
    let sql = "UPDATE outbox SET due_at = $3, task = $4, request_id = $5 WHERE id = $1 AND attempts = $2";
    store.write(sql, args![job.id, job.attempts, store.now() + after_ms, job.task, job.request_id]).await
}

/// The number of a domain's jobs that were queued before a time.
pub async fn delayed(db: &Db, domain: &str, before: i64) -> Result<i64> {
    let sql = "SELECT COUNT(*) FROM outbox WHERE created_at < $2 AND (SELECT domain FROM conversation c
        WHERE c.id = outbox.conversation) = $1";
    Ok(db.one(sql, args![domain, before]).await?.unwrap_or(0))
}

/// The number of a lane's jobs, and the time at which the oldest was queued.
pub async fn backlog(db: &Db, lane: Lane) -> Result<(i64, Option<i64>)> {
    Ok(db
        .one("SELECT COUNT(*), MIN(created_at) FROM outbox WHERE lane = $1", args![lane])
        .await?
        .unwrap_or_default())
}
