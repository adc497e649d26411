//! Validates the texts that people enter.

use crate::{Error, Result, wording};
use std::collections::BTreeMap;

/// The most characters of a name, subject, address or id.
pub const NAME_MAX: usize = 256;
/// The most characters of a link or of a field's value.
pub const VALUE_MAX: usize = 2_000;
/// The most entries of a form, of a site's data, or of a list in settings.
pub const FIELDS_MAX: usize = 32;

/// Named values.
pub type Fields = BTreeMap<String, String>;

/// Refuses a count above its limit.
pub fn count(what: &str, count: usize, max: usize) -> Result {
    if count > max {
        return Err(Error::invalid(wording!(
            "too_many",
            "too many {what}: {count}, and the limit is {max}",
            what,
            count,
            max
        )));
    }
    Ok(())
}

/// Refuses a text above its limit.
pub fn length(what: &str, text: &str, max: usize) -> Result {
    let count = text.chars().count();
    if count > max {
        return Err(Error::invalid(wording!(
            "too_long",
            "too many characters in the {what}: {count}, and the limit is {max}",
            what,
            count,
            max
        )));
    }
    Ok(())
}

/// A name on one line, without surplus spaces and invisible marks.
pub fn name(what: &str, text: &str) -> Result<String> {
    length(what, text, NAME_MAX)?;
    let visible: String = text.chars().filter(|c| !is_invisible(*c)).collect();
    let words = visible.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty());
    Ok(words.collect::<Vec<_>>().join(" "))
}

/// As [`name`], but not empty.
pub fn required(what: &str, text: &str) -> Result<String> {
    Some(name(what, text)?)
        .filter(|name| !name.is_empty())
        .ok_or_else(|| Error::invalid(wording!("missing", "the {what} is missing", what)))
}

/// Refuses too many or too long fields.
pub fn fields(fields: &Fields) -> Result {
    count("fields", fields.len(), FIELDS_MAX)?;
    fields.iter().try_for_each(|(name, value)| {
        length("name of a field", name, NAME_MAX)?;
        length(&format!("field '{name}'"), value, VALUE_MAX)
    })
}

/// An optional link to a web page.
pub fn link(what: &str, text: &str) -> Result<String> {
    length(what, text, VALUE_MAX)?;
    let lower = text.trim().to_ascii_lowercase();
    if lower.is_empty() {
        return Ok(lower);
    }
    let rest = lower.strip_prefix("https://").or_else(|| lower.strip_prefix("http://"));
    let rest = rest.ok_or_else(|| {
        Error::invalid(wording!("no_scheme", "the {what} must begin with https:// or http://", what))
    })?;
    let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
    if host.is_empty() || host.contains(char::is_whitespace) {
        return Err(Error::invalid(wording!(
            "no_host",
            "the {what} needs a host without spaces, as in https://example.com/",
            what
        )));
    }
    Ok(text.trim().to_owned())
}

/// Marks that come along with pasted text, or disguise a file's extension.
fn is_invisible(c: char) -> bool {
    matches!(c, '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}
