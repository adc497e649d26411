//! PostgreSQL: a pool, and one more connection that exchanges signals with the other instances.

use super::{Connection, Database, Dialect, Transaction, Value};
use crate::signals::Signals;
use crate::{Error, Result, tls};
use async_trait::async_trait;
use deadpool_postgres::{Manager, Object, Pool, Runtime};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::sync::mpsc;
use tokio_postgres::config::SslMode;
use tokio_postgres::types::{FromSql, IsNull, ToSql, Type, to_sql_checked};
use tokio_postgres::{AsyncMessage, Config};
use tokio_postgres_rustls::MakeRustlsConnect;

const CONNECTIONS: usize = 16;
/// For a connection, and for any sign of life on it.
const PATIENCE: Duration = Duration::from_secs(10);
/// Topics of one notification, whose limit is 8,000 bytes.
const TOPICS_PER_NOTIFICATION: usize = 100;
const TOPICS_WAITING_MAX: usize = 100_000;
/// Between notifications, so that a busy instance sends full ones.
const GATHER: Duration = Duration::from_millis(5);
const RECONNECT: Duration = Duration::from_millis(250);
/// The topic that stands for all, after some may have been lost.
const ALL: &str = "*";
/// An instance that hangs must not keep its locks.
const BEGIN: &str = "BEGIN; SET LOCAL idle_in_transaction_session_timeout = '30s'";

pub(crate) struct Postgres {
    pool: Pool,
    topics: mpsc::Sender<String>,
}

impl Postgres {
    pub(crate) fn open(url: &str, signals: Signals) -> Result<Self> {
        let mut config: Config =
            url.replace("sslmode=verify-full", "sslmode=require").parse().map_err(|_| {
                Error::invalid("the store's address must look like postgres://user:password@host/database")
            })?;
        // TLS always verifies the server, so it is used only on request: `prefer` would fail at self-signed servers.
        if config.get_ssl_mode() != SslMode::Require {
            config.ssl_mode(SslMode::Disable);
        }
        config.application_name("centralita").connect_timeout(PATIENCE).tcp_user_timeout(PATIENCE);
        config.keepalives_idle(PATIENCE).keepalives_interval(PATIENCE);
        let pool = Pool::builder(Manager::new(config.clone(), connector()))
            .max_size(CONNECTIONS)
            .runtime(Runtime::Tokio1)
            .wait_timeout(Some(PATIENCE))
            .create_timeout(Some(PATIENCE))
            .build()
            .map_err(Error::database)?;
        let (topics, mut outgoing) = mpsc::channel(TOPICS_WAITING_MAX);
        tokio::spawn(async move {
            while !outgoing.is_closed() {
                if let Err(error) = exchange(&config, &signals, &mut outgoing).await {
                    tracing::debug!(%error, "the connection for signals broke");
                }
                tokio::time::sleep(RECONNECT).await;
            }
        });
        Ok(Self { pool, topics })
    }

    async fn transaction(&self, begin: &str) -> Result<Arc<Open>> {
        let client = self.pool.get().await.map_err(Error::database)?;
        let open = Open { client: Some(client), committed: AtomicBool::new(false) };
        open.client().batch_execute(begin).await.map_err(Error::database)?;
        Ok(Arc::new(open))
    }
}

fn connector() -> MakeRustlsConnect {
    MakeRustlsConnect::new(tls::CLIENT.as_ref().clone())
}

/// Signals follow their commit: a `NOTIFY` within a transaction makes all commits of the server take turns.
async fn exchange(
    config: &Config,
    signals: &Signals,
    outgoing: &mut mpsc::Receiver<String>,
) -> std::result::Result<(), tokio_postgres::Error> {
    let (client, mut connection) = config.connect(connector()).await?;
    let own = crate::new_id();
    let receive = async {
        while let Some(message) = std::future::poll_fn(|context| connection.poll_message(context)).await {
            let AsyncMessage::Notification(notification) = message? else { continue };
            let mut words = notification.payload().split(' ');
            if words.next() != Some(&own) {
                words.for_each(|topic| if topic == ALL { signals.wake_all() } else { signals.wake(topic) });
            }
        }
        Ok(())
    };
    let send = async {
        client.batch_execute("LISTEN centralita").await?;
        signals.wake_all();
        let notify = client.prepare("SELECT pg_notify('centralita', $1)").await?;
        let mut topics = vec![ALL.to_owned()];
        while !topics.is_empty() {
            client.execute(&notify, &[&format!("{own} {}", topics.join(" "))]).await?;
            tokio::time::sleep(GATHER).await;
            topics.clear();
            outgoing.recv_many(&mut topics, TOPICS_PER_NOTIFICATION).await;
        }
        Ok(())
    };
    tokio::select! {
        ended = receive => ended,
        ended = send => ended,
    }
}

async fn query(client: &Object, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
    let type_of = |value: &Value| match value {
        Value::Null | Value::Int(_) => Type::INT8,
        Value::Text(_) => Type::TEXT,
        Value::Blob(_) => Type::BYTEA,
    };
    let types: Vec<Type> = parameters.iter().map(type_of).collect();
    let statement = client.prepare_typed_cached(sql, &types).await.map_err(Error::database)?;
    let bound: Vec<&(dyn ToSql + Sync)> = parameters.iter().map(|value| value as _).collect();
    let rows = client.query(&statement, &bound).await.map_err(Error::database)?;
    rows.iter()
        .map(|row| (0..row.len()).map(|column| row.try_get(column).map_err(Error::database)).collect())
        .collect()
}

#[async_trait]
impl Connection for Postgres {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        query(&self.pool.get().await.map_err(Error::database)?, sql, parameters).await
    }
}

#[async_trait]
impl Database for Postgres {
    fn dialect(&self) -> Dialect {
        Dialect::Postgres
    }

    async fn begin(&self) -> Result<Arc<dyn Transaction>> {
        Ok(self.transaction(BEGIN).await?)
    }

    async fn snapshot(&self) -> Result<Arc<dyn Connection>> {
        Ok(self.transaction("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY").await?)
    }

    fn announce(&self, topics: Vec<String>) {
        for topic in topics {
            // Subscribers recover from a lost signal by themselves.
            let _ = self.topics.try_send(topic);
        }
    }
}

struct Open {
    client: Option<Object>,
    committed: AtomicBool,
}

impl Open {
    fn client(&self) -> &Object {
        self.client.as_ref().expect("the client stays until the drop")
    }
}

impl Drop for Open {
    fn drop(&mut self) {
        let unfinished = self.client.take().filter(|_| !*self.committed.get_mut());
        if let (Some(client), Ok(runtime)) = (unfinished, tokio::runtime::Handle::try_current()) {
            runtime.spawn(async move {
                if client.batch_execute("ROLLBACK").await.is_err() {
                    drop(Object::take(client));
                }
            });
        }
    }
}

#[async_trait]
impl Connection for Open {
    async fn query(&self, sql: &str, parameters: Vec<Value>) -> Result<Vec<Vec<Value>>> {
        query(self.client(), sql, parameters).await
    }
}

#[async_trait]
impl Transaction for Open {
    async fn commit(&self) -> Result {
        self.client().batch_execute("COMMIT").await.map_err(Error::database)?;
        self.committed.store(true, Ordering::Relaxed);
        Ok(())
    }
}

type Converted<T> = std::result::Result<T, Box<dyn std::error::Error + Sync + Send>>;

impl ToSql for Value {
    fn to_sql(&self, kind: &Type, out: &mut bytes::BytesMut) -> Converted<IsNull> {
        match self {
            Self::Null => Ok(IsNull::Yes),
            Self::Int(number) => number.to_sql(kind, out),
            Self::Text(text) => text.to_sql(kind, out),
            Self::Blob(bytes) => bytes.to_sql(kind, out),
        }
    }

    fn accepts(_: &Type) -> bool {
        true
    }

    to_sql_checked!();
}

impl FromSql<'_> for Value {
    fn from_sql(kind: &Type, raw: &[u8]) -> Converted<Self> {
        Ok(match *kind {
            Type::INT8 => Self::Int(i64::from_sql(kind, raw)?),
            Type::INT4 => Self::Int(i32::from_sql(kind, raw)?.into()),
            Type::BYTEA => Self::Blob(raw.to_vec()),
            _ => Self::Text(String::from_sql(kind, raw)?),
        })
    }

    fn from_sql_null(_: &Type) -> Converted<Self> {
        Ok(Self::Null)
    }

    fn accepts(_: &Type) -> bool {
        true
    }
}
