//! Decodes and cleans the text of one cell, and detects a wrong encoding.

use encoding_rs::WINDOWS_1252;
use std::borrow::Cow;
use unicode_normalization::UnicodeNormalization;

/// The byte order mark, the zero-width space, and the end-of-file mark of DOS.
pub(crate) const INVISIBLE: [char; 3] = ['\u{feff}', '\u{200b}', '\u{1a}'];
/// What the accented letters of Mac Roman and of DOS become in Windows-1252.
const MISREAD_LETTERS: &str = "‚ƒ†‡ˆ‰‹Ž¢¤¥Ÿ";
/// The same, but these are also punctuation, so they count only between letters.
const MISREAD_WITHIN_WORDS: &str = "„–—¡£";

/// Reads a cell as UTF-8 if it is valid, and otherwise as Windows-1252.
pub fn decode(cell: &[u8]) -> Cow<'_, str> {
    str::from_utf8(cell).map_or_else(|_| WINDOWS_1252.decode_without_bom_handling(cell).0, Cow::Borrowed)
}

/// Normalises line breaks, spaces and accents. Compare stored texts in this form, so that an export imports unchanged.
pub fn tidy(text: &str) -> String {
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace(INVISIBLE, "");
    text.replace(['\u{a0}', '\u{202f}'], " ").trim().nfc().collect()
}

/// Whether a cell's characters were damaged by a conversion, or are in an unsupported encoding.
pub fn is_garbled(cell: &[u8]) -> bool {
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

/// Detects text such as `JosÃ©`: UTF-8 that was read as Windows-1252, and saved.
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
