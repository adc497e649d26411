//! The master keys. Any key in the key file can decrypt.

pub(crate) mod file;

use crate::encryption::Key;
use crate::{Error, Result};
use access::Watched;
use std::path::Path;

/// The keys of the key file, which is read again when it changes.
#[derive(Clone)]
pub struct Keys(Watched<Vec<Key>>);

impl Keys {
    /// Reads a key file, or makes a missing one.
    pub fn load(path: &Path, may_create: bool) -> Result<Self> {
        if may_create && !path.exists() {
            // Another instance may be faster.
            file::create(path, &[file::new_key()])
                .or_else(|error| path.exists().then_some(()).ok_or(error))?;
            tracing::info!(file = %path.display(), "made the master key: keep a copy apart from the backups");
        }
        Watched::open(&[path], file::parse).map(Self).map_err(|error| {
            Error::Unusable(format!(
                "the key file cannot be read ({error}): give the file that the store was made with"
            ))
        })
    }

    pub(crate) fn all(&self) -> Vec<Key> {
        self.0.get().to_vec()
    }

    pub(crate) fn newest(&self) -> Key {
        self.0.get().last().expect("a key file has a key").clone()
    }

    /// The first success with any key. A key that was added a moment ago is found too.
    pub fn with_any<T>(&self, open: impl Fn(&Key) -> Result<T>) -> Result<T> {
        let find = || self.0.get().iter().rev().find_map(|key| open(key).ok());
        let found = find().or_else(|| {
            self.0.reload();
            find()
        });
        found.ok_or_else(|| {
            Error::Unusable(
                "no master key opens a stored value: give this instance the present key file, or restore the store".to_owned(),
            )
        })
    }

    /// A contact's key.
    pub fn unwrap_key(&self, contact: &str, wrapped: &[u8]) -> Result<Key> {
        self.with_any(|key| key.unwrap_key(contact, wrapped.to_vec()))
    }
}
