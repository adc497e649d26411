//! Texts within a service's limits.

use unicode_segmentation::UnicodeSegmentation;

/// Ends a text that was cut, and stands for a secret.
pub(crate) const ELLIPSIS: &str = "…";

/// At most so many units of UTF-16, the strictest way in which services count characters.
pub(crate) fn cut(text: &str, units_max: usize) -> String {
    cut_by(text, units_max, |part| part.encode_utf16().count())
}

/// At most so many bytes.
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

/// On one line, without control characters and surplus spaces.
pub(crate) fn line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join(" ")
}

/// Without control characters, but for line ends and tabs.
pub(crate) fn printable(text: &str) -> String {
    text.chars().filter(|c| !c.is_control() || matches!(c, '\n' | '\t')).collect()
}

/// `None` for a text of spaces alone.
pub(crate) fn given(text: &str) -> Option<String> {
    Some(text.trim()).filter(|text| !text.is_empty()).map(str::to_owned)
}

/// Whether a CRM takes it for an e-mail address. It refuses a whole ticket or case for one that it does not.
pub(crate) fn is_email(text: &str) -> bool {
    let Some((local, domain)) = text.split_once('@') else { return false };
    let is_word = |word: &str, signs: &str| {
        !word.is_empty() && word.chars().all(|c| c.is_ascii_alphanumeric() || signs.contains(c))
    };
    let has_words = local.split('.').all(|word| is_word(word, "!#$&'+-/=?^_`~"));
    has_words && domain.contains('.') && domain.split('.').all(|label| is_word(label, "-"))
}
