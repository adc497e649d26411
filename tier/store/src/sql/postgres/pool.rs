//! The pool, and a connection that is on loan from it.

use super::connect::Session;
use super::shared_state::{Generation, SharedState, another_server};
use super::value::{bound, type_of, values};
use crate::sql::{self, Value};
use crate::{Error, Result};
use deadpool::Runtime;
use deadpool::managed::{self, Metrics, Object, PoolError, QueueMode, RecycleError, RecycleResult};
use deadpool_postgres::ClientWrapper;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio_postgres::Statement;
use tokio_postgres::types::Type;

/// For a free connection.
const WAIT_MAX: Duration = Duration::from_secs(10);
/// Bounds the time in which an address that has moved goes unnoticed while its previous server works on.
const AGE_MAX: Duration = Duration::from_secs(300);

/// The size of a pool, and the statements that set up each of its connections.
#[derive(Clone, Copy)]
pub(super) struct Options {
    pub(super) connections: usize,
    pub(super) set_up: &'static [&'static str],
}

pub(super) type Answer<T> = std::result::Result<T, tokio_postgres::Error>;

pub(super) struct Pooled {
    session: Session,
    generation: Generation,
}

pub(super) struct Sessions {
    shared: Arc<SharedState>,
    set_up: String,
}

impl managed::Manager for Sessions {
    type Type = Pooled;
    type Error = Error;

    async fn create(&self) -> Result<Pooled> {
        let generation = self.shared.generation().await?;
        let session = self.shared.dial(generation).await?;
        if !self.set_up.is_empty() {
            self.shared.run(generation, &session, session.client.batch_execute(&self.set_up)).await?;
        }
        Ok(Pooled { session, generation })
    }

    async fn recycle(&self, pooled: &mut Pooled, metrics: &Metrics) -> RecycleResult<Error> {
        let is_good = self.shared.is_in(pooled.generation)
            && !pooled.session.client.is_closed()
            && metrics.age() < AGE_MAX;
        is_good.then_some(()).ok_or_else(|| RecycleError::message("the connection is closed or outdated"))
    }
}

#[derive(Clone)]
pub(super) struct Pool {
    sessions: managed::Pool<Sessions>,
    pub(super) shared: Arc<SharedState>,
}

impl Pool {
    pub(super) fn new(shared: Arc<SharedState>, options: Options) -> Result<Self> {
        let sessions = managed::Pool::builder(Sessions {
            shared: Arc::clone(&shared),
            set_up: options.set_up.join("; "),
        })
        .max_size(options.connections)
        // Each connection prepares and plans every statement for itself, so the last one used is the cheapest.
        .queue_mode(QueueMode::Lifo)
        .runtime(Runtime::Tokio1)
        .wait_timeout(Some(WAIT_MAX))
        .build()
        .map_err(Error::database)?;
        Ok(Self { sessions, shared })
    }

    /// Closes the idle connections of past generations, which take up the server's places.
    pub(super) fn close_outdated(&self) {
        let _ = self.sessions.retain(|pooled, _| self.shared.is_in(pooled.generation));
    }

    /// A connection. Unless it is [finished](PooledConnection::finish), it must answer `ending` before it is lent again.
    pub(super) async fn acquire(&self, ending: &'static str) -> Result<PooledConnection> {
        self.acquire_in(self.shared.checked_generation().await?, ending).await
    }

    /// As [`Self::acquire`], in a generation that need not have been checked.
    pub(super) async fn acquire_in(
        &self,
        generation: Generation,
        ending: &'static str,
    ) -> Result<PooledConnection> {
        let connections = self.sessions.status().max_size;
        let pooled = tokio::select! {
            biased;
            pooled = self.sessions.get() => pooled.map_err(|error| match error {
                PoolError::Backend(error) => error,
                _ => Error::Database(format!("all {connections} connections stayed busy for {} s", WAIT_MAX.as_secs())),
            })?,
            error = self.shared.ended(generation) => return Err(error),
        };
        if pooled.generation != generation {
            return Err(another_server());
        }
        let shared = Arc::clone(&self.shared);
        Ok(PooledConnection { pooled: Some(pooled), shared, ending, is_finished: AtomicBool::new(false) })
    }

    /// Whether the next caller has to wait until a connection is given back.
    pub(super) fn is_exhausted(&self) -> bool {
        let status = self.sessions.status();
        let on_loan = status.size - status.available;
        on_loan + status.waiting >= status.max_size
    }

    pub(super) async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        self.acquire("").await?.query(sql, parameters).await
    }

    /// Sends several queries at once. Each sees the commits up to its own start.
    pub(super) async fn query_many(&self, queries: Vec<sql::Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        let connection = &self.acquire("").await?;
        let statements = async {
            let mut calls = Vec::new();
            for sql::Statement { sql, parameters } in &queries {
                let prepared = connection.prepare(sql, parameters).await?;
                calls.push(async move { connection.client().query(&prepared, &bound(parameters)).await });
            }
            futures::future::try_join_all(calls).await
        };
        let results = connection.run(statements).await?;
        connection.finish();
        results.iter().map(|rows| values(rows)).collect()
    }
}

pub(super) struct PooledConnection {
    pooled: Option<Object<Sessions>>,
    shared: Arc<SharedState>,
    ending: &'static str,
    is_finished: AtomicBool,
}

impl PooledConnection {
    fn pooled(&self) -> &Pooled {
        self.pooled.as_ref().expect("the connection stays until the drop")
    }

    pub(super) fn client(&self) -> &ClientWrapper {
        &self.pooled().session.client
    }

    pub(super) fn has_citus(&self) -> bool {
        self.shared.dialer.has_citus.load(Ordering::Relaxed)
    }

    pub(super) async fn prepare(&self, sql: &str, parameters: &[Value]) -> Answer<Statement> {
        let types: Vec<Type> = parameters.iter().map(type_of).collect();
        self.client().prepare_typed_cached(sql, &types).await
    }

    /// Awaits a call of its client, for as long as the server works at it.
    pub(super) async fn run<T>(&self, call: impl Future<Output = Answer<T>>) -> Result<T> {
        let Pooled { session, generation } = self.pooled();
        self.shared.run(*generation, session, call).await
    }

    /// Runs one statement, and gives the connection back.
    pub(super) async fn query(self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        let statement = async {
            let prepared = self.prepare(sql, &parameters).await?;
            self.client().query(&prepared, &bound(&parameters)).await
        };
        let rows = self.run(statement).await?;
        self.finish();
        values(&rows)
    }

    pub(super) fn finish(&self) {
        self.is_finished.store(true, Ordering::Relaxed);
    }
}

impl Drop for PooledConnection {
    /// An unfinished connection keeps its place in the pool while the server works at it. Replacing it would pile up
    /// processes at a server whose commits wait.
    fn drop(&mut self) {
        let Some(pooled) = self.pooled.take().filter(|_| !*self.is_finished.get_mut()) else { return };
        let Ok(runtime) = tokio::runtime::Handle::try_current() else { return drop(Object::take(pooled)) };
        let (shared, ending) = (Arc::clone(&self.shared), self.ending);
        runtime.spawn(async move {
            let Pooled { session, generation } = &*pooled;
            if shared.run(*generation, session, session.client.batch_execute(ending)).await.is_err() {
                drop(Object::take(pooled));
            }
        });
    }
}
