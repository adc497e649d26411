//! SQLite: a few readers, and one thread that writes. Transactions that queue up share one flush.

use super::{Connection, Database, Dialect, Transaction, Value};
use crate::{Error, Result};
use async_trait::async_trait;
use rusqlite::types::ValueRef;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};
use tokio::sync::{Semaphore, mpsc, oneshot};

const READERS: usize = 4;
/// Transactions that share a flush.
const GROUP_MAX: usize = 64;
/// For the write lock, which another process may hold.
const LOCK_WAIT_MAX: Duration = Duration::from_secs(5);
/// For readers to leave the write-ahead log. Writers wait meanwhile.
const PURGE_WAIT_MAX: Duration = Duration::from_millis(100);
/// Between attempts to empty that log while a long reader, such as a backup, holds it.
const PURGE_PAUSE: Duration = Duration::from_secs(2);
/// A transaction with a value of this size leaves the write-ahead log at once. SQLite would gather 4 MB of them, and
/// hold up all writers while it copies those.
const BULKY_BYTES: usize = 128 << 10;

type Rows = Result<Vec<Vec<Value>>>;

enum Step {
    Query(String, Vec<Value>, oneshot::Sender<Rows>),
    Script(String, oneshot::Sender<Result>),
    Commit { purges: bool, answer: oneshot::Sender<Result> },
}

struct Commit {
    purges: bool,
    is_bulky: bool,
    answer: oneshot::Sender<Result>,
}

pub(crate) struct Sqlite {
    path: PathBuf,
    readers: Arc<Readers>,
    writer: Option<(mpsc::Sender<mpsc::Receiver<Step>>, std::thread::JoinHandle<()>)>,
}

impl Sqlite {
    pub(crate) fn open(path: &Path) -> Result<Self> {
        let _ = path.parent().map(std::fs::create_dir_all);
        // Private from the start. An existing file is left alone: closing it would drop this process's locks on it.
        let _ = std::fs::File::options().write(true).create_new(true).mode(0o600).open(path);
        let connection =
            connect(path, "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON")?;
        let readers = Readers::open(path, READERS, "PRAGMA query_only = ON")?;
        let (queue, waiting) = mpsc::channel(GROUP_MAX);
        let thread = std::thread::Builder::new().name("sqlite-writer".into());
        let thread = thread.spawn(move || write(&connection, waiting)).map_err(Error::database)?;
        Ok(Self { path: path.to_owned(), readers, writer: Some((queue, thread)) })
    }
}

impl Drop for Sqlite {
    /// The last connection to close folds the write-ahead log into the file, which makes a backup one file.
    fn drop(&mut self) {
        if let Some((queue, thread)) = self.writer.take() {
            drop(queue);
            let _ = thread.join();
        }
    }
}

/// Whether another connection has the file open: each one holds a shared lock on it.
pub(crate) fn is_in_use(path: &Path) -> Result<bool> {
    let connection = connect(path, "PRAGMA busy_timeout = 0; PRAGMA locking_mode = EXCLUSIVE")?;
    match connection.execute_batch("BEGIN EXCLUSIVE; ROLLBACK") {
        Err(error) if error.sqlite_error_code() == Some(rusqlite::ErrorCode::DatabaseBusy) => Ok(true),
        locked => locked.map(|()| false).map_err(Error::database),
    }
}

fn connect(path: &Path, setup: &str) -> Result<rusqlite::Connection> {
    let open = || {
        let connection = rusqlite::Connection::open(path)?;
        connection.busy_timeout(LOCK_WAIT_MAX)?;
        connection.set_prepared_statement_cache_capacity(128);
        connection.execute_batch(setup).map(|()| connection)
    };
    open().map_err(|error| Error::Unusable(format!("{} cannot be opened: {error}", path.display())))
}

fn query(connection: &rusqlite::Connection, sql: &str, parameters: &[Value]) -> Rows {
    let run = || -> rusqlite::Result<_> {
        let mut statement = connection.prepare_cached(&sql.replace('$', "?"))?;
        let columns = statement.column_count();
        let read = |row: &rusqlite::Row<'_>| (0..columns).map(|column| row.get(column)).collect();
        statement.query_map(rusqlite::params_from_iter(parameters.iter().map(bind)), read)?.collect()
    };
    run().map_err(Error::database)
}

fn write(connection: &rusqlite::Connection, mut waiting: mpsc::Receiver<mpsc::Receiver<Step>>) {
    let run = |sql| query(connection, sql, &[]).map(drop);
    // A process may have died between an erasure and its purge.
    let mut purge_due = Some(Instant::now() + PURGE_PAUSE);
    while let Some(first) = waiting.blocking_recv() {
        let group = std::iter::once(first).chain(std::iter::from_fn(|| waiting.try_recv().ok()));
        let mut committing = Vec::new();
        let outcome = run("BEGIN IMMEDIATE").and_then(|()| {
            for steps in group.take(GROUP_MAX) {
                run("SAVEPOINT one")?;
                match serve(connection, steps) {
                    Some(commit) => committing.push(commit),
                    None => run("ROLLBACK TO one")?,
                }
                run("RELEASE one")?;
            }
            run("COMMIT")
        });
        if let Err(error) = &outcome {
            tracing::warn!(%error, "a group of transactions was rolled back");
            let _ = run("ROLLBACK");
        }
        let is_due = purge_due.is_some_and(|due| due <= Instant::now());
        if is_due || committing.iter().any(|commit| commit.purges) {
            let is_purged = purge(connection).unwrap_or(false);
            purge_due = (!is_purged).then(|| Instant::now() + PURGE_PAUSE);
        }
        let is_bulky = committing.iter().any(|commit| commit.is_bulky);
        for Commit { answer, .. } in committing {
            let _ = answer.send(outcome.clone());
        }
        if is_bulky {
            // SQLite's own checkpoints make up for one that fails.
            let _ = run("PRAGMA wal_checkpoint(PASSIVE)");
        }
    }
}

/// Overwrites the file's pages with their newest contents, and empties the write-ahead log, which has the older ones.
/// False if a reader still needs those.
fn purge(connection: &rusqlite::Connection) -> rusqlite::Result<bool> {
    connection.busy_timeout(PURGE_WAIT_MAX)?;
    let is_busy = connection.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get::<_, bool>(0));
    connection.busy_timeout(LOCK_WAIT_MAX)?;
    Ok(!is_busy?)
}

/// Runs one transaction. `None`: it failed or was dropped.
fn serve(connection: &rusqlite::Connection, mut steps: mpsc::Receiver<Step>) -> Option<Commit> {
    let mut is_bulky = false;
    loop {
        match steps.blocking_recv()? {
            Step::Commit { purges, answer } => return Some(Commit { purges, is_bulky, answer }),
            Step::Query(sql, parameters, answer) => {
                is_bulky |= parameters
                    .iter()
                    .any(|value| matches!(value, Value::Blob(bytes) if bytes.len() >= BULKY_BYTES));
                let rows = query(connection, &sql, &parameters);
                let failed = rows.is_err();
                if answer.send(rows).is_err() || failed {
                    return None;
                }
            }
            Step::Script(sql, answer) => {
                let outcome = connection.execute_batch(&sql).map_err(Error::database);
                let failed = outcome.is_err();
                if answer.send(outcome).is_err() || failed {
                    return None;
                }
            }
        }
    }
}

struct Readers {
    idle: Arc<Mutex<Vec<rusqlite::Connection>>>,
    permits: Arc<Semaphore>,
}

impl Readers {
    fn open(path: &Path, count: usize, setup: &str) -> Result<Arc<Self>> {
        let idle = (0..count).map(|_| connect(path, setup)).collect::<Result<_>>()?;
        Ok(Arc::new(Self { idle: Arc::new(Mutex::new(idle)), permits: Arc::new(Semaphore::new(count)) }))
    }
}

#[async_trait]
impl Connection for Readers {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Rows {
        let permit = Arc::clone(&self.permits).acquire_owned().await.map_err(Error::database)?;
        let (idle, sql) = (Arc::clone(&self.idle), sql.to_owned());
        let read = move || {
            let idle = || idle.lock().unwrap_or_else(PoisonError::into_inner);
            let connection = idle().pop().expect("a connection for each permit");
            let rows = query(&connection, &sql, &parameters);
            idle().push(connection);
            drop(permit);
            rows
        };
        tokio::task::spawn_blocking(read).await.map_err(Error::database)?
    }
}

#[async_trait]
impl Connection for Sqlite {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Rows {
        self.readers.query(sql, parameters).await
    }
}

#[async_trait]
impl Database for Sqlite {
    fn dialect(&self) -> Dialect {
        Dialect::Sqlite
    }

    async fn begin(&self) -> Result<Arc<dyn Transaction>> {
        let (steps, served) = mpsc::channel(1);
        let (queue, _) = self.writer.as_ref().expect("the writer lives until the drop");
        queue.send(served).await.map_err(rolled_back)?;
        Ok(Arc::new(Writing(steps)))
    }

    async fn snapshot(&self) -> Result<Arc<dyn Connection>> {
        Ok(Readers::open(&self.path, 1, "BEGIN")?)
    }

    fn announce(&self, _: Vec<String>) {}
}

struct Writing(mpsc::Sender<Step>);

fn rolled_back<E>(_: E) -> Error {
    Error::Database("the transaction was rolled back".to_owned())
}

#[async_trait]
impl Connection for Writing {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Rows {
        let (answer, answered) = oneshot::channel();
        self.0.send(Step::Query(sql.to_owned(), parameters, answer)).await.map_err(rolled_back)?;
        answered.await.map_err(rolled_back)?
    }
}

impl Writing {
    async fn finish(&self, purges: bool) -> Result {
        let (answer, answered) = oneshot::channel();
        self.0.send(Step::Commit { purges, answer }).await.map_err(rolled_back)?;
        answered.await.map_err(rolled_back)?
    }
}

#[async_trait]
impl Transaction for Writing {
    async fn script(&self, sql: &str) -> Result {
        let (answer, answered) = oneshot::channel();
        self.0.send(Step::Script(sql.to_owned(), answer)).await.map_err(rolled_back)?;
        answered.await.map_err(rolled_back)?
    }

    async fn commit(&self) -> Result {
        self.finish(false).await
    }

    async fn commit_and_purge(&self) -> Result {
        self.finish(true).await
    }
}

fn bind(value: &Value) -> &dyn rusqlite::ToSql {
    match value {
        Value::Null => &rusqlite::types::Null,
        Value::Int(number) => number,
        Value::Text(text) => text,
        Value::Blob(bytes) => bytes,
    }
}

impl rusqlite::types::FromSql for Value {
    fn column_result(value: ValueRef<'_>) -> rusqlite::types::FromSqlResult<Self> {
        Ok(match value {
            ValueRef::Null => Self::Null,
            ValueRef::Integer(number) => Self::Int(number),
            ValueRef::Blob(bytes) => Self::Blob(bytes.to_vec()),
            other => Self::Text(other.as_str()?.to_owned()),
        })
    }
}
