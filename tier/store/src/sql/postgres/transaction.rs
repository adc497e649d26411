//! A transaction in few round trips. Statements whose rows are not needed wait, and leave together with the next query
//! or the commit. The server runs them in their order, and refuses all after one that fails.

use super::pool::{Answer, PooledConnection};
use super::value::{bound, values};
use crate::sql::last_commits::{LastCommits, Writer};
use crate::sql::{Connection, Statement, Transaction, Value};
use crate::{Error, Result};
use async_trait::async_trait;
use futures::future::BoxFuture;
use futures::{FutureExt, TryFutureExt};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::Poll;
use std::time::Duration;
use tokio::sync::Mutex;
use tokio::time::timeout;
use tokio_postgres::Row;
use tokio_postgres::error::{DbError, Severity};

/// Waiting statements leave by themselves at either limit.
const WAITING_MAX: usize = 32;
const WAITING_BYTES_MAX: usize = 64 << 10;
const LATE: &str = "a commit is late: check the database's disk and its standby";

type Call<'a> = BoxFuture<'a, Answer<Vec<Row>>>;

/// What is sent after the statements. Its time counts from the response before it.
#[derive(Clone, Copy)]
struct Script<'a> {
    sql: &'a str,
    time_max: Duration,
}

/// The statements that have not left yet.
struct Unsent {
    begin: Option<&'static str>,
    steps: Vec<Statement>,
    /// Whether a round trip has failed or was dropped. The server would answer a commit with success, and roll back.
    is_broken: bool,
    /// Its row of `last_commit`, from its first write on.
    writer: Option<Writer>,
}

pub(super) struct Pipeline {
    connection: PooledConnection,
    commit_max: Duration,
    unsent: Mutex<Unsent>,
    was_refused: AtomicBool,
    commits: Option<Arc<LastCommits>>,
}

impl Pipeline {
    pub(super) fn new(
        connection: PooledConnection,
        begin: &'static str,
        commit_max: Duration,
        commits: Option<Arc<LastCommits>>,
    ) -> Self {
        let unsent = Unsent { begin: Some(begin), steps: Vec::new(), is_broken: false, writer: None };
        Self {
            connection,
            commit_max,
            unsent: Mutex::new(unsent),
            was_refused: AtomicBool::new(false),
            commits,
        }
    }

    /// Lets the first write of the transaction raise its row of `last_commit` too, which saves a statement.
    fn add(&self, unsent: &mut Unsent, mut step: Statement) {
        let is_write = ["INSERT", "UPDATE", "DELETE"].iter().any(|verb| step.sql.starts_with(verb));
        if let Some(commits) = self.commits.as_ref().filter(|_| is_write && unsent.writer.is_none()) {
            let writer = unsent.writer.insert(commits.take_writer());
            let values = args![writer.id, writer.committed_at];
            // Citus cannot run every statement on a distributed table together with one on a local table.
            if self.connection.has_citus() {
                unsent.steps.push(Statement::new(raise_last_commit(1), values));
            } else {
                let raise = raise_last_commit(step.parameters.len() + 1);
                step.sql = format!("WITH raised AS ({raise}) {}", step.sql);
                step.parameters.extend(values);
            }
        }
        unsent.steps.push(step);
    }

    /// Sends the waiting statements and then a script, and returns the rows of each statement.
    async fn flush(&self, unsent: &mut Unsent, script: Option<Script<'_>>) -> Result<Vec<Vec<Row>>> {
        if std::mem::replace(&mut unsent.is_broken, true) {
            return Err(Error::Database("the transaction was rolled back".to_owned()));
        }
        let steps = std::mem::take(&mut unsent.steps);
        let mut begin = unsent.begin.take();
        let only_reads = script.is_none() && steps.iter().all(|step| step.sql.starts_with("SELECT"));
        // Behind a `BEGIN` that fails, each write would be committed by itself.
        if let Some(begin) = begin.take_if(|_| !only_reads) {
            self.connection.run(self.connection.client().batch_execute(begin)).await?;
        }
        // The commit comes last, so after the server's refusal of any statement it can only roll back.
        let note_refusal = |error: &tokio_postgres::Error| {
            let is_refusal = error.as_db_error().and_then(DbError::parsed_severity) == Some(Severity::Error);
            self.was_refused.fetch_or(is_refusal, Ordering::Relaxed);
        };
        let mut calls =
            self.connection.run(self.send(begin, &steps, script).inspect_err(note_refusal)).await?;
        let last = script.and_then(|script| Some((calls.pop()?, script.time_max)));
        let mut rows = Vec::new();
        for call in calls {
            rows.push(self.connection.run(call.inspect_err(note_refusal)).await?);
        }
        if let Some((call, time_max)) = last {
            timeout(time_max, self.connection.run(call))
                .await
                .map_err(|_| Error::Database(LATE.to_owned()))??;
        }
        unsent.is_broken = false;
        Ok(rows.split_off(usize::from(begin.is_some())))
    }

    /// Returns the calls under way, in their order.
    async fn send<'a>(
        &'a self,
        begin: Option<&'a str>,
        steps: &'a [Statement],
        script: Option<Script<'a>>,
    ) -> Answer<Vec<Call<'a>>> {
        let client = self.connection.client();
        let as_call = |sql| client.batch_execute(sql).map_ok(|()| Vec::new()).boxed();
        let mut calls = Vec::from_iter(begin.map(as_call));
        for Statement { sql, parameters } in steps {
            let prepared = self.connection.prepare(sql, parameters).await?;
            calls.push(async move { client.query(&prepared, &bound(parameters)).await }.boxed());
        }
        calls.extend(script.map(|script| as_call(script.sql)));
        // A call is sent at its first poll. One that fails there may not have been, so no later one must be.
        for call in &mut calls {
            if let Poll::Ready(answer) = futures::poll!(&mut *call) {
                *call = std::future::ready(Ok(answer?)).boxed();
            }
        }
        Ok(calls)
    }
}

/// The writer and the time are the parameters from `first` on.
fn raise_last_commit(first: usize) -> String {
    format!(
        "INSERT INTO last_commit (writer, committed_at) VALUES (${first}, ${}) \
        ON CONFLICT (writer) DO UPDATE SET committed_at = excluded.committed_at",
        first + 1
    )
}

impl Drop for Pipeline {
    fn drop(&mut self) {
        let Unsent { writer, is_broken, .. } = self.unsent.get_mut();
        // A statement that has got no answer may hold the row's lock for a long time.
        if let Some(writer) = writer.take().filter(|_| !*is_broken || *self.was_refused.get_mut()) {
            writer.give_back();
        }
        if self.unsent.get_mut().begin.is_some() {
            self.connection.finish();
        }
    }
}

#[async_trait]
impl Connection for Pipeline {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        let mut unsent = self.unsent.lock().await;
        self.add(&mut unsent, Statement { sql: sql.to_owned(), parameters });
        values(&self.flush(&mut unsent, None).await?.pop().unwrap_or_default())
    }

    async fn query_many(&self, queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        if queries.is_empty() {
            return Ok(Vec::new());
        }
        let mut unsent = self.unsent.lock().await;
        let mut positions = Vec::new();
        for query in queries {
            self.add(&mut unsent, query);
            positions.push(unsent.steps.len() - 1);
        }
        let results = self.flush(&mut unsent, None).await?;
        positions.into_iter().map(|position| values(&results[position])).collect()
    }
}

#[async_trait]
impl Transaction for Pipeline {
    async fn write(&self, sql: &str, parameters: Vec<Value>) -> Result {
        let mut unsent = self.unsent.lock().await;
        self.add(&mut unsent, Statement { sql: sql.to_owned(), parameters });
        let bytes: usize = unsent.steps.iter().flat_map(|step| &step.parameters).map(Value::bytes).sum();
        if unsent.steps.len() >= WAITING_MAX || bytes >= WAITING_BYTES_MAX {
            self.flush(&mut unsent, None).await?;
        }
        Ok(())
    }

    async fn script(&self, sql: &str) -> Result {
        let script = Script { sql, time_max: Duration::MAX };
        self.flush(&mut *self.unsent.lock().await, Some(script)).await.map(drop)
    }

    async fn commit(&self) -> Result {
        let commit = Script { sql: "COMMIT", time_max: self.commit_max };
        let mut unsent = self.unsent.lock().await;
        self.flush(&mut unsent, Some(commit)).await?;
        unsent.writer.take().into_iter().for_each(Writer::note_commit);
        self.connection.finish();
        Ok(())
    }

    async fn roll_back(&self) -> Result {
        self.script("ROLLBACK").await?;
        self.connection.finish();
        Ok(())
    }

    fn was_refused(&self) -> bool {
        self.was_refused.load(Ordering::Relaxed)
    }
}
