//! The state that all connections share. One connection that is lost, read-only or at another server ends the current
//! *generation*: every running statement fails at once, and no connection of that generation is used again. The next
//! generation serves only once its database has been checked for lost commits.

use super::connect::{Dialer, ServerRun, Session};
use super::watchdog::Watchdog;
use crate::sql::Purpose;
use crate::{Error, Result};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::sync::watch;
use tokio_postgres::error::SqlState;

/// Seconds without a response and without a sign of work, after which a statement is lost.
const SERVING_SILENCE_MAX_S: u32 = 5;
const MAINTAINING_SILENCE_MAX_S: u32 = 60;
/// A call's wait for the next generation.
const RETURN_MAX: Duration = Duration::from_millis(500);

pub(super) const SESSION_MODE: &str = "the store's address leads to a pooler in transaction mode: use session mode (PgBouncer: pool_mode = session), \
     or the database's own port";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Generation {
    number: u64,
    /// `None` if any server will do.
    server: Option<ServerRun>,
}

pub(super) struct SharedState {
    pub(super) dialer: Arc<Dialer>,
    watchdog: Watchdog,
    silence_max_s: u32,
    /// The current generation, or the reason why there is none.
    state: watch::Sender<Result<Generation>>,
    last_number: AtomicU64,
    /// The number of the last generation that was checked.
    checked: watch::Sender<u64>,
}

impl SharedState {
    pub(super) fn new(dialer: Dialer, purpose: Purpose, server: Option<ServerRun>) -> Self {
        let dialer = Arc::new(dialer);
        let serves = purpose == Purpose::Serve;
        Self {
            watchdog: Watchdog::start(Arc::clone(&dialer)),
            dialer,
            silence_max_s: if serves { SERVING_SILENCE_MAX_S } else { MAINTAINING_SILENCE_MAX_S },
            state: watch::Sender::new(Ok(Generation { number: 0, server })),
            last_number: AtomicU64::new(0),
            checked: watch::Sender::new(0),
        }
    }

    /// The current generation. Between generations it fails soon, so that calls do not pile up.
    pub(super) async fn generation(&self) -> Result<Generation> {
        if self.state.borrow().is_err() {
            let _ = tokio::time::timeout(RETURN_MAX, self.state.subscribe().wait_for(Result::is_ok)).await;
        }
        self.state.borrow().clone()
    }

    /// As [`Self::generation`], for work that must not see a database which has gone back in time.
    pub(super) async fn checked_generation(&self) -> Result<Generation> {
        let generation = self.generation().await?;
        if !self.is_checked(generation) {
            let mut checked = self.checked.subscribe();
            let check = checked.wait_for(|number| *number == generation.number);
            let unchecked = |_| Error::Database("the database is being checked for lost commits".to_owned());
            tokio::time::timeout(RETURN_MAX, check).await.map(drop).map_err(unchecked)?;
        }
        Ok(generation)
    }

    pub(super) fn is_checked(&self, generation: Generation) -> bool {
        *self.checked.borrow() == generation.number
    }

    pub(super) fn note_checked(&self, generation: Generation) {
        self.checked.send_replace(generation.number);
    }

    pub(super) fn is_in(&self, generation: Generation) -> bool {
        self.state.borrow().as_ref() == Ok(&generation)
    }

    /// Takes note of a server that accepts writes. The generation continues if it is the same one.
    pub(super) fn reached(&self, server: ServerRun) -> Generation {
        if let Ok(generation) = *self.state.borrow()
            && generation.server == Some(server)
        {
            return generation;
        }
        let generation =
            Generation { number: self.last_number.fetch_add(1, Ordering::Relaxed) + 1, server: Some(server) };
        tracing::info!("connected to the store's database again");
        let _ = self.state.send_replace(Ok(generation));
        generation
    }

    /// Takes note that no server accepts writes.
    pub(super) fn unreachable(&self, error: Error) {
        if self.state.send_replace(Err(error.clone())).is_ok() {
            tracing::warn!(%error, "dropped all connections to the store's database");
        }
    }

    fn end(&self, generation: Generation, error: Error) -> Error {
        let ended = self.state.send_if_modified(|state| {
            let is_present = state.as_ref() == Ok(&generation);
            if is_present {
                *state = Err(error.clone());
            }
            is_present
        });
        if ended {
            tracing::warn!(%error, "dropped all connections to the store's database");
        }
        error
    }

    /// Returns when a generation is over, with the reason.
    pub(super) async fn ended(&self, generation: Generation) -> Error {
        let mut states = self.state.subscribe();
        let next = states.wait_for(|state| state.as_ref() != Ok(&generation)).await;
        next.ok().and_then(|state| state.clone().err()).unwrap_or_else(another_server)
    }

    /// A new connection of a generation.
    pub(super) async fn dial(&self, generation: Generation) -> Result<Session> {
        let session = self.dialer.dial(None).await?;
        if generation.server.is_some_and(|server| server != session.backend.server) {
            return Err(self.end(generation, another_server()));
        }
        Ok(session)
    }

    /// Awaits a statement for as long as the server works at it. It is never cancelled at the server: that would end a
    /// commit's wait for its standby, and show rows that a failover can lose.
    pub(super) async fn run<T>(
        &self,
        generation: Generation,
        session: &Session,
        statement: impl Future<Output = std::result::Result<T, tokio_postgres::Error>>,
    ) -> Result<T> {
        tokio::select! {
            biased;
            error = self.ended(generation) => Err(error),
            done = statement => done.map_err(|error| self.failed(generation, error)),
            () = self.watchdog.silence(session.backend, self.silence_max_s) => {
                let silent = format!("the database has been silent for {} s", self.silence_max_s);
                Err(self.end(generation, Error::Database(silent)))
            }
        }
    }

    fn failed(&self, generation: Generation, error: tokio_postgres::Error) -> Error {
        match error.code() {
            Some(&SqlState::READ_ONLY_SQL_TRANSACTION) => self.end(generation, Error::database(error)),
            Some(&SqlState::QUERY_CANCELED) => Error::Interrupted,
            Some(&SqlState::INVALID_SQL_STATEMENT_NAME | &SqlState::DUPLICATE_PSTATEMENT) => {
                Error::Database(format!("{}: {SESSION_MODE}", crate::error::with_cause(&error)))
            }
            _ => Error::database(error),
        }
    }
}

pub(super) fn another_server() -> Error {
    Error::Database("the database has restarted, or its address leads to another server now".to_owned())
}
