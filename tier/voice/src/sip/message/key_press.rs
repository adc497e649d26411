//! A key press in the body of an INFO request.

use audio::Key;

/// Some gateways send a key's number in RFC 4733 instead of its character.
const KEYS_BY_NUMBER: &str = "0123456789*#ABCD";

/// The content type without its parameters, if it is one that carries a key press.
pub fn content_type(header: &str) -> Option<&'static str> {
    let given = header.split(';').next()?.trim();
    ["application/dtmf-relay", "application/dtmf"].into_iter().find(|known| given.eq_ignore_ascii_case(known))
}

/// Reads `Signal=5` among other lines, or the key alone.
pub fn parse(body: &[u8]) -> Option<Key> {
    let text = str::from_utf8(body).ok()?;
    let mut fields = text.lines().filter_map(|line| line.split_once('='));
    let field = fields.find(|(name, _)| name.trim().eq_ignore_ascii_case("signal"));
    let signal = field.map_or(text, |(_, value)| value).trim();
    let character = match signal.parse() {
        Ok(number) => KEYS_BY_NUMBER.chars().nth(number)?,
        Err(_) => signal.parse::<char>().ok()?,
    };
    Key::from_char(character.to_ascii_uppercase())
}
