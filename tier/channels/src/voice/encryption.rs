//! The encryption of a trunk: SRTP for its audio, and the certificate with which we accept its TLS connections.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use outside::tls;
use std::sync::Arc;
use store::{Error, Result};
use tokio_rustls::rustls::pki_types::PrivateKeyDer;
use tokio_rustls::rustls::{ServerConfig, crypto};

const KEY_LABEL_END: &str = "PRIVATE KEY-----";

words! {
    /// The use of SRTP between a trunk and our media servers.
    pub enum AudioEncryption { Off = "off", Optional = "optional", Required = "required" }
}

/// Validates an optional chain of certificates. Settings are shown and exported, so it must not include the key.
pub(super) fn certificate(typed: &str) -> Result<String> {
    if typed.contains(KEY_LABEL_END) {
        return Err(Error::invalid(wording!(
            "key_in_certificate",
            "the certificate includes its private key: move that part to the field for the private key"
        )));
    }
    tls::authority(typed)
}

/// `None` with neither a certificate nor a key.
pub(super) fn listener(certificate: &str, key: &str) -> Result<Option<Arc<ServerConfig>>> {
    if certificate.is_empty() && key.is_empty() {
        return Ok(None);
    }
    let key = private_key(key).ok_or_else(|| {
        Error::invalid(wording!(
            "no_private_key",
            "the certificate needs its private key, without a passphrase: paste the text from BEGIN PRIVATE KEY to END PRIVATE KEY, with its dashes"
        ))
    })?;
    let config = ServerConfig::builder_with_provider(Arc::new(crypto::ring::default_provider()))
        .with_safe_default_protocol_versions()
        .and_then(|builder| {
            builder.with_no_client_auth().with_single_cert(tls::certificates(certificate), key)
        });
    config.map(|config| Some(Arc::new(config))).map_err(|_| {
        Error::invalid(wording!(
            "key_of_other_certificate",
            "the private key does not fit the certificate: paste your own certificate first, and those of its authorities after it"
        ))
    })
}

/// Reads PEM also without its line breaks, which a password field removes.
fn private_key(pem: &str) -> Option<PrivateKeyDer<'static>> {
    let (before, rest) = pem.split_once(KEY_LABEL_END)?;
    if before.ends_with("ENCRYPTED ") {
        return None;
    }
    let (encoded, _) = rest.split_once("-----END")?;
    let encoded: String = encoded.split_whitespace().collect();
    STANDARD.decode(encoded).ok()?.try_into().ok()
}
