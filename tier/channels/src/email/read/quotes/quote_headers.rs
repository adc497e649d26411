//! Recognises the attribution lines and copied headers that mail clients put above a quote.

use super::line::Line;
use super::words;

const ATTRIBUTION_LINES_MAX: usize = 3;
/// The lines in which a copied header has its fields.
const HEADER_LINES_MAX: usize = 10;
/// Its fields other than `From`.
const OTHER_FIELDS_MIN: usize = 2;
/// The lines from the sender to `To` in a header of Lotus Notes.
const NOTES_LINES_MAX: usize = 10;

/// If these lines end with an attribution such as "On Monday, Ana wrote:", returns the index of its first line.
pub fn attribution(lines: &[Line]) -> Option<usize> {
    let last = lines.len().checked_sub(1).filter(|last| lines[*last].ends_in_colon())?;
    let is_own = |line: &&Line| !line.is_filler() && !line.is_quoted();
    let earliest = lines.len() - lines.iter().rev().take(ATTRIBUTION_LINES_MAX).take_while(is_own).count();
    let is_whole = |first: &usize| is_attribution(&lines[*first..]);
    let starts_well = |first: &usize| starts_attribution(&lines[*first]);
    let nearest = || (earliest..=last).rev().filter(is_whole);
    nearest().find(starts_well).or_else(|| nearest().next())
}

/// Whether it has an address or a time of day, which a person's own "Ana wrote:" has not.
pub fn is_exact(attribution: &[Line]) -> bool {
    let is_time = |bytes: &[u8]| matches!(bytes, [b'0'..=b'9', b':', b'0'..=b'5', b'0'..=b'9']);
    attribution.iter().any(|line| line.words.contains('@') || line.words.as_bytes().windows(4).any(is_time))
}

/// Whether these lines start with `From:`, `Sent:`, `To:` and the like.
pub fn starts_header(lines: &[Line]) -> bool {
    let is_among = |line: &Line, list: &[&str]| line.label().is_some_and(|label| list.contains(&label));
    let near = &lines[..lines.len().min(HEADER_LINES_MAX)];
    let is_field = |line: &&Line| is_among(line, words::OTHER_LABELS) || is_among(line, words::FROM);
    let Some(sender) = near.iter().take_while(is_field).find(|line| is_among(line, words::FROM)) else {
        return starts_notes_header(lines);
    };
    let others = near.iter().filter(|line| is_among(line, words::OTHER_LABELS)).count();
    // A travel itinerary also has "From:", "To:" and "Date:".
    others > OTHER_FIELDS_MIN || (others == OTHER_FIELDS_MIN && sender.words.contains('@'))
}

fn is_attribution(lines: &[Line]) -> bool {
    let has_verb = lines.iter().any(|line| line.has_any(words::WROTE));
    let has_number = lines.iter().any(|line| line.words.contains(|letter: char| letter.is_ascii_digit()));
    let ends_in_address =
        lines.last().is_some_and(|line| line.words.ends_with(">:") && line.words.contains('@'));
    (has_verb && (has_number || lines.len() == 1 || is_exact(lines))) || (has_number && ends_in_address)
}

/// Whether a line starts like a date, and is no finished sentence.
fn starts_attribution(line: &Line) -> bool {
    let has_number = line.words.contains(|letter: char| letter.is_ascii_digit());
    let starts_like_date = line.words.starts_with(|letter: char| letter.is_ascii_digit())
        || words::ON.iter().any(|start| line.words.starts_with(start));
    let is_sentence = line.words.ends_with(['.', '!', '?']);
    has_number && starts_like_date && !is_sentence && (line.ends_in_colon() || has_year(line))
}

fn has_year(line: &Line) -> bool {
    line.words.split(|letter: char| !letter.is_ascii_digit()).any(|number| number.len() == 4)
}

/// Lotus Notes writes the sender, and below it each label on a line of its own.
fn starts_notes_header(lines: &[Line]) -> bool {
    let near = &lines[..lines.len().min(2 * NOTES_LINES_MAX)];
    let has = |label: &str, within: usize| near.iter().take(within).any(|line| line.words == label);
    let has_sender = near.first().is_some_and(|line| line.words.ends_with('>'));
    has_sender && has("to", NOTES_LINES_MAX) && has("cc", near.len()) && has("subject", near.len())
}
