//! A private certificate authority, for trials and small installations.

use super::Certificate;
use crate::Error;
use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose, SanType,
};
use std::time::{Duration, SystemTime};
use tokio_rustls::rustls::pki_types::ServerName;

/// Validity starts this much earlier, for clocks that are behind.
const BACKDATED: Duration = Duration::from_secs(3_600);
const VALID_MAX: Duration = Duration::from_secs(100 * 365 * 86_400);

/// A certificate and its private key, in PEM.
pub struct Pair {
    /// The certificate.
    pub certificate: String,
    /// The key.
    pub key: String,
}

/// A new authority.
///
/// # Errors
/// When the system has no entropy.
pub fn create(valid: Duration) -> Result<Pair, Error> {
    let key = KeyPair::generate().map_err(Error::new)?;
    // OpenSSL confuses authorities of equal names, and two are in use while one replaces the other.
    let mut params =
        params(&format!("Centralita CA {}", crate::token::fingerprint(key.public_key_raw())), &[], valid)?;
    params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    Ok(Pair { certificate: params.self_signed(&key).map_err(Error::new)?.pem(), key: key.serialize_pem() })
}

/// A server's certificate for these hosts; with a cluster, that of one of its nodes.
///
/// # Errors
/// When a host is no name or IP address, or the authority is unusable.
pub fn issue(
    authority: &Pair,
    hosts: &[String],
    cluster: Option<&str>,
    valid: Duration,
) -> Result<Pair, Error> {
    if let Some(bad) = hosts.iter().find(|host| ServerName::try_from(host.trim_start_matches("*.")).is_err())
    {
        return Err(Error(format!("'{bad}' is no host: give a name or an IP address, without a port")));
    }
    let issuer = KeyPair::from_pem(&authority.key)
        .and_then(|key| Issuer::from_ca_cert_pem(&authority.certificate, key))
        .map_err(|error| Error(format!("the authority cannot be read: {error}")))?;
    let mut params =
        params(if cluster.is_some() { "Centralita node" } else { "Centralita web" }, hosts, valid)?;
    params.use_authority_key_identifier_extension = true;
    params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
    params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    if let Some(cluster) = cluster {
        params.extended_key_usages.push(ExtendedKeyUsagePurpose::ClientAuth);
        params
            .subject_alt_names
            .push(SanType::URI(Certificate::node_uri(cluster).try_into().map_err(Error::new)?));
    }
    let key = KeyPair::generate().map_err(Error::new)?;
    Ok(Pair {
        certificate: params.signed_by(&key, &issuer).map_err(Error::new)?.pem(),
        key: key.serialize_pem(),
    })
}

fn params(name: &str, hosts: &[String], valid: Duration) -> Result<CertificateParams, Error> {
    if valid > VALID_MAX {
        return Err(Error::new("a certificate is valid for 100 years at most"));
    }
    let mut params = CertificateParams::new(hosts).map_err(Error::new)?;
    params.distinguished_name.push(DnType::CommonName, name);
    params.not_before = (SystemTime::now() - BACKDATED).into();
    params.not_after = (SystemTime::now() + valid).into();
    Ok(params)
}
