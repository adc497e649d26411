//! The open store, and its transactions.

use crate::master::{self, CHECK, Keys};
use crate::message::Author;
use crate::seal::Key;
use crate::signals::{Signals, Subscription, Topic};
use crate::sql::postgres::Postgres;
use crate::sql::sqlite::Sqlite;
use crate::sql::{Connection, Database, Dialect, FromRow, Transaction, Value};
use crate::{Error, Result, feed, schema};
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::collections::BTreeSet;
use std::fmt;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The place of a store. It is shown without its password.
#[derive(Clone, PartialEq, Eq)]
pub enum Location {
    /// A SQLite file.
    File(PathBuf),
    /// A `postgres://` address.
    Postgres(String),
}

impl Location {
    pub(crate) fn connect(&self, signals: Signals) -> Result<Arc<dyn Database>> {
        Ok(match self {
            Self::File(path) => Arc::new(Sqlite::open(path)?),
            Self::Postgres(url) => Arc::new(Postgres::open(url, signals)?),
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
            Self::Postgres(url) => {
                let config = url.parse::<tokio_postgres::Config>().unwrap_or_default();
                write!(f, "the PostgreSQL database '{}'", config.get_dbname().unwrap_or_default())
            }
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
}

impl Db {
    /// All rows of a statement.
    pub async fn all<T: FromRow>(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<T>> {
        let rows = self.connection.query(sql, parameters).await?;
        rows.into_iter().map(|row| T::from_row(&mut row.into_iter())).collect()
    }

    /// The row of a statement that has one at most.
    pub async fn one<T: FromRow>(&self, sql: &str, parameters: Vec<Value>) -> Result<Option<T>> {
        let row = self.connection.query(sql, parameters).await?.pop();
        row.map(|row| T::from_row(&mut row.into_iter())).transpose()
    }

    /// Whether a statement has a row.
    pub async fn any(&self, sql: &str, parameters: Vec<Value>) -> Result<bool> {
        Ok(!self.connection.query(sql, parameters).await?.is_empty())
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
        let database = location.connect(signals.clone())?;
        schema::migrate(database.as_ref(), schema::LATEST).await?;
        let is_new = database.query("SELECT id FROM key_check", args![]).await?.is_empty();
        let keys = Keys::load(key_file, is_new)?;
        let db = Db { connection: database.clone(), dialect: database.dialect(), keys };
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
        crate::repair::run(&store).await.map(|()| store)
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
            store: self.clone(),
        })
    }

    /// Runs one statement in a transaction of its own.
    pub async fn write(&self, sql: &str, parameters: Vec<Value>) -> Result {
        let tx = self.begin().await?;
        tx.run(sql, parameters).await?;
        tx.commit().await
    }

    /// Subscribes to a topic.
    #[must_use]
    pub fn subscribe(&self, topic: Topic<'_>) -> Subscription {
        self.signals.subscribe(topic.name())
    }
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
    /// Dropped last: closing a store waits for its transactions.
    store: Store,
}

impl Tx {
    /// Runs a statement.
    pub async fn run(&self, sql: &str, parameters: Vec<Value>) -> Result {
        self.transaction.query(sql, parameters).await.map(drop)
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
        self.transaction.commit().await?;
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
