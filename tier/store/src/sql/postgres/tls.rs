//! `sslmode` and its files. They mean the same as in libpq, except that `require` always verifies the server.

use super::address::invalid;
use crate::{Error, Result};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use tokio_postgres::config::SslMode;
use tokio_postgres_rustls::MakeRustlsConnect;
use tokio_rustls::rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use tokio_rustls::rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use tokio_rustls::rustls::crypto::{self, WebPkiSupportedAlgorithms};
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use tokio_rustls::rustls::server::ParsedCertificate;
use tokio_rustls::rustls::{
    self, CertificateError, ClientConfig, DigitallySignedStruct, RootCertStore, SignatureScheme,
};

/// The value of `sslrootcert` that names the system's authorities.
const SYSTEM: &str = "system";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Mode {
    Disable,
    Allow,
    Prefer,
    /// libpq's `require` without `sslrootcert`.
    NoVerify,
    Require,
    VerifyCa,
    VerifyFull,
}

impl std::str::FromStr for Mode {
    type Err = Error;

    fn from_str(word: &str) -> Result<Self> {
        Ok(match word {
            "disable" => Self::Disable,
            "allow" => Self::Allow,
            "prefer" => Self::Prefer,
            "no-verify" => Self::NoVerify,
            "require" => Self::Require,
            "verify-ca" => Self::VerifyCa,
            "verify-full" => Self::VerifyFull,
            _ => {
                let modes = "disable, allow, prefer, no-verify, require, verify-ca or verify-full";
                return Err(invalid(format_args!("sslmode must be {modes}")));
            }
        })
    }
}

/// The parameters of an address.
#[derive(Default)]
pub(super) struct Tls {
    pub(super) mode: Option<Mode>,
    pub(super) authorities: Option<PathBuf>,
    pub(super) certificate: Option<PathBuf>,
    pub(super) key: Option<PathBuf>,
}

/// The way to connect, and the one to try if TLS or the server's rules refuse that.
#[derive(Clone, Copy)]
pub(super) struct Attempts {
    pub(super) first: SslMode,
    pub(super) second: Option<SslMode>,
}

impl Attempts {
    pub(super) const PLAIN: Self = Self { first: SslMode::Disable, second: None };
}

/// The part of a server's certificate that is verified.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Check {
    Nothing,
    Authority,
    AuthorityAndHost,
}

impl Tls {
    fn own_authorities(&self) -> Option<&Path> {
        self.authorities.as_deref().filter(|file| *file != Path::new(SYSTEM))
    }

    fn mode(&self) -> Mode {
        let names_system = self.authorities.is_some() && self.own_authorities().is_none();
        self.mode.unwrap_or(if names_system { Mode::VerifyFull } else { Mode::Prefer })
    }

    pub(super) fn attempts(&self) -> Attempts {
        match self.mode() {
            Mode::Disable => Attempts::PLAIN,
            Mode::Allow => Attempts { first: SslMode::Disable, second: Some(SslMode::Require) },
            Mode::Prefer => Attempts { first: SslMode::Prefer, second: Some(SslMode::Disable) },
            _ => Attempts { first: SslMode::Require, second: None },
        }
    }

    fn check(&self) -> Result<Check> {
        let has_own = self.own_authorities().is_some();
        match self.mode() {
            Mode::Disable | Mode::NoVerify => Ok(Check::Nothing),
            Mode::VerifyFull => Ok(Check::AuthorityAndHost),
            _ if has_own => Ok(Check::Authority),
            Mode::Allow | Mode::Prefer => Ok(Check::Nothing),
            Mode::Require => Ok(Check::AuthorityAndHost),
            Mode::VerifyCa if std::env::var_os("SSL_CERT_FILE").is_some() => Ok(Check::Authority),
            // The public authorities sign for every owner of a domain.
            Mode::VerifyCa => {
                Err(invalid("sslmode=verify-ca needs sslrootcert=FILE, the server's authority"))
            }
        }
    }

    pub(super) fn connector(&self) -> Result<MakeRustlsConnect> {
        let check = self.check()?;
        let trusted = match self.own_authorities() {
            _ if check == Check::Nothing => Vec::new(),
            Some(file) => read_certificates("sslrootcert", file)?,
            None => rustls_native_certs::load_native_certs().certs,
        };
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(trusted.iter().cloned());
        let provider = Arc::new(crypto::ring::default_provider());
        let verifier =
            Verifier { check, trusted, roots, algorithms: provider.signature_verification_algorithms };
        let builder = ClientConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .expect("ring supports the default versions")
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(verifier));
        let config = match (&self.certificate, &self.key) {
            (None, None) => builder.with_no_client_auth(),
            (Some(certificate), Some(file)) => {
                let chain = read_certificates("sslcert", certificate)?;
                let key =
                    PrivateKeyDer::from_pem_file(file).map_err(|error| unreadable("sslkey", file, error))?;
                builder
                    .with_client_auth_cert(chain, key)
                    .map_err(|error| unreadable("sslkey", file, error))?
            }
            _ => return Err(invalid("give both sslcert and sslkey")),
        };
        Ok(MakeRustlsConnect::new(config))
    }
}

fn unreadable(parameter: &str, file: &Path, cause: impl std::fmt::Display) -> Error {
    invalid(format_args!("{parameter} {} cannot be used: {cause}", file.display()))
}

fn read_certificates(parameter: &str, file: &Path) -> Result<Vec<CertificateDer<'static>>> {
    let certificates: Vec<_> = CertificateDer::pem_file_iter(file)
        .and_then(Iterator::collect)
        .map_err(|error| unreadable(parameter, file, error))?;
    if certificates.is_empty() {
        return Err(unreadable(parameter, file, "it has no certificate in PEM"));
    }
    Ok(certificates)
}

/// The remedy for a certificate that was refused.
pub(super) fn remedy(error: &tokio_postgres::Error) -> Option<&'static str> {
    let cause = std::error::Error::source(error)?.downcast_ref::<std::io::Error>()?.get_ref()?;
    let rustls::Error::InvalidCertificate(refusal) = cause.downcast_ref()? else { return None };
    match refusal {
        CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
            Some("use a host that the certificate names, or sslmode=verify-ca with sslrootcert=FILE")
        }
        CertificateError::UnknownIssuer | CertificateError::BadSignature | CertificateError::Other(_) => {
            Some(
                "name the server's authority with sslrootcert=FILE or SSL_CERT_FILE; sslmode=no-verify encrypts \
             without verifying",
            )
        }
        _ => None,
    }
}

#[derive(Debug)]
struct Verifier {
    check: Check,
    trusted: Vec<CertificateDer<'static>>,
    roots: RootCertStore,
    algorithms: WebPkiSupportedAlgorithms,
}

type Verified<T> = std::result::Result<T, rustls::Error>;

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        chain: &[CertificateDer<'_>],
        host: &ServerName<'_>,
        _: &[u8],
        now: UnixTime,
    ) -> Verified<ServerCertVerified> {
        if self.check == Check::Nothing {
            return Ok(ServerCertVerified::assertion());
        }
        let parsed = ParsedCertificate::try_from(certificate)?;
        match verify_server_cert_signed_by_trust_anchor(&parsed, &self.roots, chain, now, self.algorithms.all)
        {
            // `openssl req -x509` makes a certificate that is its own authority, which rustls refuses for a server.
            Err(rustls::Error::InvalidCertificate(CertificateError::Other(_)))
                if self.trusted.iter().any(|trusted| trusted == certificate) => {}
            verified => verified?,
        }
        if self.check == Check::AuthorityAndHost {
            verify_server_name(&parsed, host)?;
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Verified<HandshakeSignatureValid> {
        crypto::verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Verified<HandshakeSignatureValid> {
        crypto::verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}
