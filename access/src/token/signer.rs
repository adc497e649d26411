//! Private keys, and the tokens that they sign (ES256).

use super::{Claims, Scope, crypto};
use crate::{Error, Watched};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use jsonwebtoken::{Algorithm, EncodingKey, Header};
use ring::signature::KeyPair;
use serde_json::{Value, json};
use std::path::Path;
use tokio_rustls::rustls::pki_types::PrivatePkcs8KeyDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;

/// A private key.
pub struct SigningKey {
    private: EncodingKey,
    /// The byte 4, then both coordinates.
    point: Vec<u8>,
}

impl SigningKey {
    /// A new key, in PEM.
    ///
    /// # Errors
    /// When the system has no entropy.
    pub fn generate() -> Result<String, Error> {
        Ok(rcgen::KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).map_err(Error::new)?.serialize_pem())
    }

    /// Reads a key.
    ///
    /// # Errors
    /// When it is no P-256 key in PKCS #8.
    pub fn from_pem(pem: &str) -> Result<Self, Error> {
        let bad =
            || Error::new("no private key for tokens (P-256, PKCS #8): make one with `centralita token key`");
        let der = PrivatePkcs8KeyDer::from_pem_slice(pem.as_bytes()).map_err(|_| bad())?;
        let point = crypto::pair(der.secret_pkcs8_der()).map_err(|_| bad())?.public_key().as_ref().to_vec();
        Ok(Self { private: EncodingKey::from_ec_der(der.secret_pkcs8_der()), point })
    }

    /// Its `kid`.
    #[must_use]
    pub fn id(&self) -> String {
        super::fingerprint(&self.point)
    }

    /// Its public half, for a JWKS.
    #[must_use]
    pub fn jwk(&self, scope: &Scope) -> Value {
        let [x, y] = [&self.point[1..33], &self.point[33..]].map(|half| BASE64_URL_SAFE_NO_PAD.encode(half));
        let mut jwk = json!(scope);
        for (name, value) in
            [("kty", "EC"), ("crv", "P-256"), ("alg", "ES256"), ("kid", &self.id()), ("x", &x), ("y", &y)]
        {
            jwk[name] = value.into();
        }
        jwk
    }

    /// A token for a cluster.
    ///
    /// # Errors
    /// When no node would accept the claims.
    pub fn sign(&self, claims: &Claims, cluster: &str) -> Result<String, Error> {
        claims.check()?;
        let mut payload = json!(claims);
        payload["aud"] = cluster.into();
        self.sign_any(&payload)
    }

    pub(super) fn sign_any(&self, payload: &Value) -> Result<String, Error> {
        crypto::install();
        let header = Header { kid: Some(self.id()), ..Header::new(Algorithm::ES256) };
        jsonwebtoken::encode(&header, payload, &self.private).map_err(Error::new)
    }
}

/// A private key that follows its file.
pub type Signer = Watched<SigningKey>;

impl Signer {
    /// Reads the file, and follows it.
    ///
    /// # Errors
    /// As [`SigningKey::from_pem`].
    pub fn from_file(path: &Path) -> Result<Self, Error> {
        Self::open(&[path], |texts| SigningKey::from_pem(&texts[0]))
    }
}
