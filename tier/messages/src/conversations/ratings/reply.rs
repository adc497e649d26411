//! Parses a rating from a customer's message. In doubt it is not a rating, because a request that is mistaken for one
//! reaches no agent.

use super::{Rating, SCORES};
use crate::base::limits::VALUE_MAX;
use crate::content::thanks_detection::{self, Names};

const STARS: [char; 2] = ['★', '⭐'];
/// Follows a character that is shown as an emoji.
const AS_EMOJI: char = '\u{fe0f}';
/// Turns a digit into a keycap emoji.
const KEYCAP: char = '\u{20e3}';
const SEPARATORS: [char; 9] = [',', '.', ';', ':', '!', '-', '–', '—', '\n'];
/// The words that belong to the number. The longer of two comes first.
const UNITS: &[&str] = &[
    "/5",
    "/ 5",
    "out of 5",
    "de 5",
    "sur 5",
    "von 5",
    "su 5",
    "stars",
    "star",
    "estrellas",
    "estrella",
    "étoiles",
    "étoile",
    "sterne",
    "stern",
    "stelle",
    "stella",
    "estrelas",
    "estrela",
];
/// The zeros of the digits that keyboards type: ASCII, full-width, Arabic, Persian and Devanagari.
const ZEROS: [char; 5] = ['0', '０', '\u{660}', '\u{6f0}', '\u{966}'];

/// A message that answers the question for a rating.
pub(crate) struct Reply {
    pub(super) rating: Rating,
    /// Whether its comment may hold a request. The message then also starts a conversation.
    pub(crate) needs_agent: bool,
}

/// The button of a score.
pub(super) fn label(score: u8) -> String {
    format!("{score} {}", STARS[0].to_string().repeat(score.into()))
}

pub(super) fn begins_with_score(text: &str) -> bool {
    leading_score(text.trim()).is_some()
}

pub(super) fn read(text: &str, names: &Names) -> Option<Reply> {
    let text = text.replace([AS_EMOJI, KEYCAP, '\r'], "");
    let (score, rest) = leading_score(text.trim())?;
    // There may be two, as in "4/5 stars".
    let after_unit = without_unit(without_unit(rest));
    let comment = after_unit.trim_start_matches(|c: char| c.is_whitespace() || SEPARATORS.contains(&c));
    // As in "3-speed" or "5-star hotel".
    let is_compound = rest.strip_prefix('-').is_some_and(|word| word.starts_with(char::is_alphabetic));
    // As in "1. The bell is missing", or the German date "3. Mai".
    let is_ordinal = rest.starts_with('.') && !rest.starts_with(".\n");
    let is_apart = after_unit.trim_start_matches(' ').starts_with(SEPARATORS) && !is_compound && !is_ordinal;
    // As in "3.50 euros", "4:30" or a numbered list.
    let goes_on_counting = comment.starts_with(char::is_numeric) || comment.contains("\n2.");
    let asks = comment.split_whitespace().any(|word| word.ends_with(['?', '？']));
    let is_amount = comment.starts_with(['€', '$', '£', '%']);
    let is_opinion = thanks_detection::is_opinion(after_unit, names);
    if goes_on_counting || asks || is_amount || !(is_opinion || is_apart) {
        return None;
    }
    Some(Reply {
        rating: Rating { score, comment: format!("{comment:.VALUE_MAX$}") },
        needs_agent: !is_opinion,
    })
}

fn digit(letter: char) -> Option<u32> {
    ZEROS.into_iter().filter_map(|zero| u32::from(letter).checked_sub(zero.into())).find(|value| *value < 10)
}

/// A digit, or a row of stars, with the text after it. Stars stay there, as the unit.
fn leading_score(text: &str) -> Option<(u8, &str)> {
    let first = text.chars().next()?;
    let (score, rest) = match digit(first) {
        Some(digit) => (digit as usize, &text[first.len_utf8()..]),
        None => (text.chars().take_while(|c| STARS.contains(c)).count(), text),
    };
    u8::try_from(score).ok().filter(|score| SCORES.contains(score)).map(|score| (score, rest))
}

fn without_unit(text: &str) -> &str {
    let text = text.trim_start_matches(' ').trim_start_matches(STARS);
    let after = |unit: &str| {
        let (start, rest) = text.split_at_checked(unit.len())?;
        let is_whole = !rest.starts_with(|c: char| c.is_alphanumeric() || c == '/');
        (start.eq_ignore_ascii_case(unit) && is_whole).then_some(rest)
    };
    UNITS.iter().copied().find_map(after).unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Option<Rating> {
        super::read(text, &Names::new(&[])).map(|reply| reply.rating)
    }

    #[test]
    fn a_score_is_read_with_its_comment() {
        for (text, score, comment) in [
            (" 4 ", 4, ""),
            ("5!", 5, ""),
            ("5️⃣", 5, ""),
            ("5 👍", 5, "👍"),
            ("3 ★★★", 3, ""),
            ("⭐️⭐️ slow", 2, "slow"),
            ("4/5 quick and kind", 4, "quick and kind"),
            ("5 Stars", 5, ""),
            ("1, nobody helped", 1, "nobody helped"),
            ("5 muy amable", 5, "muy amable"),
            ("3\r\n\r\nSent from my phone", 3, "Sent from my phone"),
        ] {
            assert_eq!(read(text), Some(Rating { score, comment: comment.to_owned() }), "{text}");
        }
    }

    #[test]
    fn a_request_is_no_rating() {
        for text in [
            "",
            "0",
            "6",
            "58213",
            "2 items are missing",
            "3-speed hub is broken",
            "2 very late orders",
            "3.50 was charged twice",
            "4:30 suits me",
            "4/5/2026 is the date",
            "5, and where is my refund?",
            "1. The bell\n2. The lamp",
            "Hello",
        ] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}
