//! TLS for mail servers and PBXs, whose certificates may come from a company's private authority.

use std::sync::{Arc, LazyLock};
use store::{Error, Result, validation as limits};
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::{ClientConfig, RootCertStore, crypto};

const AUTHORITY_MAX: usize = 20_000;

static SYSTEM_AUTHORITIES: LazyLock<Vec<CertificateDer<'static>>> =
    LazyLock::new(|| rustls_native_certs::load_native_certs().certs);

/// The certificates in a PEM text. Invalid entries are skipped.
pub fn certificates(pem: &str) -> Vec<CertificateDer<'static>> {
    CertificateDer::pem_slice_iter(pem.as_bytes()).flatten().collect()
}

/// Validates the optional CA certificates that an administrator has pasted as PEM.
pub fn authority(typed: &str) -> Result<String> {
    limits::length("certificate", typed, AUTHORITY_MAX)?;
    let pem = typed.trim();
    if !pem.is_empty() && certificates(pem).is_empty() {
        return Err(Error::invalid(wording!(
            "no_certificate",
            "this is not a certificate: paste the text from BEGIN CERTIFICATE to END CERTIFICATE, with its dashes"
        )));
    }
    Ok(pem.to_owned())
}

/// A client that trusts the system's authorities, and those of a PEM.
pub fn client(authority: &str) -> Arc<ClientConfig> {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(SYSTEM_AUTHORITIES.iter().cloned().chain(certificates(authority)));
    let config = ClientConfig::builder_with_provider(Arc::new(crypto::ring::default_provider()))
        .with_safe_default_protocol_versions()
        .expect("ring supports the default versions")
        .with_root_certificates(roots)
        .with_no_client_auth();
    Arc::new(config)
}
