//! New connections: to the host that answers and may be written to.

use super::address::{Address, Server};
use super::tls::{self, Attempts};
use crate::sql::Purpose;
use crate::{Error, Result};
use deadpool_postgres::ClientWrapper;
use futures::stream::{FuturesUnordered, StreamExt};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Once};
use std::time::Duration;
use tokio::time::{sleep, timeout};
use tokio_postgres::config::{LoadBalanceHosts, SslMode, TargetSessionAttrs};
use tokio_postgres::error::SqlState;
use tokio_postgres::{AsyncMessage, Client, SimpleQueryMessage};
use tokio_postgres_rustls::MakeRustlsConnect;

/// The `application_name` of a store that is open for use.
pub(super) const SERVING: &str = "centralita";
const MAINTAINING: &str = "centralita maintenance";
/// For a connection with its handshakes, unless the address has `connect_timeout`.
const CONNECT_MAX: Duration = Duration::from_secs(5);
/// A command or a start may have to wake a database that sleeps.
const FIRST_CONNECT_MAX: Duration = Duration::from_secs(20);
/// A host's lead over the next.
const HEAD_START: Duration = Duration::from_secs(1);
/// For the peer's kernel to acknowledge bytes.
const TCP_SILENCE_MAX: Duration = Duration::from_secs(10);

/// The connections of an instance: its pool, and those for signals, checks and migrations.
const INSTANCE_CONNECTIONS: usize = 20;

/// A pooler whose pool is used up lets a new connection wait, which looks like a frozen server.
pub(super) fn no_answer(limit: Duration) -> String {
    format!(
        "no answer within {} s: check the server and the network; behind PgBouncer, default_pool_size must allow \
        {INSTANCE_CONNECTIONS} connections for each instance",
        limit.as_secs()
    )
}

/// The columns of a [`Backend`], around the expression for its process.
pub(super) fn backend_columns(process: &str) -> String {
    format!("(extract(epoch FROM pg_postmaster_start_time()) * 1000000)::bigint, {process}")
}

/// One run of one server, known by the time of its start.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct ServerRun(i64);

/// The server's process behind a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Backend {
    pub(super) server: ServerRun,
    process: i32,
}

impl Backend {
    /// Runs a query of [`backend_columns`]. It prepares no statement, so it passes every pooler.
    pub(super) async fn list(client: &Client, sql: &str) -> Result<Vec<Self>> {
        let read = |message: &SimpleQueryMessage| {
            let SimpleQueryMessage::Row(row) = message else { return None };
            Some(Self { server: ServerRun(row.get(0)?.parse().ok()?), process: row.get(1)?.parse().ok()? })
        };
        Ok(client.simple_query(sql).await.map_err(Error::database)?.iter().filter_map(read).collect())
    }

    pub(super) async fn of(client: &Client) -> Result<Self> {
        let sql = format!("SELECT {}", backend_columns("pg_backend_pid()"));
        let own = Self::list(client, &sql).await?.pop();
        own.ok_or_else(|| Error::Database("the server does not name its process".to_owned()))
    }
}

/// An open connection. It closes when it is dropped.
pub(super) struct Session {
    pub(super) client: ClientWrapper,
    pub(super) backend: Backend,
}

/// Takes the payloads of notifications.
pub(super) type Listener = Arc<dyn Fn(&str) + Send + Sync>;

pub(super) struct Dialer {
    servers: Vec<Server>,
    /// The server that answered last.
    preferred: AtomicUsize,
    /// Whether that server has loaded Citus. It does so only at its start, which ends all connections.
    pub(super) has_citus: AtomicBool,
    attempts: Attempts,
    connector: MakeRustlsConnect,
    pub(super) connect_max: Duration,
    pub(super) first_connect_max: Duration,
}

impl Dialer {
    pub(super) fn new(address: &Address, purpose: Purpose) -> Result<Self> {
        let given = address.config.get_connect_timeout().copied();
        let first_connect_max = given.unwrap_or(FIRST_CONNECT_MAX);
        let serves = purpose == Purpose::Serve;
        let connect_max = if serves { given.unwrap_or(CONNECT_MAX) } else { first_connect_max };
        let mut servers = address.servers()?;
        for Server { config, .. } in &mut servers {
            config.application_name(if serves { SERVING } else { MAINTAINING });
            // Half, so that a name's second IP address gets its turn.
            config.connect_timeout(connect_max / 2);
            config.tcp_user_timeout(TCP_SILENCE_MAX);
            config.keepalives_idle(TCP_SILENCE_MAX).keepalives_interval(TCP_SILENCE_MAX);
            if purpose != Purpose::Read {
                config.target_session_attrs(TargetSessionAttrs::ReadWrite);
            }
        }
        let first = match address.config.get_load_balance_hosts() {
            LoadBalanceHosts::Random => usize::from(crate::encryption::random::<1>()[0]) % servers.len(),
            _ => 0,
        };
        Ok(Self {
            servers,
            preferred: AtomicUsize::new(first),
            has_citus: AtomicBool::new(false),
            attempts: address.tls.attempts(),
            connector: address.tls.connector()?,
            connect_max,
            first_connect_max,
        })
    }

    pub(super) async fn dial(&self, listener: Option<&Listener>) -> Result<Session> {
        self.dial_within(self.connect_max, listener).await
    }

    pub(super) async fn dial_within(&self, limit: Duration, listener: Option<&Listener>) -> Result<Session> {
        let preferred = self.preferred.load(Ordering::Relaxed);
        let attempt = |turn: usize| async move {
            sleep(HEAD_START * turn as u32).await;
            let index = (preferred + turn) % self.servers.len();
            let late = |_| Err(no_answer(limit));
            (index, timeout(limit, self.open(&self.servers[index], listener)).await.unwrap_or_else(late))
        };
        let mut attempts: FuturesUnordered<_> = (0..self.servers.len()).map(attempt).collect();
        let mut failures = Vec::new();
        while let Some((index, opened)) = attempts.next().await {
            match opened {
                Ok(session) => {
                    self.preferred.store(index, Ordering::Relaxed);
                    return Ok(session);
                }
                Err(cause) => failures.push(format!("{}: {cause}", self.servers[index].name)),
            }
        }
        Err(Error::Database(failures.join("; ")))
    }

    async fn open(
        &self,
        server: &Server,
        listener: Option<&Listener>,
    ) -> std::result::Result<Session, String> {
        let attempts = if server.is_unix_socket { Attempts::PLAIN } else { self.attempts };
        let client = match (self.connect(server, attempts.first, listener).await, attempts.second) {
            (Err(refusal), Some(second)) if depends_on_tls(&refusal) => {
                let both = |error| format!("{}; then {}", explain(&refusal), explain(&error));
                let client = self.connect(server, second, listener).await.map_err(both)?;
                if second == SslMode::Disable {
                    static WARNED: Once = Once::new();
                    let cause = explain(&refusal);
                    WARNED
                        .call_once(|| tracing::warn!(cause, "the connection to the store is not encrypted"));
                }
                client
            }
            (connected, _) => connected.map_err(|error| explain(&error))?,
        };
        let backend = Backend::of(&client).await.map_err(|error| error.to_string())?;
        let sql = "SELECT 1 WHERE current_setting('citus.version', true) IS NOT NULL";
        let answer = client.simple_query(sql).await.map_err(|error| explain(&error))?;
        let has_citus = answer.iter().any(|message| matches!(message, SimpleQueryMessage::Row(_)));
        self.has_citus.store(has_citus, Ordering::Relaxed);
        Ok(Session { client, backend })
    }

    async fn connect(
        &self,
        server: &Server,
        mode: SslMode,
        listener: Option<&Listener>,
    ) -> std::result::Result<ClientWrapper, tokio_postgres::Error> {
        let mut config = server.config.clone();
        let (client, mut connection) = config.ssl_mode(mode).connect(self.connector.clone()).await?;
        let listener = listener.cloned();
        let driver = tokio::spawn(async move {
            while let Some(message) = std::future::poll_fn(|context| connection.poll_message(context)).await {
                match (message, &listener) {
                    (Ok(AsyncMessage::Notification(notification)), Some(hear)) => {
                        hear(notification.payload())
                    }
                    (Ok(_), _) => {}
                    (Err(error), _) => return tracing::debug!(%error, "a connection to the store broke"),
                }
            }
        });
        Ok(ClientWrapper::new(client, driver))
    }
}

/// A failed handshake, which the driver shows in its text alone, or a refusal by `pg_hba.conf`.
fn depends_on_tls(error: &tokio_postgres::Error) -> bool {
    error.code() == Some(&SqlState::INVALID_AUTHORIZATION_SPECIFICATION) || error.to_string().contains("TLS")
}

fn explain(error: &tokio_postgres::Error) -> String {
    let cause = crate::error::with_cause(error);
    if error.code() == Some(&SqlState::TOO_MANY_CONNECTIONS) {
        return format!(
            "{cause}: max_connections and the role's limit must allow {INSTANCE_CONNECTIONS} connections for each instance"
        );
    }
    match tls::remedy(error) {
        Some(remedy) => format!("{cause}: {remedy}"),
        None => cause,
    }
}
