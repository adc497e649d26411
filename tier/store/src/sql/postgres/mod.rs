//! PostgreSQL: a pool that follows a failover, and one more connection for signals.

mod address;
mod connect;
mod listener;
mod pool;
mod shared_state;
mod tls;
mod transaction;
mod value;
mod watchdog;

pub(crate) use address::Address;

use super::{Connection, Database, Dialect, Purpose, Transaction, Value};
use crate::signals::Signals;
use crate::{Error, Result};
use async_trait::async_trait;
use connect::{Backend, Dialer, ServerRun};
use pool::Pool;
use shared_state::SharedState;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc;
use transaction::Pipeline;

/// The limits of a transaction. The server rolls back one that is idle: a frozen process must not keep its locks.
struct Limits {
    /// Names the isolation level, because the server's default may differ. A statement that follows a lock must see
    /// what the lock's last holder wrote.
    begin: &'static str,
    commit_max: Duration,
}

/// A frozen instance's statements that queue for a row must fail before its idle holder does, or each would hold the
/// row in turn. A wait for a row takes two locks.
const SERVING: Limits = Limits {
    begin: "BEGIN ISOLATION LEVEL READ COMMITTED; \
        SET LOCAL idle_in_transaction_session_timeout = '10s'; SET LOCAL lock_timeout = '4s'",
    commit_max: Duration::from_secs(10),
};
const MAINTAINING: Limits = Limits {
    begin: "BEGIN ISOLATION LEVEL READ COMMITTED; \
        SET LOCAL idle_in_transaction_session_timeout = '60s'",
    commit_max: Duration::MAX,
};
const SNAPSHOT: &str = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY";

pub(crate) struct Postgres {
    pool: Pool,
    limits: Limits,
    /// `None` during maintenance, which exchanges no signals.
    topics: Option<mpsc::Sender<String>>,
}

impl Postgres {
    pub(crate) async fn open(url: &str, purpose: Purpose, signals: Signals) -> Result<Self> {
        let dialer = Dialer::new(&Address::parse(url)?, purpose)?;
        if purpose != Purpose::Serve {
            let pool = Pool::new(SharedState::new(dialer, purpose, None), false)?;
            return Ok(Self { pool, limits: MAINTAINING, topics: None });
        }
        let server = first_contact(&dialer).await?;
        let pool = Pool::new(SharedState::new(dialer, purpose, Some(server)), true)?;
        let topics = listener::start(pool.clone(), signals);
        Ok(Self { pool, limits: SERVING, topics: Some(topics) })
    }

    async fn transaction(&self, begin: &'static str) -> Result<Pipeline> {
        Ok(Pipeline::new(self.pool.acquire("ROLLBACK").await?, begin, self.limits.commit_max))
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
}

#[async_trait]
impl Database for Postgres {
    fn dialect(&self) -> Dialect {
        Dialect::Postgres
    }

    async fn begin(&self) -> Result<Arc<dyn Transaction>> {
        Ok(Arc::new(self.transaction(self.limits.begin).await?))
    }

    async fn snapshot(&self) -> Result<Arc<dyn Connection>> {
        Ok(Arc::new(self.transaction(SNAPSHOT).await?))
    }

    fn announce(&self, topics: Vec<String>) {
        let Some(outgoing) = &self.topics else { return };
        for topic in topics {
            // Subscribers recover from a lost signal by themselves.
            let _ = outgoing.try_send(topic);
        }
    }
}
