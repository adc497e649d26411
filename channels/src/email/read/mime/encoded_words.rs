//! The `=?utf-8?Q?…?=` of RFC 2047.

use super::{charset, transfer};

#[derive(Default)]
struct Word {
    charset: String,
    bytes: Vec<u8>,
}

/// A header's text on one line. Neighbouring words are joined first, since a character may span two.
pub fn decode(mut rest: &str) -> String {
    let mut text = String::new();
    let mut open = Word::default();
    while let Some((before, candidate)) = rest.split_once("=?") {
        rest = candidate;
        let Some(word) = take_word(&mut rest) else {
            text.extend([&open.finish(), before, "=?"]);
            continue;
        };
        if open.charset.is_empty() || !before.trim().is_empty() {
            text.extend([&open.finish(), before]);
        } else if open.charset != word.charset || word.charset.starts_with("iso-2022") {
            text.push_str(&open.finish());
        }
        open.charset = word.charset;
        open.bytes.extend(word.bytes);
    }
    text.extend([&open.finish(), rest]);
    one_line(&text)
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
    fn finish(&mut self) -> String {
        let word = std::mem::take(self);
        charset::decode(&word.bytes, &word.charset)
    }
}
