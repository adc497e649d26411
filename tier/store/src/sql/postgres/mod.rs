//! PostgreSQL: a pool that follows a failover, a small one for batches, a reserve for urgent statements, and one more
//! connection for signals.

mod address;
mod connect;
mod instances;
mod listener;
mod notification;
mod pool;
mod shared_state;
mod tls;
mod transaction;
mod value;
mod watchdog;

pub(crate) use address::Address;

use super::history::Watcher;
use super::last_commits::LastCommits;
use super::{Connection, Database, Dialect, Purpose, Statement, Transaction, Value};
use crate::{Error, Result};
use async_trait::async_trait;
use connect::{Backend, Dialer, ServerRun};
use listener::Announcer;
use pool::{Options, Pool};
use shared_state::SharedState;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use transaction::Pipeline;

/// The limits of a transaction. The server rolls back one that is idle: a frozen process must not keep its locks.
struct Limits {
    /// Names the isolation level, because the server's default may differ. A statement that follows a lock must see
    /// what the lock's last holder wrote.
    begin: &'static str,
    commit_max: Duration,
}

const SERVING: Limits =
    Limits { begin: "BEGIN ISOLATION LEVEL READ COMMITTED", commit_max: Duration::from_secs(10) };
const MAINTAINING: Limits = Limits {
    begin: "BEGIN ISOLATION LEVEL READ COMMITTED; \
        SET LOCAL idle_in_transaction_session_timeout = '60s'",
    commit_max: Duration::MAX,
};
/// A snapshot locks no row, and may be read slowly.
const SNAPSHOT: &str = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; \
    SET LOCAL idle_in_transaction_session_timeout = 0";

/// A list's best plan depends on its values: a queue may have ten cases, or a million.
const LIST: &str = "BEGIN ISOLATION LEVEL READ COMMITTED READ ONLY; SET LOCAL statement_timeout = '5s'; \
    SET LOCAL plan_cache_mode = force_custom_plan; SET LOCAL jit = off";
const _: () = assert!(super::LIST_TIME_MAX.as_secs() == 5);

/// Makes the server drop a frozen instance that does not read its response, and so release its locks.
const LIMIT_UNREAD_ANSWERS: &str = "SET tcp_user_timeout = '10s'";
const LIMIT_IDLE_TRANSACTIONS: &str = "SET idle_in_transaction_session_timeout = '10s'";

/// A frozen instance's statements that queue for a row must fail before its idle holder does, or each would hold the
/// row in turn. A wait for a row takes two locks.
const SERVING_POOL: Options = Options {
    connections: 14,
    set_up: &[LIMIT_UNREAD_ANSWERS, LIMIT_IDLE_TRANSACTIONS, "SET lock_timeout = '4s'"],
};
/// It connects only when the serving pool is exhausted, and to check a new generation.
const RESERVE_POOL: Options = Options { connections: 1, ..SERVING_POOL };
/// One row that is locked must not hold up the other transactions of a batch for long. A batch finds all rows by their
/// keys, so its plans are made once, and do not depend on the tables' sizes at the last `ANALYZE`.
const BATCH_POOL: Options = Options {
    connections: 2,
    set_up: &[
        LIMIT_UNREAD_ANSWERS,
        LIMIT_IDLE_TRANSACTIONS,
        "SET lock_timeout = '250ms'",
        // Citus needs the values to find the workers.
        "SELECT set_config('plan_cache_mode', 'force_generic_plan', false) \
            WHERE current_setting('citus.version', true) IS NULL",
        // Citus keeps one connection to each worker. It would open further ones for each batch anew.
        "SELECT set_config('citus.max_adaptive_executor_pool_size', '1', false) \
            WHERE current_setting('citus.version', true) IS NOT NULL",
        "SET enable_seqscan = off; SET enable_bitmapscan = off",
        "SET enable_hashjoin = off; SET enable_mergejoin = off; SET jit = off",
    ],
};
const MAINTAINING_POOL: Options = Options { connections: 16, set_up: &[] };

pub(crate) struct Postgres {
    pool: Pool,
    batch_pool: Pool,
    reserve_pool: Pool,
    limits: Limits,
    /// `None` during maintenance, which exchanges no signals.
    announcer: Option<Announcer>,
    /// `None` during maintenance too, which may run before their table exists.
    commits: Option<Arc<LastCommits>>,
}

impl Postgres {
    pub(crate) async fn open(url: &str, purpose: Purpose, watcher: Option<Arc<dyn Watcher>>) -> Result<Self> {
        let dialer = Dialer::new(&Address::parse(url)?, purpose)?;
        let Some(watcher) = watcher else {
            let pool = Pool::new(Arc::new(SharedState::new(dialer, purpose, None)), MAINTAINING_POOL)?;
            let (batch_pool, reserve_pool) = (pool.clone(), pool.clone());
            let limits = MAINTAINING;
            return Ok(Self { pool, batch_pool, reserve_pool, limits, announcer: None, commits: None });
        };
        let server = first_contact(&dialer).await?;
        let shared = Arc::new(SharedState::new(dialer, purpose, Some(server)));
        let pool = Pool::new(Arc::clone(&shared), SERVING_POOL)?;
        let batch_pool = Pool::new(Arc::clone(&shared), BATCH_POOL)?;
        let reserve_pool = Pool::new(shared, RESERVE_POOL)?;
        let commits = Some(Arc::clone(watcher.commits()));
        let announcer = listener::start([pool.clone(), batch_pool.clone(), reserve_pool.clone()], watcher);
        Ok(Self { pool, batch_pool, reserve_pool, limits: SERVING, announcer: Some(announcer), commits })
    }

    async fn transaction(&self, pool: &Pool, begin: &'static str) -> Result<Pipeline> {
        let connection = pool.acquire("ROLLBACK").await?;
        Ok(Pipeline::new(connection, begin, self.limits.commit_max, self.commits.clone()))
    }
}

/// Refuses a pooler that shares the server's processes between connections: `LISTEN` would hear nothing.
async fn first_contact(dialer: &Dialer) -> Result<ServerRun> {
    let limit = dialer.first_connect_max;
    let first = dialer.dial_within(limit, None).await?;
    let second = dialer.dial_within(limit, None).await?;
    let late = |_| Error::Database(connect::no_answer(limit));
    let first_again = tokio::time::timeout(limit, Backend::of(&first.client)).await.map_err(late)??;
    if first.backend == second.backend || first.backend != first_again {
        return Err(Error::invalid(shared_state::SESSION_MODE));
    }
    Ok(first.backend.server)
}

/// Whether an instance of any release has the store open.
pub(crate) async fn is_in_use(database: &dyn Database) -> Result<bool> {
    let sql = "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND application_name = $1";
    Ok(!database.query(sql, args![connect::SERVING]).await?.is_empty())
}

#[async_trait]
impl Connection for Postgres {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        self.pool.query(sql, parameters).await
    }

    async fn query_many(&self, queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        self.pool.query_many(queries).await
    }
}

#[async_trait]
impl Database for Postgres {
    fn dialect(&self) -> Dialect {
        Dialect::Postgres
    }

    async fn begin(&self) -> Result<Arc<dyn Transaction>> {
        Ok(Arc::new(self.transaction(&self.pool, self.limits.begin).await?))
    }

    async fn begin_batch(&self) -> Result<Arc<dyn Transaction>> {
        Ok(Arc::new(self.transaction(&self.batch_pool, self.limits.begin).await?))
    }

    /// It also keeps its place in the serving pool's queue, because the reserve may be waiting for a locked row.
    async fn query_urgently(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        if !self.pool.is_exhausted() {
            return self.pool.query(sql, parameters).await;
        }
        let connection = tokio::select! {
            biased;
            served = self.pool.acquire("") => served?,
            Ok(reserved) = self.reserve_pool.acquire("") => reserved,
        };
        connection.query(sql, parameters).await
    }

    async fn query_for_list(&self, queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        self.transaction(&self.pool, LIST).await?.query_many(queries).await
    }

    async fn snapshot(&self) -> Result<Arc<dyn Connection>> {
        Ok(Arc::new(self.transaction(&self.pool, SNAPSHOT).await?))
    }

    fn announce(&self, signals: Vec<String>) {
        self.announcer.iter().for_each(|announcer| announcer.send(&signals));
    }

    fn has_listeners(&self) -> bool {
        self.announcer.as_ref().is_some_and(Announcer::has_listeners)
    }

    fn has_citus(&self) -> bool {
        self.pool.shared.dialer.has_citus.load(Ordering::Relaxed)
    }
}
