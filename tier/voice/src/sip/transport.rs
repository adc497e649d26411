//! Links to the PBX. Each sends to the address that we have chosen, whichever rsipstack would take.

use std::io;
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;

use async_trait::async_trait;
use rsipstack::sip::Uri;
use rsipstack::transaction::endpoint::TargetLocator;
use rsipstack::transport::channel::ChannelConnection;
use rsipstack::transport::transport_layer::DomainResolver;
use rsipstack::transport::udp::{UdpConnection, UdpInner};
use rsipstack::transport::{SipAddr, SipConnection, TransportEvent};
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

/// The connection on which rsipstack's transactions send.
#[derive(Clone)]
pub struct Link(pub SipConnection);

impl Link {
    /// A link that hands each message to a function. rsipstack repeats requests on it, as over UDP.
    pub async fn of_function(
        peer: SocketAddr,
        send: impl Fn(Vec<u8>) -> Sending + Send + Sync + 'static,
    ) -> Self {
        let inner = UdpInner { conn: Arc::new(Function(send)), addr: peer.into() };
        Self(SipConnection::Udp(UdpConnection::attach(inner, None, None).await))
    }

    /// Fails on a connection.
    pub async fn send_datagram(&self, bytes: &[u8]) -> io::Result<()> {
        let SipConnection::Udp(link) = &self.0 else { return Err(io::ErrorKind::Unsupported.into()) };
        link.send_raw(bytes, self.peer()).await.map_err(|_| io::ErrorKind::BrokenPipe.into())
    }

    /// A link whose messages come out of `outgoing`.
    pub async fn of_stream(
        outgoing: mpsc::Sender<TransportEvent>,
        peer: SocketAddr,
        closed: CancellationToken,
    ) -> rsipstack::Result<Self> {
        let (_, unused) = mpsc::unbounded_channel();
        let channel =
            ChannelConnection::create_connection_bounded(unused, outgoing, peer.into(), Some(closed));
        Ok(Self(SipConnection::Channel(channel.await?)))
    }

    pub fn peer(&self) -> &SipAddr {
        self.0.get_addr()
    }

    pub fn address(&self) -> Option<SocketAddr> {
        self.peer().get_socketaddr().ok()
    }

    pub fn is_open(&self) -> bool {
        self.0.cancel_token().is_none_or(|closed| !closed.is_cancelled())
    }
}

pub type Sending = Pin<Box<dyn Future<Output = io::Result<()>> + Send>>;

/// A function in the place of a socket.
struct Function<F>(F);

#[async_trait]
impl<F: Fn(Vec<u8>) -> Sending + Send + Sync + 'static> rsipstack::platform::net::UdpSocket for Function<F> {
    async fn recv_from(&self, _: &mut [u8]) -> rsipstack::Result<(usize, SocketAddr)> {
        Err(io::Error::from(io::ErrorKind::Unsupported).into())
    }

    async fn send_to(&self, bytes: &[u8], _: SocketAddr) -> rsipstack::Result<usize> {
        self.0(bytes.to_vec()).await?;
        Ok(bytes.len())
    }

    fn local_addr(&self) -> rsipstack::Result<SocketAddr> {
        Err(io::Error::from(io::ErrorKind::Unsupported).into())
    }
}

/// Keeps rsipstack from looking up names and from opening connections, so that it uses the link that it was given.
pub struct Nowhere;

#[async_trait]
impl DomainResolver for Nowhere {
    /// Any address will do, since a link ignores it.
    async fn resolve(&self, _: &SipAddr) -> rsipstack::Result<SipAddr> {
        Ok(SocketAddr::from(([0, 0, 0, 0], 0)).into())
    }
}

#[async_trait]
impl TargetLocator for Nowhere {
    async fn locate(&self, _: &Uri) -> rsipstack::Result<SipAddr> {
        Err(io::Error::from(io::ErrorKind::Unsupported).into())
    }
}
