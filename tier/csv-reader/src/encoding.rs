//! Detects and decodes the encoding of a file, whether it is read whole or in slices.

use crate::cell::INVISIBLE;
use crate::row::is_break;
use encoding_rs::{UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use serde::{Deserialize, Serialize};

/// The first bytes of .xlsx, .ods and .numbers files.
const ZIP_SIGNATURE: &[u8] = b"PK\x03\x04";
const XLS_SIGNATURE: &[u8] = b"\xd0\xcf\x11\xe0";
/// The encoding is detected from this many bytes.
const START_BYTES: usize = 256;
/// In UTF-16 each ASCII character has a zero byte. Fewer zeros than this are taken for accidents.
const UTF_16_ZEROS_MIN: usize = 5;

/// The reason why a file has no text to read.
#[derive(Debug, PartialEq, Eq)]
pub enum EncodingError {
    /// It is a spreadsheet's own format, or an archive.
    Workbook,
    /// It is binary, or in an unsupported encoding.
    NotText,
    /// It has only white space.
    Empty,
}

/// The encoding of a file that is read in slices.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "ImportEncoding")]
pub enum Encoding {
    /// UTF-8 or Windows-1252. This is decided for each cell, because the first accent may come after megabytes.
    Bytes,
    /// UTF-16, little-endian.
    Utf16Le,
    /// UTF-16, big-endian.
    Utf16Be,
}

impl Encoding {
    /// The encoding of a file that starts with these bytes.
    pub fn of(bytes: &[u8]) -> Result<Self, EncodingError> {
        if bytes.starts_with(ZIP_SIGNATURE) || bytes.starts_with(XLS_SIGNATURE) {
            return Err(EncodingError::Workbook);
        }
        let start = &bytes[..bytes.len().min(START_BYTES)];
        let encoding = match count_zeros(start) {
            _ if bytes.starts_with(b"\xff\xfe") => Self::Utf16Le,
            _ if bytes.starts_with(b"\xfe\xff") => Self::Utf16Be,
            (even, odd) if even + odd < UTF_16_ZEROS_MIN => Self::Bytes,
            (even, odd) if even > odd => Self::Utf16Be,
            _ => Self::Utf16Le,
        };
        let text = encoding.whole_lines(bytes, true);
        let has_lines = encoding == Self::Bytes || text.iter().any(|byte| is_break(*byte));
        let is_binary = encoding != Self::Bytes && text.iter().take(START_BYTES / 2).any(|byte| *byte == 0);
        if is_binary || !has_lines {
            return Err(EncodingError::NotText);
        }
        if text.trim_ascii().is_empty() { Err(EncodingError::Empty) } else { Ok(encoding) }
    }

    /// The bytes with UTF-16 turned into UTF-8. Unless they end the file, their last line is left for the next slice.
    pub fn whole_lines(self, bytes: &[u8], is_last: bool) -> Vec<u8> {
        let mut text = match self {
            Self::Bytes => bytes.to_vec(),
            Self::Utf16Le => UTF_16LE.decode_without_bom_handling(bytes).0.as_bytes().to_vec(),
            Self::Utf16Be => UTF_16BE.decode_without_bom_handling(bytes).0.as_bytes().to_vec(),
        };
        if !is_last {
            // A last CR may be half of a CRLF.
            let certain = text.strip_suffix(b"\r").unwrap_or(&text);
            let end = certain.iter().rposition(|byte| is_break(*byte)).map_or(0, |last| last + 1);
            text.truncate(end);
        }
        text
    }

    /// The number of bytes that a text from [`Self::whole_lines`] takes in the file.
    pub fn length_of(self, text: &[u8]) -> u32 {
        let length = match self {
            Self::Bytes => text.len(),
            Self::Utf16Le | Self::Utf16Be => String::from_utf8_lossy(text).encode_utf16().count() * 2,
        };
        length as u32
    }
}

/// Decodes a whole file in one encoding. Invisible marks are removed, and every line break becomes LF.
pub fn decode_file(bytes: &[u8]) -> Result<String, EncodingError> {
    if bytes.starts_with(ZIP_SIGNATURE) {
        return Err(EncodingError::Workbook);
    }
    let guess = match count_zeros(bytes) {
        (0, 0) if str::from_utf8(bytes).is_ok() => UTF_8,
        (0, 0) => WINDOWS_1252,
        (even, odd) if even > odd => UTF_16BE,
        _ => UTF_16LE,
    };
    // A byte order mark overrides the guess.
    let (text, _, is_malformed) = guess.decode(bytes);
    if is_malformed || text.contains('\0') {
        return Err(EncodingError::NotText);
    }
    let mut text = text.replace(INVISIBLE, "");
    for line_break in ["\r\n", "\r"] {
        text = text.replace(line_break, "\n");
    }
    Ok(text)
}

/// Counts the zero bytes at even offsets and at odd ones.
fn count_zeros(bytes: &[u8]) -> (usize, usize) {
    let count = |first: usize| bytes.iter().skip(first).step_by(2).filter(|byte| **byte == 0).count();
    (count(0), count(1))
}
