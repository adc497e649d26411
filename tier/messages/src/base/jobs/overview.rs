//! A summary of the jobs of all instances, without customers' data.

use crate::{Db, Result};

record! {
    /// Jobs that are alike.
    pub struct Group {
        pub kind: String,
        pub destination: String,
        pub is_running: bool,
        /// The cause of their last failed attempt; optional.
        pub cause: String,
        pub count: i64,
        pub most_attempts: i64,
        pub oldest_at: i64,
        /// The next attempt, or the end of the first lease.
        pub due_at: i64,
    }
}

/// The groups with the oldest jobs.
pub async fn oldest(db: &Db, limit: usize) -> Result<Vec<Group>> {
    let sql = format!(
        "SELECT kind, destination, is_running, cause, COUNT(*), MAX(attempts), MIN(created_at), MIN(due_at) FROM job
        GROUP BY kind, destination, is_running, cause ORDER BY MIN(created_at) LIMIT {limit}"
    );
    db.all(&sql, args![]).await
}
