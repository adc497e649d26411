//! SQLite: a few readers, and one writer. Transactions that queue up share one flush.

mod readers;
mod session;
mod writer;

use super::{Connection, Database, Dialect, Transaction, Value};
use crate::sql::{LIST_TIME_MAX, Statement};
use crate::{Error, Result};
use async_trait::async_trait;
use readers::Readers;
use session::{Rows, Session};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use writer::Writer;

const READERS: usize = 4;

pub(crate) struct Sqlite {
    path: PathBuf,
    writer: Writer,
    readers: Arc<Readers>,
}

impl Sqlite {
    pub(crate) fn open(path: &Path) -> Result<Self> {
        let _ = path.parent().map(std::fs::create_dir_all);
        // Private from the start. An existing file is left alone: closing it would drop this process's locks on it.
        let _ = std::fs::File::options().write(true).create_new(true).mode(0o600).open(path);
        let writer = Writer::open(path)?;
        let readers = Readers::open(path, READERS, "PRAGMA query_only = ON")?;
        Ok(Self { path: path.to_owned(), readers, writer })
    }
}

/// Whether another connection has the file open: each one holds a shared lock on it.
pub(crate) fn is_in_use(path: &Path) -> Result<bool> {
    let connection =
        Session::open(path, "PRAGMA busy_timeout = 0; PRAGMA locking_mode = EXCLUSIVE")?.connection;
    match connection.execute_batch("BEGIN EXCLUSIVE; ROLLBACK") {
        Err(error) if error.sqlite_error_code() == Some(rusqlite::ErrorCode::DatabaseBusy) => Ok(true),
        locked => locked.map(|()| false).map_err(Error::database),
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
        Ok(Arc::new(self.writer.begin().await?))
    }

    async fn query_for_list(&self, queries: Vec<Statement>) -> Result<Vec<Vec<Vec<Value>>>> {
        let mut results = Vec::new();
        for Statement { sql, parameters } in queries {
            results.push(self.readers.query_within(&sql, parameters, Some(LIST_TIME_MAX)).await?);
        }
        Ok(results)
    }

    async fn snapshot(&self) -> Result<Arc<dyn Connection>> {
        Ok(Readers::open(&self.path, 1, "BEGIN")?)
    }

    fn announce(&self, _: Vec<String>) {}

    fn has_listeners(&self) -> bool {
        false
    }
}
