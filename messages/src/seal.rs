//! Encryption at rest: AES-256-GCM under a key for each contact, which the master key wraps.
//!
//! A sealed value is a random nonce, the ciphertext and the tag. It is bound to its place, so it cannot be moved to another row.

use crate::{Error, Result};
use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD, Engine};
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::hmac;
use ring::rand::{SecureRandom, SystemRandom};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;

const KEY_BYTES: usize = 32;

/// The master key, or a contact's.
pub struct Key {
    cipher: Box<LessSafeKey>,
    bytes: [u8; KEY_BYTES],
}

impl Key {
    fn of(bytes: &[u8]) -> Option<Self> {
        let cipher = Box::new(LessSafeKey::new(UnboundKey::new(&AES_256_GCM, bytes).ok()?));
        Some(Self { cipher, bytes: bytes.try_into().ok()? })
    }

    /// A key for one purpose. Values that strangers can have sealed at will must not use up the master key's nonces.
    #[must_use]
    pub fn derive(&self, purpose: &str) -> Self {
        Self::of(hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &self.bytes), purpose.as_bytes()).as_ref())
            .expect("32 bytes")
    }

    /// Encrypts bytes for a place.
    #[must_use]
    pub fn seal(&self, place: &str, plain: &[u8]) -> Vec<u8> {
        let nonce = random::<NONCE_LEN>();
        let mut sealed = [&nonce, plain].concat();
        let tag = self.cipher.seal_in_place_separate_tag(
            Nonce::assume_unique_for_key(nonce),
            Aad::from(place),
            &mut sealed[NONCE_LEN..],
        );
        sealed.extend_from_slice(tag.expect("values are far below the cipher's limit").as_ref());
        sealed
    }

    /// Decrypts the bytes of a place.
    pub fn open(&self, place: &str, mut sealed: Vec<u8>) -> Result<Vec<u8>> {
        let broken = || Error::damaged(format_args!("the seal of {place} is broken"));
        let nonce = Nonce::assume_unique_for_key(*sealed.first_chunk().ok_or_else(broken)?);
        let length = self
            .cipher
            .open_within(nonce, Aad::from(place), &mut sealed, NONCE_LEN..)
            .map_err(|_| broken())?
            .len();
        sealed.truncate(length);
        Ok(sealed)
    }

    /// Encrypts a value as JSON.
    pub fn seal_json(&self, place: &str, value: &impl Serialize) -> Vec<u8> {
        self.seal(place, &serde_json::to_vec(value).expect("stored types have text keys"))
    }

    /// Decrypts a value from JSON.
    pub fn open_json<T: DeserializeOwned>(&self, place: &str, sealed: Vec<u8>) -> Result<T> {
        serde_json::from_slice(&self.open(place, sealed)?).map_err(Error::damaged)
    }

    /// A new key for a contact, wrapped by this one.
    #[must_use]
    pub fn wrap_new(&self, contact: &str) -> Vec<u8> {
        self.seal(contact, &random::<KEY_BYTES>())
    }

    /// A contact's key.
    pub fn unwrap_key(&self, contact: &str, wrapped: Vec<u8>) -> Result<Self> {
        Self::of(&self.open(contact, wrapped)?).ok_or_else(|| Error::damaged("a key has the wrong length"))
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

pub(crate) fn master_key(path: &Path, may_create: bool) -> Result<Key> {
    let unusable = |problem: String| Error::Unusable(format!("the key file {} {problem}", path.display()));
    if may_create && !path.exists() {
        create(path).map_err(|error| unusable(format!("cannot be written: {error}")))?;
        tracing::info!(file = %path.display(), "made the master key: keep a copy apart from the backups");
    }
    let text = std::fs::read_to_string(path).map_err(|error| {
        unusable(format!("cannot be read ({error}): give the file that the store was made with"))
    })?;
    let bytes = BASE64_STANDARD.decode(text.trim_start_matches('\u{feff}').trim()).unwrap_or_default();
    Key::of(&bytes).ok_or_else(|| {
        unusable("must hold 32 bytes in base64, as `openssl rand -base64 32` prints".to_owned())
    })
}

/// The file appears whole or not at all, and never replaces that of another instance.
fn create(path: &Path) -> io::Result<()> {
    let draft = path.with_extension(crate::new_id());
    let mut file = std::fs::File::options().write(true).create_new(true).mode(0o600).open(&draft)?;
    writeln!(file, "{}", BASE64_STANDARD.encode(random::<KEY_BYTES>()))?;
    file.sync_all()?;
    let linked = std::fs::hard_link(&draft, path);
    std::fs::remove_file(&draft)?;
    linked.or_else(|error| if path.exists() { Ok(()) } else { Err(error) })?;
    std::fs::File::open(path.with_file_name("."))?.sync_all()
}
