//! TLS for outgoing connections.

use std::sync::{Arc, LazyLock};
use tokio_rustls::rustls::{ClientConfig, RootCertStore, crypto};

/// Verifies servers by the system's authorities, or by those in `SSL_CERT_FILE`.
pub static CLIENT: LazyLock<Arc<ClientConfig>> = LazyLock::new(|| {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
    let builder = ClientConfig::builder_with_provider(Arc::new(crypto::ring::default_provider()))
        .with_safe_default_protocol_versions()
        .expect("ring supports the default versions");
    Arc::new(builder.with_root_certificates(roots).with_no_client_auth())
});
