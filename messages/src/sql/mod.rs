//! The little that the store needs of a database. Statements number their parameters `$1`, `$2`, and so on.

#[macro_use]
mod value;
pub(crate) mod postgres;
pub(crate) mod sqlite;

pub use value::{Column, FromRow, Json, Parameter, Row, Value};

use crate::Result;
use async_trait::async_trait;

/// Runs statements: in a transaction, or each on a connection of a pool.
#[async_trait]
pub(crate) trait Connection: Send + Sync {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>>;
}

/// Rolls back when it is dropped.
#[async_trait]
pub(crate) trait Transaction: Connection {
    /// Returns when the changes are durable.
    async fn commit(&self) -> Result;

    /// Commits, and removes the deleted rows from the database's files where a client can.
    async fn commit_and_purge(&self) -> Result {
        self.commit().await
    }
}

/// The work for which a database is opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// Requests, which must fail soon when the database does.
    Serve,
    /// A migration, or the writing side of a copy. It may take long.
    Maintain,
    /// The reading side of a copy. It may take long, and a standby will do.
    Read,
}

#[async_trait]
pub(crate) trait Database: Connection {
    fn dialect(&self) -> Dialect;
    async fn begin(&self) -> Result<std::sync::Arc<dyn Transaction>>;
    /// Reads as of one moment, and holds up no writer.
    async fn snapshot(&self) -> Result<std::sync::Arc<dyn Connection>>;
    /// Passes signals on to other instances.
    fn announce(&self, topics: Vec<String>);
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Dialect {
    Sqlite,
    Postgres,
}

impl Dialect {
    /// A locking clause. SQLite has one writer, and needs none.
    pub(crate) fn locking(self, clause: &'static str) -> &'static str {
        if self == Self::Postgres { clause } else { "" }
    }
}

/// A statement whose conditions depend on the request. Values are always parameters.
#[derive(Default)]
pub(crate) struct Statement {
    pub(crate) sql: String,
    pub(crate) parameters: Vec<Value>,
}

impl Statement {
    /// Appends SQL in which each `?` takes the next value.
    pub(crate) fn push(&mut self, sql: &str, values: Vec<Value>) {
        debug_assert_eq!(sql.matches('?').count(), values.len(), "{sql}");
        let mut values = values.into_iter();
        self.sql.push(' ');
        for part in sql.split('?') {
            self.sql.push_str(part);
            if let Some(value) = values.next() {
                self.parameters.push(value);
                self.sql.push_str(&format!("${}", self.parameters.len()));
            }
        }
    }

    /// Appends a condition, unless its value is empty.
    pub(crate) fn filter(&mut self, condition: &str, value: &str) {
        if !value.is_empty() {
            self.push(&format!("AND {condition}"), vec![value.value(); condition.matches('?').count()]);
        }
    }
}

/// `?, ?, ?`, for a [`Statement`].
pub(crate) fn marks(count: usize) -> String {
    vec!["?"; count].join(", ")
}
