//! Times of day, which leave a date or a phone number beside them as it is.

use super::Language;
use super::text::words_and_numbers;
use super::vocabulary::Words;
use crate::text_normalisation::plain;

const BEFORE_HOURS: Words = Words("at las um alle dalle ore as");
/// Before a time, these belong to it. Before a day, they would change it.
const PREPOSITIONS: Words = Words(
    "after before around about from by until till between and to despues antes sobre hacia desde hasta entre partir de a y \
    ab bis nach vor gegen zwischen und von apres avant vers jusqu'a et dopo prima verso entro fino tra le e depois ate das",
);
/// The first number after one of these is an hour too, as in "between 10 and 12pm".
const RANGE_OPENERS: Words = Words("between from entre de zwischen von tra");
const NAMED_TIMES: Words = Words("noon midday lunch lunchtime mediodia mittag mezzogiorno pranzo almoco");

pub(super) fn is_hour_word(piece: &str) -> bool {
    Words("pm uhr h hs hrs heures horas o'clock").has(&piece.to_lowercase())
}

/// The plain words and numbers of a text, without times of day and their prepositions.
pub(super) fn words_without_times(text: &str, language: Language) -> Vec<String> {
    let text = plain(text);
    let pieces: Vec<&str> = text.split(' ').map(|piece| piece.trim_end_matches([',', '.'])).collect();
    // In German, "am" comes before a day.
    let is_unit = |piece: &str| is_hour_word(piece) || piece == "am" && language == Language::English;
    let mut kept: Vec<&str> = Vec::new();
    for (index, piece) in pieces.iter().enumerate() {
        let shape = piece.replace(char::is_numeric, "");
        let follows = |list: Words| index > 0 && list.has(pieces[index - 1]);
        let is_time = piece.starts_with(char::is_numeric)
            && (Words(": :am :pm am pm h hs -am -pm am-pm -h h-h :-:").has(&shape)
                || pieces.get(index + 1).is_some_and(|next| is_unit(next))
                || follows(BEFORE_HOURS)
                || index > 1 && pieces[index - 2..index] == ["dopo", "le"] && shape.is_empty())
            || NAMED_TIMES.has(piece);
        if is_time {
            if let [.., opener, start, joint] = kept[..]
                && start.starts_with(char::is_numeric)
                && (RANGE_OPENERS.has(opener) && PREPOSITIONS.has(joint) || Words("to bis").has(joint))
            {
                kept.truncate(kept.len() - 2);
            }
            while kept.pop_if(|word| PREPOSITIONS.has(word) || BEFORE_HOURS.has(word)).is_some() {}
        } else if !is_unit(piece)
            || piece == &"am"
                && !pieces[..index].last().is_some_and(|word| word.starts_with(char::is_numeric))
        {
            kept.push(piece);
        }
    }
    kept.into_iter().flat_map(words_and_numbers).collect()
}
