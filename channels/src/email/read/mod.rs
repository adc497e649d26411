//! The reading of a mail. It is pure, and never fails: what cannot be read is named in [`Mail::defects`].

mod mail;
pub(crate) mod words;

pub use mail::*;

/// Reads a mail's bytes, or their beginning.
#[must_use]
pub fn read(_raw: &[u8]) -> Mail {
    Mail::default()
}
