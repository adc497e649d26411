//! Decodes the encoded words of RFC 2047, such as `=?utf-8?Q?…?=`.

use super::{charset, transfer};
use base64::prelude::{BASE64_STANDARD, Engine};

#[derive(Default)]
struct Word {
    charset: String,
    bytes: Vec<u8>,
}

/// A header's text on one line.
pub fn decode(header: &str) -> String {
    one_line(&replace_words(header, |text| text))
}

/// The header with each run of encoded words as one word in UTF-8, for a parser that decodes word by word.
pub fn joined(header: &str) -> String {
    replace_words(header, |text| match text.is_empty() {
        true => text,
        false => format!("=?utf-8?B?{}?=", BASE64_STANDARD.encode(text)),
    })
}

/// Neighbouring words are joined before they are decoded, since a character may span two.
fn replace_words(mut rest: &str, write: fn(String) -> String) -> String {
    let mut text = String::new();
    let mut open = Word::default();
    while let Some((before, candidate)) = rest.split_once("=?") {
        rest = candidate;
        let Some(word) = take_word(&mut rest) else {
            text.extend([&write(open.finish()), before, "=?"]);
            continue;
        };
        if open.charset.is_empty() || !before.trim().is_empty() {
            text.extend([&write(open.finish()), before]);
        } else if open.charset != word.charset || word.starts_with_escape() {
            text.push_str(&write(open.finish()));
        }
        open.charset = word.charset;
        open.bytes.extend(word.bytes);
    }
    text.extend([&write(open.finish()), rest]);
    text
}

pub fn one_line(text: &str) -> String {
    text.replace(char::is_control, " ").trim().to_owned()
}

fn take_word(rest: &mut &str) -> Option<Word> {
    let (name, after_name) = rest.split_once('?')?;
    let (encoding, after_encoding) = after_name.split_once('?')?;
    let (encoded, after_text) = after_encoding.split_once('?')?;
    let after = after_text.strip_prefix('=')?;
    let bytes = match encoding {
        "b" | "B" => transfer::base64(encoded.as_bytes()),
        "q" | "Q" => transfer::unescape(&encoded.replace('_', " "), b'='),
        _ => return None,
    };
    let without_language = name.split('*').next()?;
    *rest = after;
    Some(Word { charset: without_language.to_ascii_lowercase(), bytes })
}

impl Word {
    /// Such a word needs nothing of the one before it, and the decoder rejects two escape sequences in a row.
    fn starts_with_escape(&self) -> bool {
        self.charset.contains("2022") && self.bytes.starts_with(b"\x1b")
    }

    fn finish(&mut self) -> String {
        let word = std::mem::take(self);
        charset::decode(&word.bytes, &word.charset)
    }
}
