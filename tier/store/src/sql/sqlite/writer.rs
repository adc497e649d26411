//! The one connection that writes. Its thread gives transactions their turns, runs their slow statements, and commits.

use super::session::{LOCK_WAIT_MAX, Rows, Session, yield_if_slow};
use crate::sql::{Connection, Transaction, Value};
use crate::{Error, Result};
use async_trait::async_trait;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};
use tokio::sync::{mpsc, oneshot};

/// The most transactions that share a flush.
const GROUP_MAX: usize = 64;
/// For readers to leave the write-ahead log. Writers wait meanwhile.
const PURGE_WAIT_MAX: Duration = Duration::from_millis(100);
/// Between attempts to empty that log while a long reader, such as a backup, holds it.
const PURGE_PAUSE: Duration = Duration::from_secs(2);
/// A transaction with a value of this size leaves the write-ahead log at once. SQLite would gather 4 MB of them, and
/// hold up all writers while it copies those.
const BULKY_BYTES: usize = 128 << 10;

enum Step {
    Query(String, Vec<Value>, oneshot::Sender<Rows>),
    Script(String, oneshot::Sender<Result>),
    Commit {
        purges: bool,
        answer: oneshot::Sender<Result>,
    },
    /// A statement has failed in the transaction's own task.
    Fail,
}

struct Commit {
    purges: bool,
    is_bulky: bool,
    answer: oneshot::Sender<Result>,
    /// The channel must stay open until the answer is sent, because its end means a rollback.
    steps: mpsc::Receiver<Step>,
}

/// A transaction that waits for its turn.
struct Waiting {
    number: u64,
    steps: mpsc::Receiver<Step>,
}

struct Shared {
    session: Session,
    /// The transaction that may use the session.
    turn: Option<u64>,
}

fn lock(shared: &Mutex<Shared>) -> MutexGuard<'_, Shared> {
    shared.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(super) struct Writer {
    /// The thread owns it, so that the connection closes with the thread.
    shared: Weak<Mutex<Shared>>,
    last_number: AtomicU64,
    thread: Option<(mpsc::Sender<Waiting>, JoinHandle<()>)>,
}

impl Writer {
    pub(super) fn open(path: &Path) -> Result<Self> {
        let setup = "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA secure_delete = ON";
        let owned = Arc::new(Mutex::new(Shared { session: Session::open(path, setup)?, turn: None }));
        let shared = Arc::downgrade(&owned);
        let (queue, waiting) = mpsc::channel(GROUP_MAX);
        let thread = std::thread::Builder::new().name("sqlite-writer".into());
        let thread = thread.spawn(move || write(&owned, waiting)).map_err(Error::database)?;
        Ok(Self { shared, last_number: AtomicU64::new(0), thread: Some((queue, thread)) })
    }

    pub(super) async fn begin(&self) -> Result<Writing> {
        let number = self.last_number.fetch_add(1, Ordering::Relaxed);
        let (sender, steps) = mpsc::channel(1);
        let (queue, _) = self.thread.as_ref().expect("the writer lives until the drop");
        queue.send(Waiting { number, steps }).await.map_err(rolled_back)?;
        Ok(Writing { number, steps: sender, shared: Weak::clone(&self.shared) })
    }
}

impl Drop for Writer {
    /// The last connection to close folds the write-ahead log into the file, which makes a backup one file.
    fn drop(&mut self) {
        if let Some((queue, thread)) = self.thread.take() {
            drop(queue);
            let _ = thread.join();
        }
    }
}

fn write(shared: &Mutex<Shared>, mut waiting: mpsc::Receiver<Waiting>) {
    let run = |sql| lock(shared).session.query(sql, &[]).map(drop);
    // A process may have died between an erasure and its purge.
    let mut purge_due = Some(Instant::now() + PURGE_PAUSE);
    while let Some(first) = waiting.blocking_recv() {
        let group = std::iter::once(first).chain(std::iter::from_fn(|| waiting.try_recv().ok()));
        let mut committing = Vec::new();
        let outcome = run("BEGIN IMMEDIATE").and_then(|()| {
            for transaction in group.take(GROUP_MAX) {
                run("SAVEPOINT one")?;
                lock(shared).turn = Some(transaction.number);
                let commit = serve(shared, transaction.steps);
                lock(shared).turn = None;
                match commit {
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
            let is_purged = purge(&lock(shared).session.connection).unwrap_or(false);
            purge_due = (!is_purged).then(|| Instant::now() + PURGE_PAUSE);
        }
        let is_bulky = committing.iter().any(|commit| commit.is_bulky);
        for Commit { answer, steps, .. } in committing {
            let _ = answer.send(outcome.clone());
            drop(steps);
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

/// Runs the steps of the transaction that has the turn. `None`: it failed or was dropped.
fn serve(shared: &Mutex<Shared>, mut steps: mpsc::Receiver<Step>) -> Option<Commit> {
    let mut is_bulky = false;
    loop {
        let step = steps.blocking_recv()?;
        let mut shared = lock(shared);
        shared.turn?;
        let goes_on = match step {
            Step::Commit { purges, answer } => {
                shared.turn = None;
                return Some(Commit { purges, is_bulky, answer, steps });
            }
            Step::Fail => false,
            Step::Query(sql, parameters, answer) => {
                is_bulky |= has_bulk(&parameters);
                let rows = shared.run(|session| session.query(&sql, &parameters));
                drop(shared);
                rows.is_ok() & answer.send(rows).is_ok()
            }
            Step::Script(sql, answer) => {
                let outcome =
                    shared.run(|session| session.connection.execute_batch(&sql).map_err(Error::database));
                drop(shared);
                outcome.is_ok() & answer.send(outcome).is_ok()
            }
        };
        if !goes_on {
            return None;
        }
    }
}

impl Shared {
    /// A failure ends the turn, so that no further statement of that transaction runs.
    fn run<T>(&mut self, work: impl FnOnce(&mut Session) -> Result<T>) -> Result<T> {
        work(&mut self.session).inspect_err(|_| self.turn = None)
    }
}

fn has_bulk(parameters: &[Value]) -> bool {
    parameters.iter().any(|value| matches!(value, Value::Blob(bytes) if bytes.len() >= BULKY_BYTES))
}

fn rolled_back<E>(_: E) -> Error {
    Error::Database("the transaction was rolled back".to_owned())
}

pub(super) struct Writing {
    number: u64,
    steps: mpsc::Sender<Step>,
    shared: Weak<Mutex<Shared>>,
}

impl Writing {
    /// Runs a statement here, if it is quick and this transaction has the turn.
    fn query_here(&self, sql: &str, parameters: &[Value]) -> Option<Rows> {
        let shared = self.shared.upgrade()?;
        let mut shared = shared.try_lock().ok()?;
        let is_first_in_line = self.steps.capacity() > 0;
        let may_run = shared.turn == Some(self.number) && is_first_in_line;
        if !may_run || has_bulk(parameters) {
            return None;
        }
        let rows = shared.session.query_quickly(sql, parameters)?;
        if rows.is_err() {
            shared.turn = None;
            // If the channel is full, the thread learns of the failure from the step that is in it.
            let _ = self.steps.try_send(Step::Fail);
        }
        Some(rows)
    }

    async fn ask<T>(&self, step: impl FnOnce(oneshot::Sender<Result<T>>) -> Step) -> Result<T> {
        let (answer, mut answered) = oneshot::channel();
        self.steps.send(step(answer)).await.map_err(rolled_back)?;
        tokio::select! {
            outcome = &mut answered => outcome.map_err(rolled_back)?,
            // A step that is sent just as the thread gives the transaction up stays in the channel, without an answer.
            () = self.steps.closed() => answered.try_recv().map_err(rolled_back)?,
        }
    }
}

#[async_trait]
impl Connection for Writing {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Rows {
        let began = Instant::now();
        let Some(rows) = self.query_here(sql, &parameters) else {
            return self.ask(|answer| Step::Query(sql.to_owned(), parameters, answer)).await;
        };
        yield_if_slow(began).await;
        rows
    }
}

#[async_trait]
impl Transaction for Writing {
    async fn script(&self, sql: &str) -> Result {
        self.ask(|answer| Step::Script(sql.to_owned(), answer)).await
    }

    async fn commit(&self) -> Result {
        self.ask(|answer| Step::Commit { purges: false, answer }).await
    }

    async fn commit_and_purge(&self) -> Result {
        self.ask(|answer| Step::Commit { purges: true, answer }).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INSERT: &str = "INSERT INTO one (id) VALUES ($1)";

    async fn ids(writer: &Writer) -> Vec<Value> {
        writer.begin().await.unwrap().query("SELECT id FROM one ORDER BY id", args![]).await.unwrap().concat()
    }

    /// Without a clock: a statement is quick once it has run in its caller's task.
    async fn make_quick(tx: &Writing) {
        for _ in 0..100_000 {
            if tx.query_here(INSERT, &[Value::Int(0)]).is_some() {
                return drop(tx.query("DELETE FROM one WHERE id = 0", args![]).await.unwrap());
            }
            tx.query(INSERT, args![0_i64]).await.unwrap();
            tx.query("DELETE FROM one WHERE id = 0", args![]).await.unwrap();
        }
        panic!("the statement never ran here");
    }

    #[tokio::test]
    async fn a_failure_in_the_callers_task_undoes_its_transaction_and_no_other() {
        let folder = tempfile::tempdir().unwrap();
        let writer = Writer::open(&folder.path().join("store")).unwrap();
        let [first, failing, last] =
            [writer.begin().await, writer.begin().await, writer.begin().await].map(Result::unwrap);
        first.script("CREATE TABLE one (id INTEGER PRIMARY KEY)").await.unwrap();
        make_quick(&first).await;
        first.query(INSERT, args![1_i64]).await.unwrap();
        assert!(last.query_here(INSERT, &[Value::Int(9)]).is_none(), "it has no turn yet");

        let others = async {
            failing.query(INSERT, args![2_i64]).await.unwrap();
            make_quick(&failing).await;
            assert!(failing.query(INSERT, args![1_i64]).await.is_err());
            last.query(INSERT, args![3_i64]).await.unwrap();
            assert!(failing.query(INSERT, args![4_i64]).await.is_err());
            assert!(failing.commit().await.is_err());
            last.commit().await.unwrap();
        };
        tokio::join!(first.commit(), others).0.unwrap();
        assert_eq!(ids(&writer).await, args![1_i64, 3_i64]);
    }
}
