//! The structure of an e-mail: headers, parts and encodings.
//!
//! `mail-parser` reads addresses, dates and character sets. Its parser of whole e-mails has no limits on parts or
//! nesting, and trusts a declared character set, so the parts are split here.

pub mod charset;
mod detection;
mod encoded_words;
mod fields;
mod headers;
mod parameters;
mod part;
pub mod transfer;

pub use headers::Headers;
pub use part::Part;

use std::borrow::Cow;

/// Undoes what an editor does to a saved e-mail: a byte order mark, UTF-16, or line ends of only a carriage return.
pub fn as_sent(raw: &[u8]) -> Cow<'_, [u8]> {
    match raw {
        [0xff, 0xfe, ..] | [0xfe, 0xff, ..] => charset::decode(raw, "").into_bytes().into(),
        [0xef, 0xbb, 0xbf, rest @ ..] => rest.into(),
        _ if raw.contains(&b'\n') => raw.into(),
        _ => raw.iter().map(|byte| if *byte == b'\r' { b'\n' } else { *byte }).collect(),
    }
}

/// The first line, with its end.
fn first_line(bytes: &[u8]) -> &[u8] {
    let mut rest = bytes;
    // Unlike `position`, this searches a word at a time.
    let length = std::io::BufRead::skip_until(&mut rest, b'\n').unwrap_or(bytes.len());
    &bytes[..length]
}
