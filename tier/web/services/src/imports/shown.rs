//! Shortens the values that reports and errors quote.

/// Characters of a value in a report.
const SHOWN_MAX: usize = 300;

pub(super) fn shown(text: &str) -> String {
    match text.char_indices().nth(SHOWN_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
