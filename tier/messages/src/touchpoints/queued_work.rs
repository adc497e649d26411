//! The queued work and the rate limits of a touchpoint or connection, for its diagnostics.

use crate::{Db, Result};

record! {
    /// The jobs of one kind that have the same last failure, or none.
    #[derive(ts_rs::TS)]
    pub struct JobCount { pub kind: String, pub cause: String, pub count: i64, pub oldest_at: i64 }
}

record! {
    /// The limits that the job queue applies.
    #[derive(ts_rs::TS)]
    pub struct AppliedLimits { pub per_minute: i64, pub burst: i64, pub connections: i64, pub paused_until: Option<i64> }
}

/// The jobs that wait or run.
pub async fn queued(db: &Db, destination: &str) -> Result<Vec<JobCount>> {
    count(db, "job", "created_at", destination).await
}

/// The jobs that were given up.
pub async fn given_up(db: &Db, destination: &str) -> Result<Vec<JobCount>> {
    count(db, "failed_job", "failed_at", destination).await
}

async fn count(db: &Db, table: &str, time: &str, destination: &str) -> Result<Vec<JobCount>> {
    let sql = format!(
        "SELECT kind, cause, COUNT(*), MIN({time}) FROM {table} WHERE destination = $1
        GROUP BY kind, cause ORDER BY kind, cause"
    );
    db.all(&sql, args![destination]).await
}

/// `None` for a destination without rate limits.
pub async fn limits(db: &Db, destination: &str) -> Result<Option<AppliedLimits>> {
    let sql = "SELECT (60000000 + every_us / 2) / every_us, burst, connections,
        CASE WHEN paused_until > $2 THEN paused_until END FROM throttle WHERE destination = $1";
    db.one(sql, args![destination, db.now()]).await
}
