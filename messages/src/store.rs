//! The open store, and its transactions.

use crate::master::{self, CHECK, Keys};
use crate::message::Author;
use crate::seal::Key;
use crate::signals::{Signals, Subscription, Topic};
use crate::sql::postgres::{Address, Postgres};
use crate::sql::sqlite::Sqlite;
use crate::sql::{Connection, Database, Dialect, FromRow, Purpose, Transaction, Value};
use crate::{Error, Result, copy, feed, schema, seal};
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::collections::BTreeSet;
use std::fmt;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// The size of the write that proves room after a failure. A full disk can still take small ones.
const ROOM_BYTES: usize = 256 << 10;

/// The place of a store. It is shown without its password.
#[derive(Clone, PartialEq, Eq)]
pub enum Location {
    /// A SQLite file.
    File(PathBuf),
    /// A `postgres://` address.
    Postgres(String),
}

impl Location {
    pub(crate) async fn connect(&self, purpose: Purpose, signals: Signals) -> Result<Arc<dyn Database>> {
        Ok(match self {
            Self::File(path) => Arc::new(Sqlite::open(path)?),
            Self::Postgres(url) => Arc::new(Postgres::open(url, purpose, signals).await?),
        })
    }

    /// Refuses a missing file, which opening would create.
    pub fn must_exist(&self) -> Result {
        match self {
            Self::File(path) if !path.is_file() => {
                Err(Error::Invalid(format!("{self} is no message store: check the path")))
            }
            _ => Ok(()),
        }
    }
}

impl std::str::FromStr for Location {
    type Err = String;

    fn from_str(text: &str) -> std::result::Result<Self, String> {
        let text = text.trim();
        match text.split_once("://") {
            Some(("postgres" | "postgresql", _)) => Ok(Self::Postgres(text.to_owned())),
            None if !text.is_empty() && !text.contains("host=") => Ok(Self::File(text.into())),
            _ => {
                Err("a store is the path of a SQLite file, or postgres://user:password@host/database"
                    .to_owned())
            }
        }
    }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::File(path) => path.display().fmt(f),
            Self::Postgres(url) => match Address::parse(url) {
                Ok(address) => write!(f, "the PostgreSQL database '{}'", address.database()),
                Err(_) => f.write_str("a PostgreSQL database"),
            },
        }
    }
}

impl fmt::Debug for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// Reads: of a [`Store`], or within a [`Tx`].
#[derive(Clone)]
pub struct Db {
    connection: Arc<dyn Connection>,
    pub(crate) dialect: Dialect,
    /// The master keys.
    pub keys: Keys,
    /// Whether a statement or commit has failed since writing was last proven.
    has_failed: Arc<AtomicBool>,
}

impl Db {
    pub(crate) fn new(connection: Arc<dyn Connection>, dialect: Dialect, keys: Keys) -> Self {
        Self { connection, dialect, keys, has_failed: Arc::default() }
    }

    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        self.connection.query(sql, parameters).await.inspect_err(|_| self.note_failure())
    }

    fn note_failure(&self) {
        self.has_failed.store(true, Ordering::Relaxed);
    }

    /// All rows of a statement.
    pub async fn all<T: FromRow>(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<T>> {
        let rows = self.query(sql, parameters).await?;
        rows.into_iter().map(|row| T::from_row(&mut row.into_iter())).collect()
    }

    /// The row of a statement that has one at most.
    pub async fn one<T: FromRow>(&self, sql: &str, parameters: Vec<Value>) -> Result<Option<T>> {
        let row = self.query(sql, parameters).await?.pop();
        row.map(|row| T::from_row(&mut row.into_iter())).transpose()
    }

    /// Whether a statement has a row.
    pub async fn any(&self, sql: &str, parameters: Vec<Value>) -> Result<bool> {
        Ok(!self.query(sql, parameters).await?.is_empty())
    }
}

/// An open store. Cheap to clone.
#[derive(Clone)]
pub struct Store {
    db: Db,
    database: Arc<dyn Database>,
    signals: Signals,
    /// The key of visitors' tickets. It outlasts a change of the master key.
    pub tickets: Arc<Key>,
    messages: Counter<u64>,
}

impl Store {
    /// Opens and migrates a store. A new store gets a new key file, unless there is one.
    pub async fn open(location: &Location, key_file: &Path) -> Result<Self> {
        let signals = Signals::default();
        let database = location.connect(Purpose::Serve, signals.clone()).await?;
        let maintained = location.connect(Purpose::Maintain, Signals::default()).await?;
        schema::migrate(maintained.as_ref(), schema::LATEST).await?;
        copy::refuse_if_moved(database.as_ref(), location).await?;
        let is_new = database.query("SELECT id FROM key_check", args![]).await?.is_empty();
        let keys = Keys::load(key_file, is_new)?;
        let db = Db::new(database.clone(), database.dialect(), keys);
        if is_new {
            let (wrapped, tx) = (db.keys.newest().wrap_new(CHECK), database.begin().await?);
            tx.query("INSERT INTO key_check VALUES (1, $1) ON CONFLICT DO NOTHING", args![wrapped]).await?;
            tx.commit().await?;
        }
        let Ok(tickets) = db.keys.unwrap_key(CHECK, &master::check(&db).await?) else {
            let file = key_file.display();
            return Err(Error::Unusable(format!(
                "{location} is sealed with another key than {file}: give its own key file"
            )));
        };
        let messages = opentelemetry::global::meter("centralita")
            .u64_counter("centralita.messages")
            .with_description("Messages stored, by author.")
            .build();
        for author in [Author::System, Author::Customer, Author::Agent, Author::Bot] {
            messages.add(0, &[KeyValue::new("author", author.word())]);
        }
        let store = Self { db, database, signals, tickets: Arc::new(tickets), messages };
        // The repair is part of the migration, and needs the same patience.
        let db = Db::new(maintained.clone(), maintained.dialect(), store.keys.clone());
        let repairing = Self { db, database: maintained, ..store.clone() };
        crate::repair::run(&repairing).await?;
        Ok(store)
    }

    /// Begins a transaction. It must wait for nothing but the database: with SQLite all writers wait for it.
    pub async fn begin(&self) -> Result<Tx> {
        let transaction = self.database.begin().await?;
        let db = Db { connection: transaction.clone(), ..self.db.clone() };
        Ok(Tx {
            db,
            transaction,
            topics: BTreeSet::new(),
            feed: Vec::new(),
            appended: Vec::new(),
            purges: false,
            store: self.clone(),
        })
    }

    /// Runs one statement in a transaction of its own.
    pub async fn write(&self, sql: &str, parameters: Vec<Value>) -> Result {
        let tx = self.begin().await?;
        tx.run(sql, parameters).await?;
        tx.commit().await
    }

    /// Commits a write that leaves nothing behind. Its row is its own, so no other instance can hold it up.
    pub async fn prove_writing(&self) -> Result {
        let filler =
            if self.has_failed.swap(false, Ordering::Relaxed) { incompressible() } else { String::new() };
        let name = format!("probe {}", crate::new_id());
        let tx = self.begin().await?;
        tx.run("INSERT INTO mark VALUES ($1, $2, $3)", args![name, crate::now(), filler]).await?;
        tx.run("DELETE FROM mark WHERE name = $1", args![name]).await?;
        tx.commit().await
    }

    /// The size of the database, without its log.
    pub async fn size_bytes(&self) -> Result<i64> {
        let sql = match self.dialect {
            Dialect::Sqlite => "SELECT page_count * page_size FROM pragma_page_count(), pragma_page_size()",
            Dialect::Postgres => "SELECT pg_database_size(current_database())",
        };
        Ok(self.one(sql, args![]).await?.unwrap_or(0))
    }

    /// Subscribes to a topic.
    #[must_use]
    pub fn subscribe(&self, topic: Topic<'_>) -> Subscription {
        self.signals.subscribe(topic.name())
    }
}

fn incompressible() -> String {
    let mut text = String::new();
    while text.len() < ROOM_BYTES {
        text.push_str(&seal::token());
    }
    text
}

impl Deref for Store {
    type Target = Db;
    fn deref(&self) -> &Db {
        &self.db
    }
}

/// A transaction. It rolls back when it is dropped.
pub struct Tx {
    db: Db,
    transaction: Arc<dyn Transaction>,
    topics: BTreeSet<String>,
    pub(crate) feed: Vec<feed::Pending>,
    /// New messages, whose spans end with the commit.
    pub(crate) appended: Vec<(Author, tracing::Span)>,
    /// Whether the rows that it deletes must leave the database's files too.
    pub(crate) purges: bool,
    /// Dropped last: closing a store waits for its transactions.
    store: Store,
}

impl Tx {
    /// Runs a statement.
    pub async fn run(&self, sql: &str, parameters: Vec<Value>) -> Result {
        self.db.query(sql, parameters).await.map(drop)
    }

    /// Takes turns with other transactions that name the same, where no row exists to lock.
    pub(crate) async fn exclusively(&self, name: &str) -> Result {
        match self.dialect {
            Dialect::Sqlite => Ok(()),
            Dialect::Postgres => {
                self.run("SELECT pg_advisory_xact_lock(hashtextextended($1, 0))", args![name]).await
            }
        }
    }

    /// Wakes a topic's subscribers, at all instances, after the commit.
    pub fn wake(&mut self, topic: Topic<'_>) {
        self.topics.insert(topic.name());
    }

    /// Makes the changes durable.
    pub async fn commit(mut self) -> Result {
        feed::flush(&mut self).await?;
        let commit =
            if self.purges { self.transaction.commit_and_purge() } else { self.transaction.commit() };
        commit.await.inspect_err(|_| self.note_failure())?;
        for (author, _span) in self.appended.drain(..) {
            self.store.messages.add(1, &[KeyValue::new("author", author.word())]);
        }
        self.topics.iter().for_each(|topic| self.store.signals.wake(topic));
        self.store.database.announce(self.topics.into_iter().collect());
        Ok(())
    }
}

impl Deref for Tx {
    type Target = Db;
    fn deref(&self) -> &Db {
        &self.db
    }
}
