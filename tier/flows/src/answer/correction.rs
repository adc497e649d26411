//! An answer that corrects itself, such as "3, sorry, 4".

use super::text::has_digit;
use super::vocabulary::{NEGATIONS, Words};
use crate::text_normalisation::words;

const MARKERS: Words = Words(
    "sorry oops mean meant correction perdon digo sondern korrektur ups quatsch pardon oups plutot \
    anzi scusi scusa scusate desculpa desculpe alias ops perdona entschuldigung",
);

/// The part that is taken back, and the part that replaces it.
pub(super) fn split(text: &str) -> Option<(&str, &str)> {
    let (mut end, mut marker_end) = (0, None);
    for piece in text.split_inclusive(char::is_whitespace) {
        let own = words(piece);
        let follows_marker = marker_end == Some(end);
        end += piece.len();
        let is_anzi_no =
            follows_marker && words(&text[..end]).ends_with(&["anzi".to_owned(), "no".to_owned()]);
        let is_interruption = Words("wait espera warte attends aspetta").has_any(&own)
            && words(&text[..end - piece.len()])
                .last()
                .is_some_and(|word| Words("no nein non nao").has(word));
        if own.len() == 1 && (MARKERS.has_any(&own) || is_interruption) || is_anzi_no {
            marker_end = Some(end);
        }
    }
    let (former, corrected) = text.split_at(marker_end?);
    let before = words(former);
    let is_contrast = NEGATIONS.has_any(&before) && Words("sondern plutot").has_any(&before);
    (has_digit(former) || former.contains('@') || is_contrast).then_some((former, corrected))
}

/// False if the correction may replace only the end of a code.
pub(super) fn is_complete(former: &str, corrected: &str) -> bool {
    let length = |text: &str| {
        text.split_whitespace().filter(|piece| has_digit(piece)).flat_map(words).collect::<String>().len()
    };
    length(corrected) >= length(former)
}
