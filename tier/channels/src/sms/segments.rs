//! Counts the segments that an SMS is billed in. `tier/pages/lib/messages/sms-segments.js` does the same while the
//! agent types.

use serde::Serialize;
use unicode_segmentation::UnicodeSegmentation;

/// GSM 03.38's alphabet, beside ASCII's letters and digits.
const BASIC: &str = "@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !\"#¤%&'()*+,-./:;<=>?¡ÄÖÑÜ§¿äöñüà";
/// These take two septets.
const EXTENDED: &str = "^{}\\[]~|€\u{c}";

words! {
    /// The encoding of a whole message.
    pub enum Encoding { Gsm7 = "GSM-7", Ucs2 = "UCS-2" }
}

/// The length of a message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[allow(missing_docs)]
pub struct Count {
    pub encoding: Encoding,
    /// Its septets, or its UTF-16 code units.
    pub places: usize,
    pub segments: usize,
    /// The characters that force UCS-2, each once.
    pub not_gsm: Vec<String>,
}

fn septets(character: &str) -> Option<usize> {
    let of_one = |c: char| match c {
        _ if c.is_ascii_alphanumeric() || BASIC.contains(c) => Some(1),
        _ if EXTENDED.contains(c) => Some(2),
        _ => None,
    };
    character.chars().map(of_one).sum()
}

/// Counts as Twilio's calculator does: a grapheme is never split between two segments.
#[must_use]
pub fn count(text: &str) -> Count {
    let characters: Vec<&str> = text
        .graphemes(true)
        .flat_map(|one| if one == "\r\n" { vec!["\r", "\n"] } else { vec![one] })
        .collect();
    let mut not_gsm: Vec<String> = Vec::new();
    for character in characters.iter().filter(|one| septets(one).is_none()) {
        if !not_gsm.iter().any(|known| known == character) {
            not_gsm.push((*character).to_owned());
        }
    }
    let (encoding, alone_max, part_max) =
        if not_gsm.is_empty() { (Encoding::Gsm7, 160, 153) } else { (Encoding::Ucs2, 70, 67) };
    let width = |one: &&str| {
        septets(one).filter(|_| encoding == Encoding::Gsm7).unwrap_or(one.encode_utf16().count())
    };
    let places = characters.iter().map(width).sum();
    let (mut segments, mut used) = (1, 0);
    if places > alone_max {
        for width in characters.iter().map(width) {
            if used + width > part_max {
                (segments, used) = (segments + 1, 0);
            }
            used += width;
        }
    }
    Count { encoding, places, segments, not_gsm }
}
