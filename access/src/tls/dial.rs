//! Outgoing connections. The caller sets the deadline.

use super::certificate::host_of;
use super::{Connection, HTTP_2, Identity, Protocols, Trust, alpn, provider};
use std::io::{self, ErrorKind};
use std::sync::Arc;
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::client::Resumption;
use tokio_rustls::rustls::{self, ClientConfig};

/// Connects to `HOST:PORT`: with TLS if authorities are given.
///
/// # Errors
/// When the server cannot be reached, or its certificate is not accepted.
pub async fn connect(address: &str, trust: Option<&Trust>, protocols: Protocols) -> io::Result<Connection> {
    match trust {
        Some(trust) => handshake(address, trust, None, protocols).await,
        None => Connection::plain(tcp(address).await?),
    }
}

/// Connects one node to another, with mutual TLS.
///
/// # Errors
/// As [`connect`], and when the server is no node of this cluster.
pub async fn connect_node(
    address: &str,
    trust: &Trust,
    own: &Identity,
    cluster: &str,
) -> io::Result<Connection> {
    let connection = handshake(address, trust, Some(own), HTTP_2).await?;
    if connection.peer.certificate.as_ref().is_some_and(|theirs| theirs.is_node_of(cluster)) {
        return Ok(connection);
    }
    Err(io::Error::other(format!(
        "the certificate of {address} is not that of a node of cluster '{cluster}'"
    )))
}

/// Whether a handshake failed as it does with a server that has no TLS.
#[must_use]
pub fn is_plain_peer(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::UnexpectedEof | ErrorKind::ConnectionReset | ErrorKind::BrokenPipe)
        || matches!(
            error.get_ref().and_then(|cause| cause.downcast_ref()),
            Some(rustls::Error::InvalidMessage(_))
        )
}

async fn tcp(address: &str) -> io::Result<TcpStream> {
    let stream = TcpStream::connect(address).await?;
    stream.set_nodelay(true)?;
    Ok(stream)
}

async fn handshake(
    address: &str,
    trust: &Trust,
    own: Option<&Identity>,
    protocols: Protocols,
) -> io::Result<Connection> {
    host_of(address)?;
    encrypt(tcp(address).await?, address, trust, own, protocols).await
}

/// Starts TLS with the server `HOST:PORT` on a stream that leads to it.
pub(crate) async fn encrypt(
    stream: TcpStream,
    address: &str,
    trust: &Trust,
    own: Option<&Identity>,
    protocols: Protocols,
) -> io::Result<Connection> {
    let builder = ClientConfig::builder_with_provider(provider())
        .with_safe_default_protocol_versions()
        .map_err(io::Error::other)?
        .with_root_certificates(trust.roots());
    let mut config = match own {
        Some(own) => builder.with_client_cert_resolver(own.resolver()),
        None => builder.with_no_client_auth(),
    };
    config.alpn_protocols = alpn(protocols);
    config.resumption = Resumption::disabled();
    let stream = TlsConnector::from(Arc::new(config)).connect(host_of(address)?, stream).await?;
    Connection::encrypted(stream.into())
}
