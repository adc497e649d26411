//! One SQLite file as each instance sees it: through a link that is slow, and sometimes fails.

use async_trait::async_trait;
use messages::sql::{Connection, Database, Dialect, Transaction, Value};
use messages::{Error, Result};
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::sync::OwnedMutexGuard;
use tokio::time::{Instant, sleep};

type Receiver = Arc<dyn Fn(&str) + Send + Sync>;

/// The database, the network between the instances, and the source of all that is random.
pub struct Server {
    reader: Mutex<rusqlite::Connection>,
    writer: Arc<tokio::sync::Mutex<rusqlite::Connection>>,
    /// Each instance's, by its number.
    pub receivers: Mutex<Vec<Option<Receiver>>>,
    pub has_faults: AtomicBool,
    random: Mutex<ChaCha8Rng>,
    began: Instant,
    pub trace: Mutex<Vec<String>>,
}

fn run(connection: &rusqlite::Connection, sql: &str, parameters: &[Value]) -> Result<Vec<Vec<Value>>> {
    let run = || {
        let mut statement = connection.prepare_cached(&sql.replace('$', "?"))?;
        let columns = statement.column_count();
        let read = |row: &rusqlite::Row<'_>| (0..columns).map(|column| row.get(column)).collect();
        statement.query_map(rusqlite::params_from_iter(parameters), read)?.collect::<rusqlite::Result<_>>()
    };
    run().map_err(Error::database)
}

impl Server {
    pub fn open(path: &Path, seed: u64, instances: usize) -> Arc<Self> {
        let open = || {
            let connection = rusqlite::Connection::open(path).unwrap();
            connection.execute_batch("PRAGMA synchronous = OFF").unwrap();
            connection.set_prepared_statement_cache_capacity(200);
            connection
        };
        Arc::new(Self {
            reader: Mutex::new(open()),
            writer: Arc::new(open().into()),
            receivers: Mutex::new(vec![None; instances]),
            has_faults: AtomicBool::new(false),
            random: Mutex::new(ChaCha8Rng::seed_from_u64(seed)),
            began: Instant::now(),
            trace: Mutex::default(),
        })
    }

    pub fn below(&self, limit: u64) -> u64 {
        self.random.lock().unwrap().random_range(0..limit)
    }

    pub async fn pause(&self, ms_max: u64) {
        sleep(Duration::from_millis(self.below(ms_max + 1))).await;
    }

    pub fn note(&self, event: impl std::fmt::Display) {
        self.trace.lock().unwrap().push(format!("{} ms: {event}", self.began.elapsed().as_millis()));
    }

    /// Draws whether a fault happens, which it does once in so many times.
    pub fn fails(&self, once_in: u64, fault: &str) -> bool {
        let fails = self.has_faults.load(Ordering::Relaxed) && self.below(once_in) == 0;
        if fails {
            self.note(fault);
        }
        fails
    }

    /// The committed rows of a query, at once.
    pub fn read(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        run(&self.reader.lock().unwrap(), sql, &parameters)
    }
}

/// One run of one instance.
#[derive(Clone)]
pub struct Link {
    pub server: Arc<Server>,
    pub instance: usize,
    pub is_dead: Arc<AtomicBool>,
}

fn lost() -> Error {
    Error::Database("the connection was lost".to_owned())
}

impl Link {
    /// One way to the database or back.
    async fn travel(&self) -> Result {
        self.server.pause(2).await;
        if self.is_dead.load(Ordering::Relaxed) { Err(lost()) } else { Ok(()) }
    }
}

#[async_trait]
impl Connection for Link {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        self.travel().await?;
        let rows = self.server.read(sql, parameters)?;
        self.travel().await.map(|()| rows)
    }
}

#[async_trait]
impl Database for Link {
    fn dialect(&self) -> Dialect {
        Dialect::Sqlite
    }

    async fn begin(&self) -> Result<Arc<dyn Transaction>> {
        self.travel().await?;
        let writer = Arc::clone(&self.server.writer).lock_owned().await;
        run(&writer, "BEGIN IMMEDIATE", &[])?;
        Ok(Arc::new(Writing { link: self.clone(), writer: Mutex::new(Some(writer)) }))
    }

    async fn snapshot(&self) -> Result<Arc<dyn Connection>> {
        unreachable!("the write path reads no snapshot")
    }

    /// Each commit's signals take their own time, so they may also overtake each other.
    fn announce(&self, signals: Vec<String>) {
        let receivers = self.server.receivers.lock().unwrap().clone();
        for (_, receiver) in receivers.into_iter().enumerate().filter(|(number, _)| *number != self.instance)
        {
            if self.is_dead.load(Ordering::Relaxed) || self.server.fails(6, "signals are lost") {
                continue;
            }
            let delay_ms_max = if self.server.fails(6, "signals are late") { 1_500 } else { 5 };
            let (server, signals) = (Arc::clone(&self.server), signals.clone());
            tokio::spawn(async move {
                server.pause(delay_ms_max).await;
                receiver.iter().for_each(|receive| signals.iter().for_each(|signal| receive(signal)));
            });
        }
    }

    fn has_listeners(&self) -> bool {
        true
    }
}

struct Writing {
    link: Link,
    /// `None` after the commit.
    writer: Mutex<Option<OwnedMutexGuard<rusqlite::Connection>>>,
}

#[async_trait]
impl Connection for Writing {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        self.link.travel().await?;
        run(self.writer.lock().unwrap().as_ref().unwrap(), sql, &parameters)
    }
}

#[async_trait]
impl Transaction for Writing {
    async fn script(&self, sql: &str) -> Result {
        self.writer.lock().unwrap().as_ref().unwrap().execute_batch(sql).map_err(Error::database)
    }

    async fn commit(&self) -> Result {
        self.link.travel().await?;
        if self.link.server.fails(20, "a commit is lost") {
            return Err(lost());
        }
        let writer = self.writer.lock().unwrap().take().unwrap();
        run(&writer, "COMMIT", &[])?;
        drop(writer);
        self.link.travel().await?;
        if self.link.server.fails(20, "a commit's response is lost") { Err(lost()) } else { Ok(()) }
    }
}

impl Drop for Writing {
    fn drop(&mut self) {
        if let Ok(Some(writer)) = self.writer.get_mut() {
            run(writer, "ROLLBACK", &[]).unwrap();
        }
    }
}
