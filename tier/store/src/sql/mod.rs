//! The interface to a database driver. Statements number their parameters `$1`, `$2`, and so on.

#[macro_use]
mod value;
#[macro_use]
mod named_values;
pub mod citus;
pub(crate) mod history;
pub(crate) mod last_commits;
pub(crate) mod postgres;
pub(crate) mod sqlite;
mod tables;

pub use history::RESTORE_MARK;
pub use named_values::{NamedValues, Record};
pub use tables::Tables;
pub use value::{Column, FromRow, Json, Parameter, Row, Value};

use crate::Result;
use async_trait::async_trait;

/// Runs statements: in a transaction, or each on a connection of a pool.
#[async_trait]
pub trait Connection: Send + Sync {
    /// The rows of one statement.
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>>;

    /// The rows of several queries, in one round trip where the driver can.
    async fn query_many(&self, queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        let mut results = Vec::new();
        for Statement { sql, parameters } in queries {
            results.push(self.query(&sql, parameters).await?);
        }
        Ok(results)
    }
}

/// Rolls back when it is dropped.
#[async_trait]
pub trait Transaction: Connection {
    /// Runs a statement whose rows are not needed. It may leave with a later call, which then returns its failure.
    async fn write(&self, sql: &str, parameters: Vec<Value>) -> Result {
        self.query(sql, parameters).await.map(drop)
    }

    /// Runs several statements without parameters, as the database itself parses them.
    async fn script(&self, sql: &str) -> Result;

    /// Returns when the changes are durable.
    async fn commit(&self) -> Result;

    /// Releases its locks before the next transaction starts. A driver with a single writer needs only the drop.
    async fn roll_back(&self) -> Result {
        Ok(())
    }

    /// Whether the database has refused a statement. Otherwise a commit that has failed may still take effect.
    fn was_refused(&self) -> bool {
        false
    }

    /// Commits, and removes the deleted rows from the database's files where a client can.
    async fn commit_and_purge(&self) -> Result {
        self.commit().await
    }
}

/// The work for which a database is opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// Requests, which must fail soon when the database does.
    Serve,
    /// A migration, or the writing side of a copy. It may take long.
    Maintain,
    /// The reading side of a copy. It may take long, and a standby will do.
    Read,
}

/// The time after which the database ends a query for a list.
pub const LIST_TIME_MAX: std::time::Duration = std::time::Duration::from_secs(5);

/// A driver.
#[async_trait]
pub trait Database: Connection {
    /// Its dialect.
    fn dialect(&self) -> Dialect;
    /// Starts a transaction.
    async fn begin(&self) -> Result<std::sync::Arc<dyn Transaction>>;
    /// Starts the transaction of a batch. It has a connection of its own, and waits for a lock only briefly.
    async fn begin_batch(&self) -> Result<std::sync::Arc<dyn Transaction>> {
        self.begin().await
    }
    /// Runs a short statement that must not queue behind other work, such as the renewal of a lease.
    async fn query_urgently(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        self.query(sql, parameters).await
    }
    /// Runs queries that a user's filter may make slow. Each fails after [`LIST_TIME_MAX`].
    async fn query_for_list(&self, queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        self.query_many(queries).await
    }
    /// Reads as of one moment, and holds up no writer.
    async fn snapshot(&self) -> Result<std::sync::Arc<dyn Connection>>;
    /// Passes signals on to other instances, in their order. A signal has no spaces.
    fn announce(&self, signals: Vec<String>);
    /// Whether another instance receives signals.
    fn has_listeners(&self) -> bool;
    /// Whether the server has loaded Citus, so that tables may become distributed at any time.
    fn has_citus(&self) -> bool {
        false
    }
}

/// The kind of a database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dialect {
    /// SQLite.
    Sqlite,
    /// PostgreSQL.
    Postgres,
}

impl Dialect {
    /// A locking clause. SQLite has one writer, and needs none.
    #[must_use]
    pub fn locking(self, clause: &'static str) -> &'static str {
        if self == Self::Postgres { clause } else { "" }
    }

    /// The table `item`, whose column `value` has the numbers or texts of a [`Value::Array`].
    #[must_use]
    pub fn items(self, parameter: &str) -> String {
        match self {
            Self::Sqlite => format!("json_each({parameter}) item"),
            Self::Postgres => format!("unnest({parameter}) item (value)"),
        }
    }

    /// The SQL after `FROM` that joins a table to `batch`, whose columns `value1`, `value2` and so on are the first
    /// `count` parameters. Each is a [`Value::Array`] of numbers or texts, and the first has the table's keys. Further
    /// conditions may follow with `AND`.
    #[must_use]
    pub fn join_batch(self, table: &str, key: &str, count: usize) -> String {
        if self == Self::Postgres {
            // Citus asks only those workers that the list of keys leads to.
            return format!(
                "{} JOIN {table} ON {key} = batch.value1 WHERE {key} = ANY($1)",
                unnest(1, count)
            );
        }
        let others: String =
            (2..=count).map(|number| format!(", ${number} ->> key AS value{number}")).collect();
        format!(
            "(SELECT value AS value1{others} FROM json_each($1)) batch CROSS JOIN {table} WHERE {key} = batch.value1"
        )
    }

    /// The end of a condition that a value is in a parameter, which is a [`Value::Array`] of numbers or texts.
    #[must_use]
    pub fn is_in(self, parameter: &str) -> String {
        match self {
            Self::Sqlite => format!("IN (SELECT value FROM json_each({parameter}))"),
            Self::Postgres => format!("= ANY({parameter})"),
        }
    }
}

/// A statement whose conditions depend on the request. Values are always parameters.
#[derive(Default)]
#[allow(missing_docs)]
pub struct Statement {
    pub sql: String,
    pub parameters: Vec<Value>,
}

impl Statement {
    /// A statement with numbered parameters.
    pub fn new(sql: impl Into<String>, parameters: Vec<Value>) -> Self {
        Self { sql: sql.into(), parameters }
    }

    /// Inserts one or more rows, which must all bind the same columns. The `shared` values go into every row.
    #[must_use]
    pub fn insert_rows(table: &'static str, shared: NamedValues, rows: Vec<NamedValues>) -> Self {
        let (mut columns, mut parameters): (Vec<_>, Vec<_>) = shared.bound.into_iter().unzip();
        let shared_count = columns.len();
        let mut tuples = Vec::new();
        for row in rows {
            let (names, values): (Vec<_>, Vec<_>) = row.bound.into_iter().unzip();
            if tuples.is_empty() {
                columns.extend_from_slice(&names);
            }
            debug_assert_eq!(columns[shared_count..], names, "rows of {table}");
            let first = parameters.len() + 1;
            parameters.extend(values);
            let numbers = (1..=shared_count).chain(first..=parameters.len());
            let placeholders: Vec<String> = numbers.map(|number| format!("${number}")).collect();
            tuples.push(format!("({})", placeholders.join(", ")));
        }
        let sql = format!("INSERT INTO {table} ({}) VALUES {}", columns.join(", "), tuples.join(", "));
        Self { sql, parameters }
    }

    /// Appends SQL in which each `?` takes the next value.
    pub fn push(&mut self, sql: &str, values: Vec<Value>) {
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
    pub fn filter(&mut self, condition: &str, value: &str) {
        if !value.is_empty() {
            self.push(&format!("AND {condition}"), vec![value.value(); condition.matches('?').count()]);
        }
    }
}

/// `table.first, table.second`. Usually called through [`record!`].
#[must_use]
pub fn qualified(table: &str, columns: &[&str]) -> String {
    let mut sql = String::with_capacity(columns.iter().map(|column| table.len() + column.len() + 3).sum());
    for column in columns {
        sql.extend([if sql.is_empty() { "" } else { ", " }, table, ".", column]);
    }
    sql
}

/// `?, ?, ?`, for a [`Statement`].
#[must_use]
pub fn marks(count: usize) -> String {
    vec!["?"; count].join(", ")
}

/// PostgreSQL's table `batch`, with the columns `value1`, `value2` and so on. They are the arrays in `count` parameters,
/// from the number `first` on.
pub(crate) fn unnest(first: usize, count: usize) -> String {
    let parameters: Vec<String> = (first..first + count).map(|number| format!("${number}")).collect();
    let columns: Vec<String> = (1..=count).map(|number| format!("value{number}")).collect();
    format!("unnest({}) batch ({})", parameters.join(", "), columns.join(", "))
}
