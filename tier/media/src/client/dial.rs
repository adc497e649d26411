//! Opens a connection to a server.

use crate::protocol::frames::Stream;
use crate::protocol::secret::Secret;
use crate::protocol::{ALPN, handshake};
use crate::state::ServerAddress;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName};
use tokio_rustls::rustls::{ClientConfig, RootCertStore, crypto};

/// How to reach servers in other processes.
#[derive(Debug, Clone, Default)]
pub struct RemoteServers {
    /// Each is a `HOST:PORT`, and every address of the host is a server.
    pub names: Vec<String>,
    /// The secret that the servers have too.
    pub secret: Option<Secret>,
    /// The PEM file with the authorities of their certificates. Without it, there is no TLS.
    pub authorities: Option<PathBuf>,
}

impl RemoteServers {
    pub(super) async fn dial(&self, server: &ServerAddress) -> io::Result<Box<dyn Stream>> {
        let plain = TcpStream::connect(server.socket).await?;
        plain.set_nodelay(true)?;
        let mut stream: Box<dyn Stream> = match &self.authorities {
            Some(file) => Box::new(connector(file).await?.connect(host_of(&server.name)?, plain).await?),
            None => Box::new(plain),
        };
        handshake::as_client(&mut stream, self.secret.as_ref()).await?;
        Ok(stream)
    }
}

/// `access::tls::connect` does not fit here, because it chooses among the addresses of a name by itself.
async fn connector(authorities: &Path) -> io::Result<TlsConnector> {
    let pem = tokio::fs::read(authorities).await?;
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(CertificateDer::pem_slice_iter(&pem).flatten());
    let mut config = ClientConfig::builder_with_provider(Arc::new(crypto::ring::default_provider()))
        .with_safe_default_protocol_versions()
        .map_err(io::Error::other)?
        .with_root_certificates(roots)
        .with_no_client_auth();
    config.alpn_protocols = vec![ALPN.into()];
    Ok(Arc::new(config).into())
}

fn host_of(name: &str) -> io::Result<ServerName<'static>> {
    let host = name.rsplit_once(':').map_or(name, |(host, _)| host);
    ServerName::try_from(host.trim_matches(['[', ']']).to_owned()).map_err(io::Error::other)
}
