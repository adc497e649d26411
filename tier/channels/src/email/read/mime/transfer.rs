//! Decodes base64 and quoted-printable, recovering as much as possible from broken or truncated input.

use mail_parser::decoders::base64::base64_decode_stream;
use mail_parser::decoders::quoted_printable::quoted_printable_decode_char;

/// Some programs pad each line, and some lists add a footer after the last.
pub fn base64(encoded: &[u8]) -> Vec<u8> {
    let is_digit = |byte: &&u8| byte.is_ascii_alphanumeric() || matches!(byte, b'+' | b'/' | b'=');
    let decode_digits = || base64_decode_stream(encoded.iter().filter(is_digit), encoded.len(), u8::MAX);
    base64_decode_stream(encoded.iter(), encoded.len(), b'-').or_else(decode_digits).unwrap_or_default()
}

pub fn quoted_printable(encoded: &[u8]) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(encoded.len());
    for line in encoded.split_inclusive(|byte| *byte == b'\n') {
        let continued = line.trim_ascii_end().strip_suffix(b"=");
        unescape_into(&mut bytes, continued.unwrap_or(line), b'=');
    }
    bytes
}

/// Decodes each escape that consists of `sign` and two hexadecimal digits.
pub fn unescape(encoded: &str, sign: u8) -> Vec<u8> {
    let mut bytes = Vec::new();
    unescape_into(&mut bytes, encoded.as_bytes(), sign);
    bytes
}

fn unescape_into(bytes: &mut Vec<u8>, mut encoded: &[u8], sign: u8) {
    while let [first, rest @ ..] = encoded {
        if *first == sign
            && let [high, low, after @ ..] = rest
            && let Some(byte) = quoted_printable_decode_char(*high, *low)
        {
            bytes.push(byte);
            encoded = after;
        } else {
            bytes.push(*first);
            encoded = rest;
        }
    }
}
