//! Reactions that a phone sends as an SMS, such as `Liked “Your parcel has left”`.

use super::words;

const QUOTES: [char; 6] = ['"', '“', '”', '„', '«', '»'];
/// The words around the quotation. A dislike, a question mark or an emphasis calls for an agent, and is not listed.
const APPROVALS: &[&str] = &[
    "liked",
    "loved",
    "laughed at",
    "le gusta",
    "le gusto",
    "le ha gustado",
    "le encanta",
    "le encanto",
    "le ha encantado",
    "aime",
    "a aime",
    "adore",
    "a adore",
    "gefallt",
    "gefallt mir",
    "ha messo mi piace a",
    "curtiu",
    "gostou de",
    "amou",
    "adorou",
];
const FRIENDLY_EMOJI: [&str; 8] = ["👍", "❤", "🙏", "😊", "🙂", "😂", "😍", "👌"];
const AROUND_EMOJI: [&str; 7] =
    ["to", "reacted to", "a", "zu", "reacciono con a", "ha reaccionado con a", "a reagi avec a"];

/// The start of the message that a text approves of, if the text is such a reaction and nothing else.
pub(crate) fn approved_text(text: &str) -> Option<&str> {
    let (before, rest) = text.split_once(QUOTES)?;
    let (quoted, after) = rest.rsplit_once(QUOTES)?;
    let (emoji, phrase): (Vec<_>, Vec<_>) = words(&format!("{before} {after}"))
        .into_iter()
        .partition(|word| FRIENDLY_EMOJI.contains(&word.as_str()));
    let phrases = if emoji.is_empty() { APPROVALS } else { &AROUND_EMOJI };
    let beginning = quoted.trim().trim_end_matches(['…', '.']);
    (phrases.contains(&phrase.join(" ").as_str()) && !beginning.is_empty()).then_some(beginning)
}

/// Whether a message contains a quotation, ignoring the punctuation and accents that an SMS may have changed.
pub(crate) fn is_quoted(message: &str, quotation: &str) -> bool {
    words(message).concat().contains(&words(quotation).concat())
}
