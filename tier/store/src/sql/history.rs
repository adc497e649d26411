//! How far a database has come, and the driver's way to have that checked.

use super::last_commits::{CommitTimes, LastCommits};
use super::{Connection, FromRow, Transaction};
use crate::Result;
use crate::signals::Signals;
use async_trait::async_trait;
use std::sync::Arc;

/// The name of the row of `mark` that has the time of the last restore.
pub const RESTORE_MARK: &str = "restore";

/// The rows of a [`History`]. A query may add others, with another first column.
pub(crate) const HISTORY: &str = "SELECT 'commit', writer, committed_at FROM last_commit
    UNION ALL SELECT 'restore', name, made_at FROM mark WHERE name = 'restore'";

#[derive(Default)]
pub(crate) struct History {
    pub(crate) commits: CommitTimes,
    pub(crate) restored_at: Option<i64>,
}

impl History {
    /// Takes in one row of [`HISTORY`].
    pub(crate) fn add(&mut self, source: &str, name: String, at: i64) {
        match source {
            "restore" => self.restored_at = Some(at),
            _ => drop(self.commits.insert(name, at)),
        }
    }

    pub(crate) async fn read(connection: &dyn Connection) -> Result<Self> {
        let mut history = Self::default();
        for row in connection.query(HISTORY, args![]).await? {
            let (source, (name, at)) = <(String, (String, i64))>::from_row(&mut row.into_iter())?;
            history.add(&source, name, at);
        }
        Ok(history)
    }
}

/// The store that a driver serves.
#[async_trait]
pub(crate) trait Watcher: Send + Sync {
    fn signals(&self) -> &Signals;

    fn commits(&self) -> &Arc<LastCommits>;

    /// Marks a database that has lost commits as restored, and makes this instance follow any restore. It commits.
    async fn check(&self, tx: &dyn Transaction) -> Result;
}
