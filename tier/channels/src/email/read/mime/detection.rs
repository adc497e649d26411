//! Detects the character set of a text that declares none and is not UTF-8.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};

const SAMPLE_BYTES: usize = 1024;
/// The sample starts this far before the first byte that is not ASCII, to have that byte's whole word.
const LEAD_BYTES: usize = 16;
/// The detector needs so many bytes that are not ASCII: either scattered, or in a row.
const SCATTERED_MIN: usize = 8;
const IN_A_ROW_MIN: usize = 4;
/// `üéäçöíóñ` in code page 850. In Windows-1252 these are signs that no word has within it.
const DOS_LETTERS: &[u8] = b"\x81\x82\x84\x87\x94\xa1\xa2\xa4";

/// `None` if the text gives too little evidence.
pub fn charset_of(bytes: &[u8]) -> Option<&'static str> {
    let first = bytes.iter().position(|byte| !byte.is_ascii())?;
    let rest = &bytes[first.saturating_sub(LEAD_BYTES)..];
    let sample = &rest[..rest.len().min(SAMPLE_BYTES)];
    let has_row = sample.split(u8::is_ascii).any(|row| row.len() >= IN_A_ROW_MIN);
    if !has_row && is_dos(sample) {
        return Some("cp850");
    }
    if !has_row && sample.iter().filter(|byte| !byte.is_ascii()).count() < SCATTERED_MIN {
        return None;
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(sample, sample.len() == rest.len());
    Some(detector.guess(None, Utf8Detection::Deny).name())
}

/// The detector does not know code page 850.
fn is_dos(sample: &[u8]) -> bool {
    let is_dos_letter = |three: &&[u8]| {
        three[0].is_ascii_alphabetic() && DOS_LETTERS.contains(&three[1]) && three[2].is_ascii_lowercase()
    };
    // Windows has its small accented letters here, where DOS has rare signs. 0xe1 is a letter in both.
    let windows_letters = sample.iter().filter(|byte| **byte == 0xe0 || **byte > 0xe1).count();
    sample.windows(3).filter(is_dos_letter).count() > windows_letters
}
