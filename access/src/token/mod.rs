//! Signed tokens (JWT): their claims, their keys, signing and verification.

mod claims;
mod crypto;
mod key;
mod keys;
mod signer;
#[cfg(test)]
mod tests;
mod verifier;

pub use claims::{Claims, Role};
pub use key::Scope;
pub use keys::Keys;
pub use signer::{Signer, SigningKey};
pub use verifier::{Verified, Verifier};

/// Why a token is not accepted. Details are given only once its signature is verified.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Refusal {
    /// Malformed, altered, signed by an unknown key, or for another audience.
    #[error("the token is not valid here")]
    Invalid,
    /// Past its time.
    #[error("the token has expired: get a new one")]
    Expired,
    /// Well signed, with unusable claims; or a provider's id token with too many.
    #[error("the token's claims are not accepted: {0}")]
    Claims(String),
    /// A JWKS address has never answered.
    #[error("the keys for tokens are not loaded yet: try again")]
    NoKeys,
}

/// The token in an `Authorization` header's value.
#[must_use]
pub fn bearer(authorization: &[u8]) -> Option<&str> {
    let (scheme, token) = str::from_utf8(authorization).ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim())
}

/// A short name for some bytes.
pub(crate) fn fingerprint(bytes: &[u8]) -> String {
    let digest = ring::digest::digest(&ring::digest::SHA256, bytes);
    digest.as_ref()[..12].iter().map(|byte| format!("{byte:02x}")).collect()
}
