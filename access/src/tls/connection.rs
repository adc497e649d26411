//! An open connection, plain or encrypted.

use super::Certificate;
use crate::limit::Slot;
use std::io::{IoSlice, Result};
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio_rustls::TlsStream;

/// The other end of a connection. tonic puts it into each request's extensions.
#[derive(Debug, Clone)]
pub struct Peer {
    /// Its address.
    pub address: SocketAddr,
    /// Whether the connection has TLS.
    pub encrypted: bool,
    /// Its verified certificate, if it has presented one.
    pub certificate: Option<Arc<Certificate>>,
}

trait Stream: AsyncRead + AsyncWrite + Send + Sync {}
impl<T: AsyncRead + AsyncWrite + Send + Sync> Stream for T {}

/// An open connection.
pub struct Connection {
    stream: Pin<Box<dyn Stream>>,
    /// The other end.
    pub peer: Peer,
    pub(super) slot: Option<Slot>,
}

impl Connection {
    pub(crate) fn plain(stream: TcpStream) -> Result<Self> {
        let peer = Peer { address: stream.peer_addr()?, encrypted: false, certificate: None };
        Ok(Self { stream: Box::pin(stream), peer, slot: None })
    }

    pub(super) fn encrypted(stream: TlsStream<TcpStream>) -> Result<Self> {
        let (socket, session) = stream.get_ref();
        let presented = session.peer_certificates().and_then(<[_]>::first);
        let certificate = presented.and_then(|der| Certificate::parse(der).ok()).map(Arc::new);
        let peer = Peer { address: socket.peer_addr()?, encrypted: true, certificate };
        Ok(Self { stream: Box::pin(stream), peer, slot: None })
    }
}

impl tonic::transport::server::Connected for Connection {
    type ConnectInfo = Peer;

    fn connect_info(&self) -> Peer {
        self.peer.clone()
    }
}

impl AsyncRead for Connection {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<Result<()>> {
        self.stream.as_mut().poll_read(cx, buffer)
    }
}

impl AsyncWrite for Connection {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<Result<usize>> {
        self.stream.as_mut().poll_write(cx, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        parts: &[IoSlice<'_>],
    ) -> Poll<Result<usize>> {
        self.stream.as_mut().poll_write_vectored(cx, parts)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Result<()>> {
        self.stream.as_mut().poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Result<()>> {
        self.stream.as_mut().poll_shutdown(cx)
    }
}
