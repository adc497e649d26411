//! Makes a commit visible on all of Citus's servers at once.
//!
//! Citus commits on the coordinator first, and on the workers a moment later. In between, a reader would find a thread's
//! new number, but not its message. So a commit that concerns workers holds a shared lock until it is complete, and a
//! statement that reads from them first waits for that lock.
//!
//! A worker that fails within a commit keeps its part unfinished. So after any failure, an instance finishes such parts
//! before it reads on.
//!
//! A build with debug assertions also checks each statement against the [rule](super::rule), on every database.

use super::catalog::distributed_among;
use super::{DistributedTable, Reach, reach};
use crate::sql::{Connection, Database, Dialect, Statement, Transaction, Value};
use crate::{Error, Result};
use async_trait::async_trait;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::sync::Mutex;
use tokio::time::timeout;

/// Advisory locks with two numbers are apart from those of [`Tx`](crate::Tx), which have one.
const START_COMMIT: &str = "SELECT 1 FROM pg_advisory_xact_lock_shared(1, 1)";
const AWAIT_COMMITS: &str =
    "SELECT CASE WHEN pg_advisory_lock(1, 1)::text = '' THEN pg_advisory_unlock(1, 1)::int END";
const HOLD_BACK_COMMITS: &str = "SELECT 1 FROM pg_advisory_xact_lock(1, 1)";
const RECOVERY_MAX: Duration = Duration::from_secs(5);

/// A database whose readers see whole commits, also if some of its tables are distributed.
pub(crate) fn in_commit_order(
    database: Arc<dyn Database>,
    tables: &'static [DistributedTable],
) -> Arc<dyn Database> {
    let citus = Citus {
        database: Arc::clone(&database),
        tables,
        // The last instance may have stopped before it could finish them.
        may_have_unfinished_commits: AtomicBool::new(true),
        recovery: Mutex::new(()),
    };
    Arc::new(Ordered::new(database, &Arc::new(citus)))
}

struct Citus {
    database: Arc<dyn Database>,
    tables: &'static [DistributedTable],
    may_have_unfinished_commits: AtomicBool,
    recovery: Mutex<()>,
}

impl Citus {
    fn reach(&self, sql: &str) -> Reach {
        let has_citus = self.database.has_citus();
        if !has_citus && !cfg!(debug_assertions) {
            return Reach::default();
        }
        let reach = reach(self.tables, sql);
        // An error would only make a planned transaction start again, and no test would notice.
        debug_assert!(reach.is_ok(), "{reach:?} in {sql}");
        if has_citus { reach.unwrap_or(Reach { reads: true, writes: true }) } else { Reach::default() }
    }

    fn note_failure(&self) {
        self.may_have_unfinished_commits.store(true, Ordering::Relaxed);
    }

    /// Fails while a worker is down.
    async fn recover_if_needed(&self) -> Result {
        if !self.database.has_citus() {
            return Ok(());
        }
        let recovery = async {
            let _turn = self.recovery.lock().await;
            if self.may_have_unfinished_commits.swap(false, Ordering::Relaxed) {
                let mut attempt = Attempt { citus: self, has_succeeded: false };
                self.finish_commits().await?;
                attempt.has_succeeded = true;
            }
            Ok(())
        };
        let silent = |_| Error::Database("a Citus worker does not answer: check the workers".to_owned());
        timeout(RECOVERY_MAX, recovery).await.map_err(silent)?
    }

    async fn finish_commits(&self) -> Result {
        let tables = distributed_among(self.database.as_ref(), self.tables).await?;
        if !tables.is_empty() {
            // The recovery only warns of a worker that it cannot reach.
            reach_workers(self.database.as_ref(), tables).await?;
            self.database.query("SELECT recover_prepared_transactions()", args![]).await?;
        }
        Ok(())
    }
}

/// A recovery that fails, or whose caller has gone, is left to the next caller.
struct Attempt<'a> {
    citus: &'a Citus,
    has_succeeded: bool,
}

impl Drop for Attempt<'_> {
    fn drop(&mut self) {
        if !self.has_succeeded {
            self.citus.note_failure();
        }
    }
}

/// Runs a query that finds nothing on each worker with one of these tables.
async fn reach_workers(connection: &dyn Connection, mut tables: Vec<DistributedTable>) -> Result {
    tables.dedup_by_key(|table| table.key);
    for DistributedTable { name, key } in tables {
        connection.query(&format!("SELECT 1 FROM {name} WHERE {key} < ''"), args![]).await?;
    }
    Ok(())
}

/// A database, or one of its transactions.
struct Ordered<C: ?Sized> {
    inner: Arc<C>,
    citus: Arc<Citus>,
    has_written_to_workers: AtomicBool,
}

impl<C: Connection + ?Sized> Ordered<C> {
    fn new(inner: Arc<C>, citus: &Arc<Citus>) -> Self {
        Self { inner, citus: Arc::clone(citus), has_written_to_workers: AtomicBool::new(false) }
    }

    /// Takes note of a statement, and says whether it must wait for the commits under way.
    fn must_wait(&self, sql: &str) -> bool {
        let Reach { reads, writes } = self.citus.reach(sql);
        if writes {
            self.has_written_to_workers.store(true, Ordering::Relaxed);
        }
        reads
    }

    fn noting_failure<T>(&self, outcome: Result<T>) -> Result<T> {
        outcome.inspect_err(|_| self.citus.note_failure())
    }

    /// The wait shares the round trip of the queries.
    async fn query_after_commits(&self, mut queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        queries.insert(0, Statement::new(AWAIT_COMMITS, args![]));
        Ok(self.noting_failure(self.inner.query_many(queries).await)?.split_off(1))
    }

    fn must_any_wait(&self, queries: &[Statement]) -> bool {
        queries.iter().filter(|query| self.must_wait(&query.sql)).count() > 0
    }
}

#[async_trait]
impl Connection for Ordered<dyn Database> {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        if !self.must_wait(sql) {
            return self.noting_failure(self.inner.query(sql, parameters).await);
        }
        Ok(self.query_many(vec![Statement::new(sql, parameters)]).await?.concat())
    }

    async fn query_many(&self, queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        if !self.must_any_wait(&queries) {
            return self.noting_failure(self.inner.query_many(queries).await);
        }
        self.citus.recover_if_needed().await?;
        self.query_after_commits(queries).await
    }
}

#[async_trait]
impl Database for Ordered<dyn Database> {
    fn dialect(&self) -> Dialect {
        self.inner.dialect()
    }

    async fn begin(&self) -> Result<Arc<dyn Transaction>> {
        self.citus.recover_if_needed().await?;
        Ok(Arc::new(Ordered::new(self.inner.begin().await?, &self.citus)))
    }

    async fn begin_batch(&self) -> Result<Arc<dyn Transaction>> {
        self.citus.recover_if_needed().await?;
        Ok(Arc::new(Ordered::new(self.inner.begin_batch().await?, &self.citus)))
    }

    async fn query_urgently(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        if self.must_wait(sql) {
            return self.query(sql, parameters).await;
        }
        self.noting_failure(self.inner.query_urgently(sql, parameters).await)
    }

    /// The wait comes before the time limit, which could end it between taking its lock and releasing it.
    async fn query_for_list(&self, queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        if self.must_any_wait(&queries) {
            self.citus.recover_if_needed().await?;
            self.query_after_commits(Vec::new()).await?;
        }
        self.noting_failure(self.inner.query_for_list(queries).await)
    }

    /// Each server takes its own snapshot, at its first query. No commit may come in between.
    async fn snapshot(&self) -> Result<Arc<dyn Connection>> {
        let tables = distributed_among(self.inner.as_ref(), self.citus.tables).await?;
        if tables.is_empty() {
            return self.inner.snapshot().await;
        }
        let pause = self.inner.begin().await?;
        pause.query(HOLD_BACK_COMMITS, args![]).await?;
        self.citus.finish_commits().await?;
        let snapshot = self.inner.snapshot().await?;
        // A second connection to a worker would have a later snapshot.
        snapshot.query("SET LOCAL citus.max_adaptive_executor_pool_size = 1", args![]).await?;
        reach_workers(snapshot.as_ref(), tables).await?;
        pause.commit().await?;
        Ok(snapshot)
    }

    fn announce(&self, signals: Vec<String>) {
        self.inner.announce(signals);
    }

    fn has_listeners(&self) -> bool {
        self.inner.has_listeners()
    }

    fn has_citus(&self) -> bool {
        self.inner.has_citus()
    }
}

#[async_trait]
impl Connection for Ordered<dyn Transaction> {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        if !self.must_wait(sql) {
            return self.noting_failure(self.inner.query(sql, parameters).await);
        }
        Ok(self.query_after_commits(vec![Statement::new(sql, parameters)]).await?.concat())
    }

    async fn query_many(&self, queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        if !self.must_any_wait(&queries) {
            return self.noting_failure(self.inner.query_many(queries).await);
        }
        self.query_after_commits(queries).await
    }
}

impl Ordered<dyn Transaction> {
    async fn start_commit(&self) -> Result {
        if self.has_written_to_workers.load(Ordering::Relaxed) {
            self.noting_failure(self.inner.write(START_COMMIT, args![]).await)?;
        }
        Ok(())
    }
}

#[async_trait]
impl Transaction for Ordered<dyn Transaction> {
    async fn write(&self, sql: &str, parameters: Vec<Value>) -> Result {
        if self.must_wait(sql) {
            self.noting_failure(self.inner.write(AWAIT_COMMITS, args![]).await)?;
        }
        self.noting_failure(self.inner.write(sql, parameters).await)
    }

    async fn script(&self, sql: &str) -> Result {
        self.noting_failure(self.inner.script(sql).await)
    }

    async fn commit(&self) -> Result {
        self.start_commit().await?;
        self.noting_failure(self.inner.commit().await)
    }

    async fn roll_back(&self) -> Result {
        self.inner.roll_back().await
    }

    fn was_refused(&self) -> bool {
        self.inner.was_refused()
    }

    async fn commit_and_purge(&self) -> Result {
        self.start_commit().await?;
        self.noting_failure(self.inner.commit_and_purge().await)
    }
}
