//! The binary encoding of everything stored or sent between nodes (docs/contribute/formats.md).
//!
//! A record is a version (1 byte), the CRC-32 of version and body (4 bytes, little endian), and the body. Values in the
//! body are bincode's, with one difference that lets formats grow: a structure with named fields starts with its
//! length, and fields at its end that are zero (`0`, `false`, `None`, empty, the first variant) are left out. So
//!
//! - a reader skips the fields that it does not know;
//! - a field that a record lacks reads as zero;
//! - a new field changes neither bytes nor hashes until it is used.
//!
//! A record has no largest size. Code that takes bytes from outside bounds them there.

mod reader;
pub mod released;
#[cfg(test)]
mod tests;
mod writer;

pub use writer::Writer;

use reader::Reader;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The format that this build writes. It also reads [`released::VERSION`].
pub const VERSION: u8 = 2;

/// Bytes before the body.
pub const HEADER_BYTES: usize = 5;

/// Why bytes could not be read.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CodecError {
    /// Too short, or the checksum differs.
    #[error("damaged record: {0}")]
    Damaged(&'static str),
    /// Written by a later release.
    #[error(
        "record of format {found}, this build reads formats up to {VERSION}: use a build that reads it, or restore from a backup"
    )]
    Version {
        /// The version found.
        found: u8,
    },
    /// The checksum is right, but the content is not of the expected type.
    #[error("record does not decode: {0}")]
    Content(String),
}

fn checksum(version: u8, body: &[u8]) -> u32 {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(&[version]);
    hasher.update(body);
    hasher.finalize()
}

/// Fills in the header, for which `record` has room at its start.
fn finish_record(version: u8, sum: u32, mut record: Vec<u8>) -> Vec<u8> {
    record[0] = version;
    record[1..HEADER_BYTES].copy_from_slice(&sum.to_le_bytes());
    record
}

/// Encodes a value as a record.
///
/// # Panics
/// As [`Writer::push`].
#[must_use]
pub fn encode<T: Serialize + ?Sized>(value: &T) -> Vec<u8> {
    let mut writer = Writer::for_record(VERSION);
    writer.push(value);
    writer.into_record()
}

/// Decodes a record of one value.
///
/// # Errors
/// See [`CodecError`].
pub fn decode<T: DeserializeOwned>(record: &[u8]) -> Result<T, CodecError> {
    let mut decoder = Decoder::open(record)?;
    let value = decoder.read()?;
    decoder.finish().map(|()| value)
}

/// Makes a large record part by part, so that no step takes long.
#[derive(Debug)]
pub struct Encoder {
    record: Vec<u8>,
    hasher: crc32fast::Hasher,
}

impl Default for Encoder {
    fn default() -> Self {
        let mut hasher = crc32fast::Hasher::new();
        hasher.update(&[VERSION]);
        Self { record: vec![0; HEADER_BYTES], hasher }
    }
}

impl Encoder {
    /// Adds bytes that a [`Writer`] wrote.
    pub fn extend(&mut self, bytes: &[u8]) {
        self.record.extend_from_slice(bytes);
        self.hasher.update(bytes);
    }

    /// The record.
    #[must_use]
    pub fn finish(self) -> Vec<u8> {
        finish_record(VERSION, self.hasher.finalize(), self.record)
    }
}

/// Reads the values of a record one after the other.
#[derive(Debug)]
pub struct Decoder<'a>(Reader<'a>);

impl<'a> Decoder<'a> {
    /// Checks the header.
    ///
    /// # Errors
    /// The record is damaged or of an unknown version.
    pub fn open(record: &'a [u8]) -> Result<Self, CodecError> {
        let Some((&[version, ref sum @ ..], body)) = record.split_first_chunk::<HEADER_BYTES>() else {
            return Err(CodecError::Damaged("shorter than its header"));
        };
        if u32::from_le_bytes(*sum) != checksum(version, body) {
            return Err(CodecError::Damaged("the checksum differs"));
        }
        match version {
            VERSION | released::VERSION => Ok(Self(Reader::new(version, body))),
            found => Err(CodecError::Version { found }),
        }
    }

    /// The next value.
    ///
    /// # Errors
    /// The bytes are not a value of this type.
    pub fn read<T: DeserializeOwned>(&mut self) -> Result<T, CodecError> {
        Ok(T::deserialize(&mut self.0)?)
    }

    /// Whether all bytes are read.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.0.is_over()
    }

    /// Ends the reading.
    ///
    /// # Errors
    /// Bytes are left over.
    pub fn finish(self) -> Result<(), CodecError> {
        if self.is_over() { Ok(()) } else { Err(CodecError::Content("bytes are left over".to_owned())) }
    }
}
