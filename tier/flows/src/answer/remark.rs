//! An answer that states its value and then adds a remark, such as "38 euros, charged on the 3rd".
//!
//! No list can hold the words of all remarks. A remark is judged by its form instead: it must not offer another
//! value, and it must have none of the words that deny, limit or add to a statement.

use super::text::{has_digit, shares_root};
use super::time_of_day::is_hour_word;
use super::vocabulary::{FILLERS, OTHER_ADDRESS, REFUSING_SIGNS, RETRACTIONS, Words};
use super::{Reader, Reading, correction, number, number_words};
use crate::facts::Value;
use crate::format::Expected;
use crate::text_normalisation::words;

/// The most positions at which splitting an answer is tried.
const DIVISIONS_MAX: usize = 12;
const QUALIFIERS: Words = Words(
    "and plus also too more less each per least most max min minimum maximum actually rather other another half \
    y tambien menos cada minimo maximo mejor otro otra und auch mehr weniger je pro jeweils mindestens hochstens \
    doch lieber andere et aussi moins chaque chacun par enfin autre e ma anche piu meno ciascuno almeno massimo \
    meglio altro altra tambem melhor outro outra \
    although though however otherwise else provided aunque si obwohl sonst sinon altrimenti se embora senao",
);
/// In "28013, that is my postcode" the remark says what the value is.
const DEFINITIONS: Words =
    Words("is s its thats my es mi ist mein meine est mon mio mia meu minha postcode zip postal plz cap cep");
const BEFORE_DAYS: Words = Words("on el am vom le il dia");
const BEFORE_TIMES: Words = Words("at las um alle as");
const INSTEAD: Words = Words("not nicht pas");

/// The value of a clear statement whose remark leaves it as it is.
pub(super) fn stated_value(reader: &Reader<'_>, text: &str) -> Option<Value> {
    if text.contains(['?', '+', '*']) || text.contains(REFUSING_SIGNS) || correction::split(text).is_some() {
        return None;
    }
    text.match_indices([' ', '\n']).take(DIVISIONS_MAX).find_map(|(at, _)| {
        let (statement, remark) = text.split_at(at);
        if !is_separate(reader, statement, remark) {
            return None;
        }
        match reader.read_whole(statement.trim_end_matches([',', ';', '!'])) {
            Reading::Sure(value) => Some(value),
            Reading::Unsure(_) => None,
        }
    })
}

fn is_separate(reader: &Reader<'_>, statement: &str, remark: &str) -> bool {
    let is_clause = statement.ends_with([',', '.', ';', '!']) || remark.starts_with('\n');
    if rejects_other_value(reader, statement, remark) {
        return true;
    }
    let rest = number_words::in_digits(&words_without_times(remark), reader.language);
    let qualifies = |word: &String| {
        has_digit(word) || reader.raises_doubt(word) || QUALIFIERS.has(word) || RETRACTIONS.has(word)
    };
    if rest.iter().any(qualifies) {
        return false;
    }
    let is_only_time = has_digit(remark) && rest.iter().all(|word| FILLERS.has(word));
    let is_sentence = is_clause && words(remark).len() >= 3 && !DEFINITIONS.has_any(&rest);
    match reader.question.expects {
        Expected::Code => {
            let is_long = statement.split(' ').any(|piece| has_digit(piece) && piece.len() > 5);
            let begins_with_word = words(remark).first().is_some_and(|word| word.len() > 1);
            is_long && begins_with_word && is_sentence && !OTHER_ADDRESS.has_any(&rest)
        }
        Expected::Number => {
            let is_amount = statement.contains(['€', '$', '£'])
                || words(statement).last().is_some_and(|word| number::names_quantity(reader, word));
            // A remark can add to a count, as in "2, my son comes along", but not to a score.
            let is_score = reader.question_words.iter().filter(|word| has_digit(word)).count() == 2;
            let has_unit = rest.iter().any(|word| number::is_unit(word));
            is_amount && is_only_time || is_score && is_sentence && !has_unit && !has_digit(remark)
        }
        Expected::Choice => {
            let labels = words(&reader.question.choices.join(" "));
            let names_label = rest.iter().any(|word| {
                !FILLERS.has(word) && labels.iter().any(|own| own == word || shares_root(own, word))
            });
            // Without a wish, "Delivery, that went well" may only name a subject.
            let is_wish =
                Words("please want need favor quiero bitte mochte svp voudrais favore vorrei quero")
                    .has_any(&words(statement));
            let is_yes_or_no =
                reader.question.choices.iter().any(|label| super::yes_no::of_label(label).is_some());
            is_clause && is_wish && rest.len() >= 3 && !has_digit(remark) && !names_label && !is_yes_or_no
        }
        _ => false,
    }
}

/// Whether an answer is like "110, not 85". A word that also means "no" may start a correction instead.
fn rejects_other_value(reader: &Reader<'_>, statement: &str, remark: &str) -> bool {
    let Some((first, other)) = remark.trim_start().split_once(' ') else { return false };
    let is_contrast = Words("statt anstatt").has(first) || statement.ends_with(',') && INSTEAD.has(first);
    is_contrast
        && match (reader.read_whole(statement), reader.read_whole(other)) {
            (Reading::Sure(stated), Reading::Sure(rejected)) => stated != rejected,
            _ => false,
        }
}

/// The words of a remark without its days and times, such as "on the 3rd", "le 02/03" and "20h".
fn words_without_times(remark: &str) -> Vec<String> {
    let mut kept: Vec<String> = Vec::new();
    for piece in remark.split_whitespace() {
        let piece = piece.trim_end_matches([',', '.', '!']);
        let shape = piece.replace(char::is_numeric, "");
        let is_short = (1..=2).contains(&piece.chars().take_while(char::is_ascii_digit).count());
        let is_introduced = kept.last().is_some_and(|word| BEFORE_DAYS.has(word) || BEFORE_TIMES.has(word));
        if is_short && is_introduced && !shape.contains(['€', '$', '£', ',']) {
            kept.pop();
        } else if !(is_short && Words("st nd rd th h am pm : // ..").has(&shape) || is_hour_word(piece)) {
            kept.extend(words(piece));
        }
    }
    kept
}
