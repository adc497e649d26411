//! Certificates, keys and authorities in PEM files.

use super::{Certificate, provider};
use crate::{Error, Watched};
use std::path::Path;
use std::sync::{Arc, LazyLock};
use tokio_rustls::rustls::RootCertStore;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer, UnixTime};
use tokio_rustls::rustls::server::WebPkiClientVerifier;
use tokio_rustls::rustls::sign::{CertifiedKey, SingleCertAndKey};

/// A certificate chain with its private key.
#[derive(Debug, Clone)]
pub struct Identity(Watched<(Arc<CertifiedKey>, Certificate)>);

impl Identity {
    /// Reads the two files, and follows them.
    ///
    /// # Errors
    /// When they are no PEM, or do not belong together.
    pub fn open(certificate: &Path, key: &Path) -> Result<Self, Error> {
        let files = Watched::open(&[certificate, key], |texts| {
            let chain = certificates(&texts[0])?;
            let own = Certificate::parse(&chain[0])?;
            let key = PrivateKeyDer::from_pem_slice(texts[1].as_bytes())
                .map_err(|_| Error::new("no private key found: give a PEM file without a passphrase"))?;
            let pair = CertifiedKey::from_der(chain, key, &provider())
                .map_err(|error| Error(format!("the key does not fit the certificate ({error})")))?;
            Ok((Arc::new(pair), own))
        });
        files.map(Self)
    }

    /// The present certificate.
    #[must_use]
    pub fn certificate(&self) -> Certificate {
        self.0.get().1.clone()
    }

    /// Checks that a peer with these authorities would accept it from a client, now.
    ///
    /// # Errors
    /// The peer's reason.
    pub fn verify(&self, trust: &Trust) -> Result<(), Error> {
        let verifier = WebPkiClientVerifier::builder_with_provider(trust.roots(), provider())
            .build()
            .map_err(Error::new)?;
        let chain = &self.0.get().0.cert;
        verifier.verify_client_cert(&chain[0], &chain[1..], UnixTime::now()).map(drop).map_err(Error::new)
    }

    pub(super) fn resolver(&self) -> Arc<SingleCertAndKey> {
        Arc::new(Arc::clone(&self.0.get().0).into())
    }
}

/// The authorities whose certificates are accepted.
#[derive(Debug, Clone)]
pub enum Trust {
    /// The system's, or those in `SSL_CERT_FILE`.
    System,
    /// Those in a file.
    File(Watched<(Arc<RootCertStore>, Vec<Certificate>)>),
}

impl Trust {
    /// Reads a file of one or more authorities, and follows it.
    ///
    /// # Errors
    /// When it holds no certificate.
    pub fn open(path: &Path) -> Result<Self, Error> {
        let file = Watched::open(&[path], |texts| {
            let (mut roots, mut parsed) = (RootCertStore::empty(), Vec::new());
            for authority in certificates(&texts[0])? {
                parsed.push(Certificate::parse(&authority)?);
                roots.add(authority).map_err(Error::new)?;
            }
            Ok((Arc::new(roots), parsed))
        });
        file.map(Self::File)
    }

    /// The file's certificates; none of the system's.
    #[must_use]
    pub fn certificates(&self) -> Vec<Certificate> {
        match self {
            Self::System => Vec::new(),
            Self::File(file) => file.get().1.clone(),
        }
    }

    pub(super) fn roots(&self) -> Arc<RootCertStore> {
        static SYSTEM: LazyLock<Arc<RootCertStore>> = LazyLock::new(|| {
            let mut roots = RootCertStore::empty();
            roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
            Arc::new(roots)
        });
        match self {
            Self::System => Arc::clone(&SYSTEM),
            Self::File(file) => Arc::clone(&file.get().0),
        }
    }
}

/// At least one.
fn certificates(pem: &str) -> Result<Vec<CertificateDer<'static>>, Error> {
    let found: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(pem.as_bytes()).collect();
    let found = found.ok().filter(|found| !found.is_empty());
    found.ok_or_else(|| {
        Error::new("no whole certificate found: give a PEM file with -----BEGIN CERTIFICATE-----")
    })
}
