//! The signals by which a commit reaches the caches of other instances.

use super::encoding::{Decoder, Encoder, Publication};
use super::{Cache, Doubt};
use crate::encryption::Key;
use crate::signals::SignalledCache;
use base64::prelude::{BASE64_STANDARD_NO_PAD, Engine};
use std::collections::BTreeSet;
use std::sync::atomic::Ordering;

/// Starts a signal that names a generation.
const GENERATION: char = '!';
/// Starts a signal that has encrypted rows.
const ROWS: char = '=';

/// The encryption of the rows in signals.
pub(super) struct Encryption {
    key: Key,
    /// Binds the rows to the schema's version: an instance cannot read those of another one.
    place: String,
}

impl Cache {
    pub(crate) fn encrypt_signals_with(&self, key: Key, schema_version: usize) {
        let _ = self.encryption.set(Encryption { key, place: format!("schema {schema_version}") });
    }

    /// Has the cached rows compared with the store's.
    pub(crate) fn verify_rows_soon(&self) {
        self.must_verify.store(true, Ordering::Relaxed);
    }

    /// The signals that bring the caches of other instances up to date with a commit.
    pub(crate) fn signals(&self, generations: BTreeSet<&str>, publications: Vec<Publication>) -> Vec<String> {
        let mut signals: Vec<String> = generations.iter().map(|name| format!("{GENERATION}{name}")).collect();
        if let Some(Encryption { key, place }) = self.encryption.get().filter(|_| !publications.is_empty()) {
            let encrypted = key.encrypt(place, &Encoder::publications(publications));
            signals.push(format!("{ROWS}{}", BASE64_STANDARD_NO_PAD.encode(encrypted)));
        }
        signals
    }

    fn receive_rows(&self, text: &str) -> Option<()> {
        let Encryption { key, place } = self.encryption.get()?;
        let bytes = key.decrypt(place, BASE64_STANDARD_NO_PAD.decode(text).ok()?).ok()?;
        Decoder(&bytes).list(|publication| self.rows.receive(publication)).ok().map(drop)
    }
}

impl SignalledCache for Cache {
    fn receive(&self, signal: &str) -> bool {
        if let Some(name) = signal.strip_prefix(GENERATION) {
            self.invalidate(name);
        } else if signal.strip_prefix(ROWS).is_some_and(|rows| self.receive_rows(rows).is_none()) {
            self.verify_rows_soon();
        }
        signal.starts_with([GENERATION, ROWS])
    }

    fn note_gap(&self) {
        self.settings.clear();
        self.gaps.fetch_add(1, Ordering::Relaxed);
        self.verify_rows_soon();
    }

    fn forget(&self, doubt: Doubt) {
        self.memories.forget(doubt);
        // After an unknown commit, comparing their versions is enough.
        if doubt > Doubt::UnknownCommit {
            self.rows.clear();
        }
    }
}
