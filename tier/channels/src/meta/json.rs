//! Parses Meta's JSON leniently. Fields appear, disappear and change type, and one odd entry must not lose a whole
//! batch.

use outside::{Cause, Fault};
use serde::de::DeserializeOwned;
use serde_json::Value;
use store::validation::NAME_MAX;

/// A time below this is in seconds.
const FIRST_MS: f64 = 1e11;

/// Accessors that return an empty value for a missing or mistyped one.
pub(crate) trait Lenient {
    /// A text, or a number's digits.
    fn text(&self) -> String;
    /// The text, truncated to the stored length of a name or id. Use it for a value that is copied into many updates.
    fn short_text(&self) -> String;
    /// A number, also within a text.
    fn number<T: std::str::FromStr>(&self) -> Option<T> {
        self.short_text().parse().ok()
    }
    /// A time in seconds or milliseconds.
    fn time_ms(&self) -> Option<i64> {
        let time: f64 = self.number()?;
        let time_ms = if time < FIRST_MS { time * 1_000.0 } else { time };
        Some(time_ms.round() as i64)
    }
    /// The entries of a list.
    fn list(&self) -> &[Value];
    /// The first of some fields that has a text.
    fn first_of(&self, fields: &[&str]) -> String;
}

impl Lenient for Value {
    fn text(&self) -> String {
        match self {
            Self::String(text) => text.replace('\0', ""),
            Self::Number(number) => number.to_string(),
            _ => String::new(),
        }
    }

    fn short_text(&self) -> String {
        match self {
            Self::String(text) => {
                text.chars().take(NAME_MAX).filter(|character| *character != '\0').collect()
            }
            _ => self.text(),
        }
    }

    fn list(&self) -> &[Value] {
        self.as_array().map_or(&[], Vec::as_slice)
    }

    fn first_of(&self, fields: &[&str]) -> String {
        fields.iter().map(|field| self[field].text()).find(|text| !text.is_empty()).unwrap_or_default()
    }
}

/// Reads a webhook's body.
pub(crate) fn parse<T: DeserializeOwned>(body: &[u8]) -> Result<T, Fault> {
    super::webhook_scanner::check_size(body)?;
    let text = String::from_utf8_lossy(body);
    let text = text.trim_start_matches('\u{feff}');
    serde_json::from_str(text)
        .or_else(|_| serde_json::from_str(&without_lone_surrogates(text)))
        .map_err(|error| unreadable(&error))
}

/// Omits the parser's message, which would quote the customer's text.
pub(super) fn unreadable(error: &serde_json::Error) -> Fault {
    Cause::Unreadable.with(format!("no JSON of Meta, at column {}", error.column()))
}

/// A name or a text that was cut within an emoji leaves half of its escaped pair.
fn without_lone_surrogates(json: &str) -> String {
    let unit = |text: &str| u16::from_str_radix(text.strip_prefix("\\u")?.get(..4)?, 16).ok();
    let (mut fixed, mut rest) = (String::new(), json);
    while let Some(at) = rest.find('\\') {
        fixed += &rest[..at];
        rest = &rest[at..];
        let length = match unit(rest) {
            Some(0xd800..0xdc00) if matches!(unit(&rest[6..]), Some(0xdc00..0xe000)) => 12,
            Some(0xd800..0xe000) => {
                fixed.push(char::REPLACEMENT_CHARACTER);
                rest = &rest[6..];
                continue;
            }
            _ if rest.starts_with("\\\\") => 2,
            _ => 1,
        };
        fixed += &rest[..length];
        rest = &rest[length..];
    }
    fixed + rest
}

#[cfg(test)]
mod tests {
    use super::Lenient;
    use serde_json::json;

    #[test]
    fn a_time_is_read_in_every_spelling() {
        for time in [json!(1_700_000_000_250_i64), json!("1700000000250"), json!(1_700_000_000.25)] {
            assert_eq!(time.time_ms(), Some(1_700_000_000_250), "{time}");
        }
        assert_eq!(json!("1700000000").time_ms(), Some(1_700_000_000_000));
        assert_eq!(json!("soon").time_ms(), None);
    }

    #[test]
    fn half_an_emoji_does_not_lose_its_body() {
        let read: Vec<String> = super::parse(br#"["a\ud83d", "\ud83d\ude00\ude00", "\\ud83d\n"]"#).unwrap();
        assert_eq!(read, ["a\u{fffd}", "😀\u{fffd}", "\\ud83d\n"]);
    }
}
