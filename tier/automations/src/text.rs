//! Truncates and cleans text to fit a service's limits.

use unicode_segmentation::UnicodeSegmentation;

/// Ends a truncated text, and replaces a secret.
pub(crate) const ELLIPSIS: &str = "…";

/// Truncates to a number of UTF-16 code units, the strictest way in which services count characters.
pub(crate) fn cut(text: &str, units_max: usize) -> String {
    cut_by(text, units_max, |part| part.encode_utf16().count())
}

/// Truncates to a number of bytes.
pub(crate) fn cut_bytes(text: &str, bytes_max: usize) -> String {
    cut_by(text, bytes_max, str::len)
}

fn cut_by(text: &str, max: usize, size: fn(&str) -> usize) -> String {
    if size(text) <= max {
        return text.to_owned();
    }
    let mut used = size(ELLIPSIS);
    let fits = |character: &&str| {
        used += size(character);
        used <= max
    };
    text.graphemes(true).take_while(fits).chain([ELLIPSIS]).collect()
}

/// Puts the text on one line, without control characters or repeated spaces.
pub(crate) fn line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join(" ")
}

/// Removes control characters, except line breaks and tabs.
pub(crate) fn printable(text: &str) -> String {
    text.chars().filter(|c| !c.is_control() || matches!(c, '\n' | '\t')).collect()
}

/// Returns `None` if the text is only whitespace.
pub(crate) fn given(text: &str) -> Option<String> {
    Some(text.trim()).filter(|text| !text.is_empty()).map(str::to_owned)
}

/// Whether a CRM accepts this as an e-mail address. An invalid one makes it reject the whole ticket or case.
pub(crate) fn is_email(text: &str) -> bool {
    let Some((local, domain)) = text.split_once('@') else { return false };
    let is_word = |word: &str, signs: &str| {
        !word.is_empty() && word.chars().all(|c| c.is_ascii_alphanumeric() || signs.contains(c))
    };
    let has_words = local.split('.').all(|word| is_word(word, "!#$&'+-/=?^_`~"));
    has_words && domain.contains('.') && domain.split('.').all(|label| is_word(label, "-"))
}
