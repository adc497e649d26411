//! A connection, and the speed of its statements.
//!
//! Most statements take less time than the way to another thread and back. One that has been quick therefore runs in its
//! caller's task; a new or slow one runs on a thread that may block.

use crate::sql::Value;
use crate::{Error, Result};
use rusqlite::ErrorCode;
use rusqlite::types::{Assign, ValueRef};
use std::collections::HashMap;
use std::path::Path;
use std::time::{Duration, Instant};

/// For the write lock, which another process may hold.
pub(super) const LOCK_WAIT_MAX: Duration = Duration::from_secs(5);
const PREPARED_MAX: usize = 512;
const QUICK_MAX: Duration = Duration::from_millis(2);
/// The runtime's own budget lets a task run 128 such statements in a row.
const UNNOTICED_MAX: Duration = Duration::from_micros(200);
/// SQLite's steps between two looks at the clock.
const STEPS_PER_LOOK: i32 = 1_000;
/// The most quick runs that a slow statement must show before it counts as quick again.
const PROBATION_MAX: u32 = 1_000;

pub(super) type Rows = Result<Vec<Vec<Value>>>;

/// The quick runs that each statement still owes.
#[derive(Default)]
struct Probations(HashMap<String, u32>);

impl Probations {
    fn is_quick(&self, sql: &str) -> bool {
        self.0.get(sql) == Some(&0)
    }

    /// The slower a run, the longer the probation.
    fn note(&mut self, sql: &str, took: Duration) {
        let penalty = (4 * (took.as_micros() / QUICK_MAX.as_micros())).min(PROBATION_MAX.into()) as u32;
        if let Some(owed) = self.0.get_mut(sql) {
            *owed = owed.saturating_sub(1).max(penalty);
            return;
        }
        if self.0.len() >= 2 * PREPARED_MAX {
            self.0.clear();
        }
        self.0.insert(sql.to_owned(), penalty);
    }
}

pub(super) struct Session {
    pub(super) connection: rusqlite::Connection,
    probations: Probations,
}

impl Session {
    pub(super) fn open(path: &Path, setup: &str) -> Result<Self> {
        let open = || {
            let connection = rusqlite::Connection::open(path)?;
            connection.busy_timeout(LOCK_WAIT_MAX)?;
            connection.set_prepared_statement_cache_capacity(PREPARED_MAX);
            connection.execute_batch(setup).map(|()| Self { connection, probations: Probations::default() })
        };
        open().map_err(|error| Error::Unusable(format!("{} cannot be opened: {error}", path.display())))
    }

    pub(super) fn query(&mut self, sql: &str, parameters: &[Value]) -> Rows {
        self.run(sql, parameters).map_err(Error::database)
    }

    /// Runs a statement only if it is quick. The same text may cost far more with other parameters, so a read that turns
    /// out slow is given up. A write cannot be, so those that often meet many rows are never tried.
    pub(super) fn query_quickly(&mut self, sql: &str, parameters: &[Value]) -> Option<Rows> {
        let is_read = sql.starts_with("SELECT");
        let is_one_row = sql.contains("VALUES") || sql.ends_with("WHERE id = $1");
        let is_small_write = (sql.starts_with("INSERT") || sql.starts_with("UPDATE"))
            && (is_one_row || !sql.contains("SELECT"));
        if !(is_read || is_small_write) || !self.probations.is_quick(sql) {
            return None;
        }
        match self.run_within(sql, parameters, is_read.then_some(QUICK_MAX)) {
            Err(error) if error.sqlite_error_code() == Some(ErrorCode::OperationInterrupted) => None,
            rows => Some(rows.map_err(Error::database)),
        }
    }

    /// Interrupts a statement that takes too long.
    pub(super) fn run_within(
        &mut self,
        sql: &str,
        parameters: &[Value],
        time_max: Option<Duration>,
    ) -> rusqlite::Result<Vec<Vec<Value>>> {
        let began = Instant::now();
        let is_late = time_max.map(|time_max| move || began.elapsed() >= time_max);
        self.connection.progress_handler(STEPS_PER_LOOK, is_late)?;
        let rows = self.run(sql, parameters);
        let _ = self.connection.progress_handler(0, None::<fn() -> bool>);
        rows
    }

    fn run(&mut self, sql: &str, parameters: &[Value]) -> rusqlite::Result<Vec<Vec<Value>>> {
        let began = Instant::now();
        let run = || {
            let mut statement = self.connection.prepare_cached(&sql.replace('$', "?"))?;
            let columns = statement.column_count();
            let read = |row: &rusqlite::Row<'_>| (0..columns).map(|column| row.get(column)).collect();
            statement.query_map(rusqlite::params_from_iter(parameters.iter()), read)?.collect()
        };
        let rows = run();
        self.probations.note(sql, began.elapsed());
        rows
    }
}

/// Leaves other tasks their turn after a statement that has run in this one, so that a loop of them holds nobody up.
pub(super) async fn yield_if_slow(began: Instant) {
    if began.elapsed() > UNNOTICED_MAX {
        tokio::task::yield_now().await;
    } else {
        tokio::task::coop::consume_budget().await;
    }
}

impl rusqlite::ToSql for Value {
    fn to_sql(&self, target: Assign) -> rusqlite::Result<()> {
        match self {
            Self::Null => rusqlite::types::Null.to_sql(target),
            Self::Int(number) => number.to_sql(target),
            Self::Text(text) => text.to_sql(target),
            Self::Blob(bytes) => bytes.to_sql(target),
            Self::Array(values) => as_json(values).to_string().to_sql(target),
        }
    }
}

/// An array as `json_each` reads it.
fn as_json(values: &[Value]) -> serde_json::Value {
    let item = |value: &Value| match value {
        Value::Int(number) => (*number).into(),
        Value::Text(text) => text.as_str().into(),
        Value::Null | Value::Blob(_) | Value::Array(_) => serde_json::Value::Null,
    };
    values.iter().map(item).collect()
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_read_that_turns_out_slow_is_given_up_and_its_transaction_goes_on() {
        let count = "SELECT (WITH RECURSIVE up (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM up WHERE n < $1) SELECT MAX(n) FROM up)";
        let mut session =
            Session::open(Path::new(":memory:"), "CREATE TABLE one (id); BEGIN; INSERT INTO one VALUES (7)")
                .unwrap();
        session.probations.note(count, Duration::ZERO);
        assert!(session.query_quickly(count, &[Value::Int(i64::MAX)]).is_none());
        assert_eq!(session.query(count, &[Value::Int(50_000)]).unwrap(), [[Value::Int(50_000)]]);
        assert_eq!(session.query("SELECT id FROM one", &[]).unwrap(), [[Value::Int(7)]]);

        session.probations.note("DELETE FROM one", Duration::ZERO);
        assert!(session.query_quickly("DELETE FROM one", &[]).is_none());
    }

    #[test]
    fn a_statement_is_quick_after_enough_quick_runs() {
        for (first_ms, runs_needed) in [(1, 0), (2, 4), (20, 40), (60_000, PROBATION_MAX)] {
            let mut probations = Probations::default();
            assert!(!probations.is_quick("SELECT 1"));
            probations.note("SELECT 1", Duration::from_millis(first_ms));
            for _ in 0..runs_needed {
                assert!(!probations.is_quick("SELECT 1"), "after {first_ms} ms");
                probations.note("SELECT 1", Duration::ZERO);
            }
            assert!(
                probations.is_quick("SELECT 1") && !probations.is_quick("SELECT 2"),
                "after {first_ms} ms"
            );
        }
    }
}
