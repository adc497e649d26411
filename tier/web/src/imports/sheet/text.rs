//! From a file's bytes to the texts of its cells.

use super::errors;
use super::split::is_break;
use crate::Result;
use encoding_rs::{UTF_16BE, UTF_16LE, WINDOWS_1252};
use reports::file_formats::formula;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use unicode_normalization::UnicodeNormalization;

/// The first bytes of .xlsx, .ods and .numbers; and of .xls.
const WORKBOOKS: [&[u8]; 2] = [b"PK\x03\x04", b"\xd0\xcf\x11\xe0"];
/// The bytes that tell the encoding.
const START_BYTES: usize = 256;
/// In UTF-16 each ASCII character has a zero. Fewer are strays.
const UTF_16_ZEROS_MIN: usize = 5;
/// What the accented letters of Mac Roman and of DOS become in Windows-1252.
const MISREAD_LETTERS: &str = "‚ƒ†‡ˆ‰‹Ž¢¤¥Ÿ";
/// The same, but these are also punctuation, so they count only between letters.
const MISREAD_WITHIN_WORDS: &str = "„–—¡£";

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "ImportEncoding")]
pub(super) enum Encoding {
    /// UTF-8 or Windows-1252. Each cell tells which: the first accent may come after megabytes.
    Bytes,
    Utf16Le,
    Utf16Be,
}

impl Encoding {
    /// The encoding of a file that begins with these bytes.
    pub(super) fn of(bytes: &[u8]) -> Result<Self> {
        if WORKBOOKS.iter().any(|start| bytes.starts_with(start)) {
            return Err(errors::workbook());
        }
        let start = &bytes[..bytes.len().min(START_BYTES)];
        let zeros = |first: usize| start.iter().skip(first).step_by(2).filter(|byte| **byte == 0).count();
        let encoding = match (zeros(0), zeros(1)) {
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
            return Err(errors::no_text());
        }
        if text.trim_ascii().is_empty() { Err(errors::no_rows()) } else { Ok(encoding) }
    }

    /// The bytes with UTF-16 turned into UTF-8. Unless they end the file, their last line is left for the next slice.
    pub(super) fn whole_lines(self, bytes: &[u8], is_last: bool) -> Vec<u8> {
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

    /// The bytes in the file of a text from [`Self::whole_lines`].
    pub(super) fn length_of(self, text: &[u8]) -> u32 {
        let length = match self {
            Self::Bytes => text.len(),
            Self::Utf16Le | Self::Utf16Be => String::from_utf8_lossy(text).encode_utf16().count() * 2,
        };
        length as u32
    }
}

fn decode(cell: &[u8]) -> Cow<'_, str> {
    str::from_utf8(cell).map_or_else(|_| WINDOWS_1252.decode_without_bom_handling(cell).0, Cow::Borrowed)
}

pub(super) fn of_cell(cell: &[u8]) -> String {
    let text = decode(cell);
    // Exports write `="007"` to keep a spreadsheet from dropping the zeros.
    let kept = text.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
    tidy(&kept.map_or_else(|| formula::unguard(&text), str::to_owned))
}

/// A text as a cell gives it. A stored text is compared in this form, so that its export is no change.
pub(in crate::imports) fn tidy(text: &str) -> String {
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace(['\u{feff}', '\u{200b}', '\u{1a}'], "");
    text.replace(['\u{a0}', '\u{202f}'], " ").trim().nfc().collect()
}

/// Whether a cell's letters were lost on the way, or are in an encoding that cannot be told.
pub(super) fn is_garbled(cell: &[u8]) -> bool {
    let has_controls = cell.iter().any(|byte| matches!(byte, b'\0' | b'\x1b'));
    if has_controls || cell.is_ascii() {
        return has_controls;
    }
    let text = decode(cell);
    if text.contains(|c| matches!(c, '\u{fffd}' | '\u{80}'..='\u{9f}')) {
        return true;
    }
    match str::from_utf8(cell) {
        Ok(_) => is_encoded_twice(&text),
        Err(_) => is_another_code_page(&text),
    }
}

/// As `JosÃ©`: UTF-8 that was read as Windows-1252, and saved.
fn is_encoded_twice(text: &str) -> bool {
    let (bytes, _, has_other_letters) = WINDOWS_1252.encode(text);
    !has_other_letters && text.contains(['Ã', 'Â', 'â', 'Ð', 'Å', 'Ä']) && str::from_utf8(&bytes).is_ok()
}

fn is_another_code_page(text: &str) -> bool {
    let chars: Vec<char> = text.chars().collect();
    let is_within_word = |three: &[char]| {
        three[0].is_alphabetic() && MISREAD_WITHIN_WORDS.contains(three[1]) && three[2].is_lowercase()
    };
    let is_after_letter = |two: &[char]| two[0].is_alphabetic() && MISREAD_LETTERS.contains(two[1]);
    let is_other_script = |four: &[char]| four.iter().all(|c| !c.is_ascii() && !c.is_whitespace());
    chars.windows(2).any(is_after_letter)
        || chars.windows(3).any(is_within_word)
        || chars.windows(4).any(is_other_script)
}
