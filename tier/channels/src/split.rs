//! Splits a long text into several messages.

use unicode_segmentation::UnicodeSegmentation;

/// Splits a text into parts of at most `units_max` UTF-16 code units, the strictest way in which providers count. It
/// prefers a line or word boundary in the second half of a part, and never splits a character.
#[must_use]
pub fn split(text: &str, units_max: usize) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some(limit) = first_beyond(rest, units_max) {
        let half = rest.floor_char_boundary(limit / 2);
        let last_in_half = |is_end: fn(char) -> bool| rest[half..limit].rfind(is_end).map(|at| half + at);
        let character_end =
            || rest.grapheme_indices(true).map(|(at, _)| at).take_while(|at| *at <= limit).last();
        let end = last_in_half(|c| c == '\n').or_else(|| last_in_half(|c| c == ' ')).or_else(character_end);
        let (part, after) = rest.split_at(end.filter(|end| *end > 0).unwrap_or(limit));
        parts.push(part.trim_end());
        rest = after.trim_start();
    }
    parts.push(rest);
    parts.retain(|part| !part.is_empty());
    parts
}

/// The position of the first character that does not fit.
fn first_beyond(text: &str, units_max: usize) -> Option<usize> {
    let mut units = 0;
    let is_beyond = |(at, c): &(usize, char)| {
        units += c.len_utf16();
        units > units_max && *at > 0
    };
    text.char_indices().find(is_beyond).map(|(at, _)| at)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_text_is_split_at_lines_then_words_then_characters() {
        for (text, expected) in [
            ("0123456789", &["0123456789"][..]),
            ("one two three four", &["one two", "three four"]),
            ("one two\n3 4 5 6", &["one two", "3 4 5 6"]),
            ("a 0123456789abc", &["a 01234567", "89abc"]),
            ("1234567🇪🇸8", &["1234567", "🇪🇸8"]),
            ("👨‍👩‍👧‍👦", &["👨‍👩‍👧‍", "👦"]),
            ("", &[]),
        ] {
            assert_eq!(super::split(text, 10), expected);
        }
    }
}
