//! The export jobs of the reporting API.
//!
//! A job is only a stored request, and its file is generated during the download. So no file has to be erased, ends up in
//! a backup, or is left half written by a crash.

use crate::api_keys::Key;
use crate::file_formats::{Format, Separator};
use crate::rows::{List, RowQuery};
use crate::{Period, time_zone};
use jiff::Timestamp;
use messages::accounts::domains;
use messages::sql::{FromRow, Json, Row};
use messages::{DAY_MS, Db, Error, Result, Tx, Write, leases, new_id};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// How long a job is kept.
pub const KEPT_MS: i64 = 7 * DAY_MS;
/// The most jobs that a key can have. A further job replaces the oldest.
pub const JOBS_MAX: usize = 1_000;

/// The file that a job asks for.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "a plain record")]
pub struct ExportRequest {
    pub list: List,
    pub format: Format,
    /// The separator of CSV.
    pub separator: Separator,
    /// The IANA zone of its times.
    pub zone: String,
    /// The time range of the rows, in Unix milliseconds.
    pub within: Range<i64>,
}

impl ExportRequest {
    /// The query for its rows.
    pub fn query(&self) -> Result<RowQuery> {
        let zone = time_zone(&self.zone)?;
        let day = |unix_ms| {
            zone.to_datetime(Timestamp::from_millisecond(unix_ms).unwrap_or_default()).date().into()
        };
        let period =
            Period { from: day(self.within.start), to: day(self.within.end - 1), zone: self.zone.clone() };
        period.check()?;
        Ok(RowQuery { within: Some(self.within.clone()), ..RowQuery::new(period) })
    }
}

/// A stored request for an export.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "a plain record")]
pub struct Job {
    /// Also the ID of the job's file.
    pub id: String,
    pub export: ExportRequest,
    /// The time of the request.
    pub made_at: i64,
}

impl FromRow for Job {
    fn from_row(row: &mut Row) -> Result<Self> {
        Ok(Self { id: String::from_row(row)?, export: Json::from_row(row)?.0, made_at: i64::from_row(row)? })
    }
}

impl Job {
    /// Whether the cluster's events are stored up to the end of the time range, or up to the request if that is earlier.
    pub async fn is_done(&self, db: &Db, domain: &str) -> Result<bool> {
        let lag_ms = leases::lag(db, domains::EVENTS, Some(domain)).await?;
        Ok(db.now() - lag_ms >= self.export.within.end.min(self.made_at))
    }
}

/// Stores a job, and deletes the key's old ones.
pub async fn create(tx: &Tx, key: &Key, export: ExportRequest) -> Result<Job> {
    export.query()?;
    let job = Job { id: new_id(), export, made_at: tx.now() };
    let row = values![id = job.id, report_key = key.id, request = Json(&job.export), made_at = job.made_at];
    Write::insert("report_job", row).run(tx).await?;
    let sql = format!(
        "DELETE FROM report_job WHERE report_key = $1 AND (made_at < $2 OR id NOT IN
            (SELECT id FROM report_job WHERE report_key = $1 ORDER BY made_at DESC, id DESC LIMIT {JOBS_MAX}))"
    );
    tx.run(&sql, args![key.id, job.made_at - KEPT_MS]).await?;
    Ok(job)
}

/// One of a key's jobs for a list.
pub async fn get(db: &Db, key: &Key, list: List, id: &str) -> Result<Job> {
    let sql =
        "SELECT id, request, made_at FROM report_job WHERE id = $1 AND report_key = $2 AND made_at >= $3";
    let job: Option<Job> = db.one(sql, args![id, key.id, db.now() - KEPT_MS]).await?;
    job.filter(|job| job.export.list == list).ok_or(Error::Unknown("export"))
}
