//! Encryption at rest: AES-256-GCM under a key for each contact, which the master key wraps.
//!
//! An encrypted value is a random nonce, the ciphertext and the tag. Its *place*, a text that names its row, is the
//! associated data, so the value cannot be moved to another row.

use crate::{Error, Result};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::hmac;
use ring::rand::{SecureRandom, SystemRandom};
use serde::Serialize;
use serde::de::DeserializeOwned;

pub(crate) const KEY_BYTES: usize = 32;

/// The master key, or a contact's.
#[derive(Clone)]
pub struct Key {
    cipher: Box<LessSafeKey>,
    pub(crate) bytes: [u8; KEY_BYTES],
}

impl Key {
    /// The key that consists of these 32 bytes.
    #[must_use]
    pub fn of(bytes: &[u8]) -> Option<Self> {
        let cipher = Box::new(LessSafeKey::new(UnboundKey::new(&AES_256_GCM, bytes).ok()?));
        Some(Self { cipher, bytes: bytes.try_into().ok()? })
    }

    /// A key for one purpose. Values that strangers can have encrypted at will must not use up the master key's nonces.
    #[must_use]
    pub fn derive(&self, purpose: &str) -> Self {
        Self::of(hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &self.bytes), purpose.as_bytes()).as_ref())
            .expect("32 bytes")
    }

    /// A keyed hash: without this key, a phone number cannot be found by trying all.
    #[must_use]
    pub fn fingerprint(&self, text: &str) -> String {
        BASE64_URL_SAFE_NO_PAD.encode(self.derive(text).bytes)
    }

    /// Encrypts bytes for a place.
    #[must_use]
    pub fn encrypt(&self, place: &str, plain: &[u8]) -> Vec<u8> {
        let nonce = random::<NONCE_LEN>();
        let mut encrypted = [&nonce, plain].concat();
        let tag = self.cipher.seal_in_place_separate_tag(
            Nonce::assume_unique_for_key(nonce),
            Aad::from(place),
            &mut encrypted[NONCE_LEN..],
        );
        encrypted.extend_from_slice(tag.expect("values are far below the cipher's limit").as_ref());
        encrypted
    }

    /// Decrypts the bytes of a place.
    pub fn decrypt(&self, place: &str, mut encrypted: Vec<u8>) -> Result<Vec<u8>> {
        let broken = || Error::damaged(format_args!("{place} cannot be decrypted"));
        let nonce = Nonce::assume_unique_for_key(*encrypted.first_chunk().ok_or_else(broken)?);
        let length = self
            .cipher
            .open_within(nonce, Aad::from(place), &mut encrypted, NONCE_LEN..)
            .map_err(|_| broken())?
            .len();
        encrypted.truncate(length);
        Ok(encrypted)
    }

    /// Encrypts a value as JSON.
    pub fn encrypt_json(&self, place: &str, value: &impl Serialize) -> Vec<u8> {
        self.encrypt(place, &serde_json::to_vec(value).expect("stored types have text keys"))
    }

    /// Decrypts a value from JSON.
    pub fn decrypt_json<T: DeserializeOwned>(&self, place: &str, encrypted: Vec<u8>) -> Result<T> {
        serde_json::from_slice(&self.decrypt(place, encrypted)?).map_err(Error::damaged)
    }

    /// A new key for a contact, wrapped by this one.
    #[must_use]
    pub fn wrap_new(&self, contact: &str) -> Vec<u8> {
        self.encrypt(contact, &random::<KEY_BYTES>())
    }

    /// A contact's key.
    pub fn unwrap_key(&self, contact: &str, wrapped: Vec<u8>) -> Result<Self> {
        Self::of(&self.decrypt(contact, wrapped)?).ok_or_else(|| Error::damaged("a key has the wrong length"))
    }
}

/// Random bytes from the system.
#[must_use]
pub fn random<const N: usize>() -> [u8; N] {
    let mut bytes = [0; N];
    SystemRandom::new().fill(&mut bytes).expect("the system gives random bytes");
    bytes
}

/// A secret of 256 bits, fit for a link.
#[must_use]
pub fn token() -> String {
    BASE64_URL_SAFE_NO_PAD.encode(random::<KEY_BYTES>())
}

/// The SHA-256 under which a secret is stored.
#[must_use]
pub fn hash(secret: impl AsRef<[u8]>) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(ring::digest::digest(&ring::digest::SHA256, secret.as_ref()))
}
