//! The names and dates of a certificate.

use crate::Error;
use std::io;
use tokio_rustls::rustls::client::verify_server_name;
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName};
use tokio_rustls::rustls::server::ParsedCertificate;
use x509_parser::extensions::GeneralName;

/// A certificate. Parsing verifies nothing: the handshake does.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Certificate {
    der: CertificateDer<'static>,
    uris: Vec<String>,
    /// Start of validity, in Unix seconds.
    pub not_before_s: u64,
    /// End of validity, in Unix seconds.
    pub not_after_s: u64,
}

impl Certificate {
    pub(super) fn parse(der: &CertificateDer<'static>) -> Result<Self, Error> {
        let (_, parsed) = x509_parser::parse_x509_certificate(der).map_err(Error::new)?;
        let names = parsed.subject_alternative_name().map_err(Error::new)?;
        let uris = names.iter().flat_map(|names| &names.value.general_names).filter_map(|name| match name {
            GeneralName::URI(uri) => Some((*uri).to_owned()),
            _ => None,
        });
        let [not_before_s, not_after_s] = [parsed.validity().not_before, parsed.validity().not_after]
            .map(|time| u64::try_from(time.timestamp()).unwrap_or(0));
        Ok(Self { der: der.clone(), uris: uris.collect(), not_before_s, not_after_s })
    }

    /// The URI name that marks a certificate as a node's. An authority may well sign other certificates too.
    #[must_use]
    pub fn node_uri(cluster: &str) -> String {
        let escaped = |byte: u8| match byte {
            b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'.' | b'_' => char::from(byte).to_string(),
            _ => format!("%{byte:02X}"),
        };
        format!("centralita://{}/node", cluster.bytes().map(escaped).collect::<String>())
    }

    /// Whether it belongs to a node of this cluster.
    #[must_use]
    pub fn is_node_of(&self, cluster: &str) -> bool {
        self.uris.contains(&Self::node_uri(cluster))
    }

    /// Whether it is valid for the host of `HOST:PORT`.
    #[must_use]
    pub fn names(&self, address: &str) -> bool {
        let parsed = ParsedCertificate::try_from(&self.der).ok().zip(host_of(address).ok());
        parsed.is_some_and(|(parsed, host)| verify_server_name(&parsed, &host).is_ok())
    }
}

pub(super) fn host_of(address: &str) -> io::Result<ServerName<'static>> {
    let host = address.rsplit_once(':').map_or(address, |(host, _)| host).trim_matches(['[', ']']);
    ServerName::try_from(host.to_owned()).map_err(io::Error::other)
}
