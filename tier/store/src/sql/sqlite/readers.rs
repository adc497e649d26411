//! The connections that only read.

use super::session::{Rows, Session, yield_if_slow};
use crate::sql::{Connection, Value};
use crate::{Error, Result};
use async_trait::async_trait;
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};
use tokio::sync::Semaphore;

pub(super) struct Readers {
    idle: Arc<Mutex<Vec<Session>>>,
    permits: Arc<Semaphore>,
}

fn failure(error: rusqlite::Error) -> Error {
    match error.sqlite_error_code() {
        Some(rusqlite::ErrorCode::OperationInterrupted) => Error::Interrupted,
        _ => Error::database(error),
    }
}

impl Readers {
    pub(super) fn open(path: &Path, count: usize, setup: &str) -> Result<Arc<Self>> {
        let idle = (0..count).map(|_| Session::open(path, setup)).collect::<Result<_>>()?;
        Ok(Arc::new(Self { idle: Arc::new(Mutex::new(idle)), permits: Arc::new(Semaphore::new(count)) }))
    }

    pub(super) async fn query_within(
        &self,
        sql: &str,
        parameters: Vec<Value>,
        time_max: Option<Duration>,
    ) -> Rows {
        let permit = Arc::clone(&self.permits).acquire_owned().await.map_err(Error::database)?;
        let idle = Arc::clone(&self.idle);
        let session = idle.lock().unwrap_or_else(PoisonError::into_inner).pop();
        let mut session = session.expect("a connection for each permit");
        let began = Instant::now();
        let quick = session.query_quickly(sql, &parameters);
        let give_back = move |session| {
            idle.lock().unwrap_or_else(PoisonError::into_inner).push(session);
            drop(permit);
        };
        if let Some(rows) = quick {
            give_back(session);
            yield_if_slow(began).await;
            return rows;
        }
        let sql = sql.to_owned();
        let read = move || {
            let rows = session.run_within(&sql, &parameters, time_max).map_err(failure);
            give_back(session);
            rows
        };
        tokio::task::spawn_blocking(read).await.map_err(Error::database)?
    }
}

#[async_trait]
impl Connection for Readers {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Rows {
        self.query_within(sql, parameters, None).await
    }
}
