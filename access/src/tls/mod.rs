//! TLS with certificates that are reloaded: each new connection uses the present files.

mod accept;
pub mod authority;
mod certificate;
mod connection;
mod dial;
mod files;

pub use accept::Acceptor;
pub use certificate::Certificate;
pub use connection::{Connection, Peer};
pub(crate) use dial::encrypt;
pub use dial::{connect, connect_node, is_plain_peer};
pub use files::{Identity, Trust};

use std::sync::{Arc, LazyLock};
use tokio_rustls::rustls::crypto::{self, CryptoProvider};

/// Application protocols of a port, the preferred one first.
pub type Protocols = &'static [&'static str];
/// gRPC.
pub const HTTP_2: Protocols = &["h2"];
/// HTTP/1.1 alone.
pub const HTTP_1: Protocols = &["http/1.1"];
/// Both versions of HTTP.
pub const HTTP: Protocols = &["h2", "http/1.1"];

/// Named everywhere, since a program that uses the client may have a second provider.
fn provider() -> Arc<CryptoProvider> {
    static RING: LazyLock<Arc<CryptoProvider>> = LazyLock::new(|| Arc::new(crypto::ring::default_provider()));
    Arc::clone(&RING)
}

fn alpn(protocols: Protocols) -> Vec<Vec<u8>> {
    protocols.iter().map(|name| name.as_bytes().to_vec()).collect()
}
