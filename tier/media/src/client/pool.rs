//! Keeps a connection to every address of the configured names.

use super::dial::RemoteServers;
use super::link::Link;
use crate::lock;
use crate::state::ServerAddress;
use futures::future::{BoxFuture, FutureExt, Shared};
use opentelemetry::KeyValue;
use std::collections::HashMap;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::CancellationToken;

const RESOLVE_EVERY: Duration = Duration::from_secs(2);
const REDIAL_EVERY: Duration = Duration::from_millis(250);
const DIAL_MAX: Duration = Duration::from_secs(2);
const WARN_EVERY: Duration = Duration::from_secs(60);
/// How long a new room waits while no server is ready, as just after a start.
const WAIT_MAX: Duration = Duration::from_secs(1);
const ADDRESSES_MAX: usize = 256;

/// An attempt to connect, which everybody who needs that server waits for.
type Attempt = Shared<BoxFuture<'static, Option<Arc<Link>>>>;

pub(super) struct Pool {
    servers: RemoteServers,
    /// The last successful lookup of each name.
    resolved: Mutex<HashMap<String, Vec<SocketAddr>>>,
    /// An open connection stays here when its address leaves DNS, as that of a draining server does.
    attempts: Mutex<HashMap<ServerAddress, Attempt>>,
    warnings: access::limit::Limiter,
    stop: CancellationToken,
}

impl Pool {
    pub(super) fn start(servers: RemoteServers, stop: CancellationToken) -> Arc<Self> {
        let pool = Arc::new(Self {
            servers,
            resolved: Mutex::default(),
            attempts: Mutex::default(),
            warnings: access::limit::Limiter::default(),
            stop,
        });
        for name in &pool.servers.names {
            pool.spawn(Arc::clone(&pool).keep_resolving(name.clone()));
        }
        pool.spawn(Arc::clone(&pool).keep_connecting());
        pool
    }

    /// The open connections. It waits briefly if none of them accepts rooms.
    pub(super) async fn links(&self) -> Vec<Arc<Link>> {
        let deadline = Instant::now() + WAIT_MAX;
        loop {
            let links = self.open_links();
            if links.iter().any(|link| !link.is_draining()) || Instant::now() >= deadline {
                return links;
            }
            sleep(WAIT_MAX / 20).await;
        }
    }

    /// The connection to a room's server, which need not be in DNS any more.
    pub(super) async fn link_to(self: &Arc<Self>, server: &ServerAddress) -> Option<Arc<Link>> {
        if !self.servers.names.contains(&server.name) {
            return None;
        }
        self.forget_failures();
        self.attempt(server.clone()).await
    }

    fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        tokio::spawn(self.stop.clone().run_until_cancelled_owned(task));
    }

    fn open_links(&self) -> Vec<Arc<Link>> {
        lock(&self.attempts).values().filter_map(open_link).collect()
    }

    fn forget_failures(&self) {
        lock(&self.attempts).retain(|_, attempt| attempt.peek().is_none() || open_link(attempt).is_some());
    }

    fn attempt(self: &Arc<Self>, server: ServerAddress) -> Attempt {
        let mut attempts = lock(&self.attempts);
        let attempt = attempts.entry(server).or_insert_with_key(|server| {
            let attempt = Arc::clone(self).connect(server.clone()).boxed().shared();
            tokio::spawn(attempt.clone());
            attempt
        });
        attempt.clone()
    }

    async fn connect(self: Arc<Self>, server: ServerAddress) -> Option<Arc<Link>> {
        let dialed = timeout(DIAL_MAX, self.servers.dial(&server)).await;
        match dialed.unwrap_or_else(|late| Err(late.into())) {
            Ok(stream) => {
                tracing::info!(server = %server.socket, "connected to a media server");
                Some(Link::start(stream, Some(server), &self.stop))
            }
            Err(error) => {
                if self.warnings.take(&server, 1, WARN_EVERY).is_ok() {
                    tracing::warn!(
                        server = %server.socket,
                        %error,
                        "cannot connect to a media server: check that it runs, and that both sides use TLS or neither does"
                    );
                }
                None
            }
        }
    }

    async fn keep_resolving(self: Arc<Self>, name: String) {
        loop {
            match tokio::net::lookup_host(&name).await {
                Ok(addresses) => {
                    lock(&self.resolved).insert(name.clone(), addresses.take(ADDRESSES_MAX).collect());
                    self.connect_all();
                }
                Err(error) if self.warnings.take(&name, 1, WARN_EVERY).is_ok() => {
                    tracing::warn!(name, %error, "a name in media_servers cannot be resolved");
                }
                Err(_) => {}
            }
            sleep(RESOLVE_EVERY).await;
        }
    }

    /// Returns how many servers are not connected yet.
    fn connect_all(self: &Arc<Self>) -> usize {
        self.forget_failures();
        let mut unreachable = 0;
        for (name, sockets) in lock(&self.resolved).iter() {
            for &socket in sockets {
                let attempt = self.attempt(ServerAddress { name: name.clone(), socket });
                unreachable += usize::from(open_link(&attempt).is_none());
            }
        }
        unreachable
    }

    async fn keep_connecting(self: Arc<Self>) {
        let gauge = opentelemetry::global::meter("centralita")
            .u64_gauge("centralita.media.servers")
            .with_description("Media servers that a web instance knows, by state.")
            .build();
        loop {
            let unreachable = self.connect_all();
            let links = self.open_links();
            let draining = links.iter().filter(|link| link.is_draining()).count();
            let ready = links.len() - draining;
            for (state, count) in [("ready", ready), ("draining", draining), ("unreachable", unreachable)] {
                gauge.record(count as u64, &[KeyValue::new("state", state)]);
            }
            sleep(REDIAL_EVERY).await;
        }
    }
}

fn open_link(attempt: &Attempt) -> Option<Arc<Link>> {
    attempt.peek()?.clone().filter(|link| !link.is_closed())
}
