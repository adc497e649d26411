//! Looks up a mail server's reply in an error table. Servers give one number many meanings, so a table's code may also
//! be a phrase.

use outside::{ErrorRow, ErrorTable};

pub(super) const MINUTE_MS: i64 = 60_000;

/// The first row with a phrase that is in the text or a number that is among `numbers`, and that phrase or number.
pub(super) fn find(
    table: &ErrorTable,
    numbers: &[&str],
    text: &str,
) -> Option<(&'static ErrorRow, &'static str)> {
    let text = text.to_lowercase();
    let matches = |code: &&str| {
        let is_phrase = code.contains(char::is_alphabetic);
        if is_phrase { text.contains(&code.to_lowercase()) } else { numbers.contains(code) }
    };
    table.rows.iter().find_map(|row| Some((row, row.codes.iter().copied().find(matches)?)))
}

/// A phrase in the form that a trace accepts as a code.
pub(super) fn as_code(phrase: &str) -> String {
    phrase.trim_matches(['[', ']']).replace(' ', "_")
}
