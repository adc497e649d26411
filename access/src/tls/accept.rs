//! Incoming connections: plain and TLS on one port, distinguished by the first byte.

use super::{Connection, Identity, Protocols, Trust, alpn, provider};
use crate::limit::{Slot, Slots};
use crate::network::site;
use crate::{Mode, Network};
use futures::StreamExt;
use futures::stream::BoxStream;
use std::io;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio::time::timeout;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::server::{NoServerSessionStorage, WebPkiClientVerifier};

const HANDSHAKE_MAX: Duration = Duration::from_secs(10);
/// Handshakes under way at once; further connections wait in the listen queue.
const HANDSHAKES_MAX: usize = 16_384;
/// The pause when the process is out of file descriptors.
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);
/// The first byte of every TLS connection.
const HANDSHAKE_RECORD: u8 = 0x16;

/// The rules of a port.
#[derive(Debug, Clone, Default)]
pub struct Acceptor {
    /// Whether connections may or must have TLS.
    pub mode: Mode,
    /// The port's certificate; required unless the mode is off.
    pub identity: Option<Identity>,
    /// Authorities of the optional client certificates. `None` asks for none, as browsers would prompt for one.
    pub clients: Option<Trust>,
    /// Application protocols.
    pub protocols: Protocols,
    /// Open connections of one address; further ones are closed. `None`: no limit.
    pub per_address: Option<u32>,
    /// Addresses that are exempt from that limit.
    pub proxies: Vec<Network>,
}

impl Acceptor {
    /// The listener's connections after their handshakes, without end. Slow ones do not delay others.
    #[must_use]
    pub fn incoming(self, listener: TcpListener) -> BoxStream<'static, Connection> {
        let port =
            Port { rules: Arc::new(self), listener, open: Slots::default(), handshakes: JoinSet::new() };
        futures::stream::unfold(port, |mut port| async { Some((port.next().await, port)) }).boxed()
    }

    async fn handshake(&self, stream: TcpStream) -> io::Result<Connection> {
        stream.set_nodelay(true)?;
        let mut first = [0];
        if self.mode != Mode::Off {
            stream.peek(&mut first).await?;
        }
        match (&self.identity, first) {
            (Some(identity), [HANDSHAKE_RECORD]) => {
                Connection::encrypted(self.configure(identity)?.accept(stream).await?.into())
            }
            _ if self.mode == Mode::Required => Err(io::Error::other("the port requires TLS")),
            _ => Connection::plain(stream),
        }
    }

    fn configure(&self, identity: &Identity) -> io::Result<TlsAcceptor> {
        let verifier = match &self.clients {
            Some(trust) => WebPkiClientVerifier::builder_with_provider(trust.roots(), provider())
                .allow_unauthenticated()
                .build()
                .map_err(io::Error::other)?,
            None => WebPkiClientVerifier::no_client_auth(),
        };
        let mut config = ServerConfig::builder_with_provider(provider())
            .with_safe_default_protocol_versions()
            .map_err(io::Error::other)?
            .with_client_cert_verifier(verifier)
            .with_cert_resolver(identity.resolver());
        config.alpn_protocols = alpn(self.protocols);
        // A resumed session would skip the present authorities.
        config.session_storage = Arc::new(NoServerSessionStorage {});
        Ok(Arc::new(config).into())
    }
}

struct Port {
    rules: Arc<Acceptor>,
    listener: TcpListener,
    open: Slots,
    handshakes: JoinSet<Option<Connection>>,
}

impl Port {
    async fn next(&mut self) -> Connection {
        loop {
            tokio::select! {
                Some(done) = self.handshakes.join_next() => if let Ok(Some(connection)) = done {
                    return connection;
                },
                accepted = self.listener.accept(), if self.handshakes.len() < HANDSHAKES_MAX => match accepted {
                    Ok((stream, from)) => self.begin(stream, from.ip()),
                    Err(error) => {
                        tracing::warn!(%error, "a connection was not accepted");
                        tokio::time::sleep(ACCEPT_PAUSE).await;
                    }
                },
            }
        }
    }

    fn begin(&mut self, stream: TcpStream, address: IpAddr) {
        let Some(slot) = self.slot(address) else {
            return tracing::debug!(%address, "too many connections");
        };
        let rules = Arc::clone(&self.rules);
        self.handshakes.spawn(async move {
            let done =
                timeout(HANDSHAKE_MAX, rules.handshake(stream)).await.unwrap_or_else(|late| Err(late.into()));
            let mut connection =
                done.inspect_err(|error| tracing::debug!(%address, %error, "handshake failed")).ok()?;
            connection.slot = Some(slot);
            Some(connection)
        });
    }

    fn slot(&self, address: IpAddr) -> Option<Slot> {
        let most = self.rules.per_address.filter(|_| !Network::any_has(&self.rules.proxies, address));
        self.open.take(site(address), most.unwrap_or(u32::MAX))
    }
}
