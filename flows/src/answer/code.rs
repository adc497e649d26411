//! A code, such as an order's number. It keeps its letters, zeros and spaces.

use super::text::{clauses, has_digit, is_abbreviation, words_and_numbers};
use super::vocabulary::{COURTESY, FILLERS, VALUE_NAMES, Words};
use super::{Reader, Reading, number, only};
use crate::plain::words;

/// A shorter code within a sentence is more likely a quantity or a day.
const LENGTH_MIN: usize = 4;
/// Letters in a row that may be a separate part of a code.
const LETTERS_MAX: usize = 4;
/// The words right before a code in "it is 42" and "es el 42".
const COPULAS: Words = Words("is s its es el la ist lautet est le e il o");
const AROUND_CODES: Words = Words(
    "order booking says found think should pedido reserva pone creo bestellung bestellnummer steht \
    commande reservation ordine prenotazione encomenda \
    vom",
);

/// A code in its clause.
struct Found {
    /// With all neighbouring letters that may belong to it.
    whole: String,
    /// From its first part with a digit to its last.
    core: String,
    is_sure: bool,
}

pub(super) fn read(reader: &Reader<'_>, text: &str) -> Option<Reading<String>> {
    let text = &without_abbreviation(reader, text);
    let clauses = clauses(without_remark(reader, text));
    let with_digits: Vec<&str> = clauses.iter().copied().filter(|clause| has_digit(clause)).collect();
    let typed = words(text);
    let has_doubt = typed.iter().any(|word| reader.raises_doubt(word) && !is_part_of_code(word, text));
    let found = with_digits.iter().filter_map(|clause| find(reader, clause));
    let is_alone = with_digits.len() == 1
        && !has_doubt
        && !text.contains("..")
        && !text.contains(['+', '*', '?', '€', '$', '£']);
    let code = only(found.filter(|code| code.whole.len() >= LENGTH_MIN || code.is_sure && is_alone))?;
    // In "12345678, Z" the punctuation has cut off a part.
    let is_cut = clauses.iter().any(|clause| {
        is_letters(clause) && !words(clause).iter().all(|word| word.len() > 1 && reader.is_harmless(word))
    });
    // In "I only have the postcode, 28013" an earlier clause says what the digits are.
    let mut introduction =
        clauses.iter().take_while(|clause| !has_digit(clause)).flat_map(|clause| words(clause));
    let is_named = with_digits.iter().flat_map(|clause| words(clause)).any(|word| is_name(reader, &word));
    let is_introduced = is_named || introduction.all(|word| is_harmless(reader, &word));
    if code.is_sure && is_alone && !is_cut && is_introduced {
        return Some(Reading::Sure(code.whole));
    }
    let mut suggestions = vec![code.whole, code.core];
    suggestions.dedup();
    Some(Reading::Unsure(suggestions))
}

/// Leaves out a word such as "Kdnr." or "cod.", which abbreviates a word of the question. Capitals may be a part of
/// the code.
fn without_abbreviation(reader: &Reader<'_>, text: &str) -> String {
    let abbreviates = |piece: &&str| {
        let short = words(piece).concat();
        piece.trim_end().ends_with(['.', ':'])
            && piece.contains(char::is_lowercase)
            && short.len() >= 3
            && !is_harmless(reader, &short)
            && !reader.raises_doubt(&short)
            && reader.question_words.iter().any(|asked| {
                asked.starts_with(&short) || short.ends_with("nr") && is_abbreviation(&short, asked)
            })
    };
    text.split_inclusive(char::is_whitespace).filter(|piece| !abbreviates(piece)).collect()
}

/// Cuts off the remark after a code that the customer names as the one asked for, as in "order 70411 of 3 March".
fn without_remark<'a>(reader: &Reader<'_>, text: &'a str) -> &'a str {
    let Some(first_digit) = text.find(|sign: char| sign.is_ascii_digit()) else { return text };
    let Some(length) = text[first_digit..].find(' ') else { return text };
    let (head, remark) = text.split_at(first_digit + length);

    let is_named = head.contains('#') || words(head).iter().any(|word| is_name(reader, word));
    let pieces: Vec<&str> = remark.split_whitespace().collect();
    let is_word = |piece: &str| {
        piece.chars().all(char::is_lowercase)
            && (piece.len() > 3 || piece.len() > 1 && is_harmless(reader, piece))
    };
    let is_sentence = matches!(pieces[..], [first, _, ..] if is_word(first) && !number::is_unit(first));
    let has_other_code =
        words(remark).iter().any(|word| has_digit(word) && word.len() >= LENGTH_MIN && !is_year(word));
    if is_named && length >= LENGTH_MIN && is_sentence && has_digit(remark) && !has_other_code {
        head
    } else {
        text
    }
}

/// The "T" of "T-1000" is not that of "don't".
fn is_part_of_code(word: &str, text: &str) -> bool {
    let pieces = text.split_whitespace().filter(|piece| words(piece).iter().any(|own| own == word));
    pieces.into_iter().all(|piece| has_digit(piece) || piece == "T")
}

fn is_letters(part: &str) -> bool {
    (1..=LETTERS_MAX).contains(&part.len()) && part.chars().all(|sign| sign.is_ascii_alphabetic())
}

fn is_capitals(part: &str) -> bool {
    is_letters(part) && !part.contains(char::is_lowercase)
}

/// The words of a clause. A label such as "Order#" or "Nr." is divided from the code that follows it.
fn parts<'a>(reader: &Reader<'_>, clause: &'a str) -> Vec<&'a str> {
    let mut parts = Vec::new();
    for piece in clause.split_whitespace() {
        let is_label = |label: &str| {
            !has_digit(label) && words(label).iter().all(|word| word.len() > 1 && is_harmless(reader, word))
        };
        let label_end =
            piece.rfind(['#', ':', '.']).filter(|at| is_label(&piece[..*at])).map_or(0, |at| at + 1);
        let (label, rest) = piece.split_at(label_end);
        let is_joint = ["-", "/"].contains(&rest);
        parts.extend([
            label,
            if is_joint { rest } else { rest.trim_matches(|sign: char| !sign.is_alphanumeric()) },
        ]);
    }
    parts.retain(|part| !part.is_empty());
    parts
}

/// Whether a word names the code that the question asks for. "Bestellung" names a "Bestellnummer".
fn is_name(reader: &Reader<'_>, word: &str) -> bool {
    let is_in_compound =
        word.get(..6).is_some_and(|stem| reader.question_words.iter().any(|asked| asked.starts_with(stem)));
    VALUE_NAMES.has(word)
        || (reader.is_in_question(word) || is_in_compound) && !FILLERS.has(word) && !COURTESY.has(word)
}

/// Whether a word could as well be a quantity, a day or a year.
fn is_weak(word: &str) -> bool {
    let is_ordinal = Words("st nd rd th").has(word.trim_start_matches(char::is_numeric));
    word.len() < LENGTH_MIN || is_ordinal || is_year(word)
}

fn is_year(word: &str) -> bool {
    matches!(word.parse(), Ok(1990..2050_u16))
}

fn is_harmless(reader: &Reader<'_>, word: &str) -> bool {
    reader.is_harmless(word) || AROUND_CODES.has(word)
}

fn find(reader: &Reader<'_>, clause: &str) -> Option<Found> {
    let parts = parts(reader, clause);
    let first = parts.iter().position(|part| has_digit(part))?;
    let last = parts.iter().rposition(|part| has_digit(part))?;
    let core = &parts[first..=last];
    let is_joint = |part: &str| ["-", "/"].contains(&part);
    let is_one_code = core.iter().all(|part| has_digit(part) || is_capitals(part) || is_joint(part));
    let is_quantity = parts
        .get(last + 1)
        .is_some_and(|next| next.len() > 3 && words(next).iter().any(|word| number::is_unit(word)));
    if !is_one_code || is_quantity || core.iter().any(|part| part.contains('@') || part.contains("//")) {
        return None;
    }

    let is_word = |part: &str| words(part).iter().all(|word| is_harmless(reader, word));
    let is_named = |part: &str| part.len() > 2 && is_word(part);
    let may_belong = |part: &str| match is_capitals(part) {
        true => !is_named(part),
        false => is_joint(part) || is_letters(part) && part.len() < LETTERS_MAX && !is_word(part),
    };
    let mut start = first - parts[..first].iter().rev().take_while(|part| may_belong(part)).count();
    let mut end = last + 1 + parts[last + 1..].iter().take_while(|part| may_belong(part)).count();
    // A sentence does not end with a short word such as "a", but a code does.
    if matches!(parts[end..], [part] if is_letters(part) && part.len() <= 2 && !COURTESY.has(part)) {
        end += 1;
    }
    // Nor does it consist of "de" and a code.
    if start == 1
        && is_letters(parts[0])
        && parts[0].len() <= 2
        && !words(parts[0])
            .iter()
            .all(|word| COPULAS.has(word) || COURTESY.has(word) || VALUE_NAMES.has(word))
    {
        start = 0;
    }
    start += parts[start..first].iter().take_while(|part| is_joint(part)).count();
    end -= parts[last + 1..end].iter().rev().take_while(|part| is_joint(part)).count();

    let is_prefix_clear = parts[start..first].iter().all(|part| is_capitals(part) && !is_word(part));
    let is_suffix_clear =
        parts[last + 1..end].iter().all(|part| is_capitals(part) && (part.len() == 1 || !is_word(part)));
    let is_introduced = parts[..start].iter().chain(&parts[end..]).all(|part| is_word(part));
    let is_stated = |word: &String| COPULAS.has(word) || COURTESY.has(word) || is_name(reader, word);
    let ends_clause = words(&parts[last + 1..].join(" ")).iter().all(|word| COURTESY.has(word));
    let stands_out = !is_weak(&parts[start..=last].concat())
        || ends_clause && words(&parts[..start].join(" ")).last().is_none_or(is_stated);
    let is_sure =
        stands_out && is_prefix_clear && is_suffix_clear && is_introduced && has_usual_shape(reader, core);
    Some(Found { whole: parts[start..end].join(" "), core: core.join(" "), is_sure })
}

/// False for two codes, a date, an amount, or a word that runs into the code.
fn has_usual_shape(reader: &Reader<'_>, core: &[&str]) -> bool {
    let text = core.join(" ");
    let lengths: Vec<usize> = text.split(['/', '.', '-']).map(str::len).collect();
    let is_numeric = !text.contains(char::is_alphabetic);
    let is_date = is_numeric && matches!(lengths[..], [1..=2, 1..=2, 4] | [4, 2, 2]);
    let is_pair = core.iter().filter(|part| part.len() > LETTERS_MAX).count() > 1;
    let has_word =
        words_and_numbers(&text).iter().any(|word| word.len() >= LETTERS_MAX && is_harmless(reader, word));
    let has_odd_sign = text.contains(|sign: char| !sign.is_alphanumeric() && !" -/._".contains(sign));
    !(is_date || is_pair || has_word || has_odd_sign)
}
