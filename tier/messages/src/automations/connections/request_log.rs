//! A connection's request log: its last failures and tests, and one successful request per minute.

use crate::sql::Json;
use crate::touchpoints::health::{FAILURE_SLOTS, Kind, LoggedRequest, Measurement, SUCCESS_SLOTS};
use crate::{Db, Result, Tx, Write, new_id};
use outside::{Cause, Fault};

/// A logged request, without the service's error text, which may quote a customer.
pub(super) struct Entry {
    kind: Kind,
    cause: Option<Cause>,
    measurement: Measurement,
}

impl Entry {
    pub(super) fn new(kind: Kind, fault: Option<&Fault>, measurement: Measurement) -> Self {
        Self { kind, cause: fault.map(|fault| fault.cause), measurement: measurement.with_trace_of(fault) }
    }

    /// Such a request is logged only when health is written anyway.
    pub(super) fn is_routine(&self) -> bool {
        self.cause.is_none() && !self.kind.is_manual()
    }

    /// Adds it and deletes the oldest. The caller holds the lock of the connection's health.
    pub(super) async fn add(&self, tx: &Tx, connection: &str) -> Result {
        let has_failed = self.cause.is_some();
        let cause = self.cause.map_or("", Cause::word);
        let Measurement { trace, duration_ms } = self.measurement.clone();
        let row = values![
            connection,
            has_failed,
            id = new_id(),
            made_at = tx.now(),
            kind = self.kind,
            cause,
            trace = Json(trace),
            duration_ms
        ];
        Write::insert("connection_exchange", row).run(tx).await?;

        let kept = if has_failed { FAILURE_SLOTS } else { SUCCESS_SLOTS };
        let alike = "FROM connection_exchange WHERE connection = $1 AND has_failed = $2";
        let sql = format!("DELETE {alike} AND id NOT IN (SELECT id {alike} ORDER BY id DESC LIMIT {kept})");
        tx.run(&sql, args![connection, has_failed]).await
    }
}

/// A connection's log, newest first.
pub async fn log(db: &Db, connection: &str) -> Result<Vec<LoggedRequest>> {
    let sql = "SELECT made_at, kind, cause, '', trace, duration_ms FROM connection_exchange
        WHERE connection = $1 ORDER BY id DESC";
    db.all(sql, args![connection]).await
}
