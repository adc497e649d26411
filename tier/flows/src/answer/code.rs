//! Reads a code, such as an order number, keeping its letters, zeros and spaces.

use super::text::{clauses, has_digit, is_abbreviation, words_and_numbers};
use super::vocabulary::{COURTESY, FILLERS, RETRACTIONS, VALUE_NAMES, Words};
use super::{Reader, Reading, number, only};
use crate::text_normalisation::words;

/// A shorter code within a sentence is more likely a quantity or a day.
const LENGTH_MIN: usize = 4;
/// Letters in a row that may be a separate part of a code.
const LETTERS_MAX: usize = 4;
/// The words right before a code in "it is 42" and "es el 42".
const COPULAS: Words = Words("is s its es el la ist lautet est le e il o");
const AROUND_CODES: Words = Words(
    "order booking says found think should pedido reserva pone creo bestellung bestellnummer steht \
    commande reservation ordine prenotazione encomenda \
    vom mail email confirmation receipt confirmacion bestatigung conferma confirmacao",
);
/// In capitals between two codes, these look like a part of one.
const CONJUNCTIONS: Words = Words("and or to y o und oder bis et ou e");
/// With these endings, a few digits are a time, a day or a word.
const NO_CODE_ENDINGS: Words = Words("am pm h st nd rd th sec secs min mins day nite moro");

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
    // "Sorry for the delay" takes nothing back.
    let remark: Vec<String> = typed.iter().skip_while(|word| !has_digit(word)).cloned().collect();
    let is_apology = remark
        .windows(2)
        .any(|pair| RETRACTIONS.has(&pair[0]) && Words("for por per pour pela").has(&pair[1]));
    let has_doubt = has_doubt || RETRACTIONS.has_any(&remark) && !is_apology;
    let found = with_digits.iter().filter_map(|clause| find(reader, clause));
    let is_alone = with_digits.len() == 1
        && !has_doubt
        && !text.contains("..")
        && !has_loose_dash(text)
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

/// Whether a dash hangs on one side of a piece, as in "ORD-4521-", where a part may be missing.
fn has_loose_dash(text: &str) -> bool {
    text.split_whitespace().any(|piece| {
        piece.len() > 1
            && (piece.ends_with('-') || piece.starts_with('-'))
            && (has_digit(piece) || !piece.contains(char::is_lowercase))
    })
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

/// "HELP" may be a word, but the "BCD" of a number plate is none.
fn may_be_word(capitals: &str) -> bool {
    capitals.len() > 2 && capitals.contains(['A', 'E', 'I', 'O', 'U'])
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
    let is_suffix_clear = parts[last + 1..end]
        .iter()
        .all(|part| is_capitals(part) && (part.len() == 1 || !is_word(part) && !may_be_word(part)));
    let is_introduced = parts[..start].iter().chain(&parts[end..]).all(|part| is_word(part));
    let is_stated = |word: &String| COPULAS.has(word) || COURTESY.has(word) || is_name(reader, word);
    let ends_clause = words(&parts[last + 1..].join(" ")).iter().all(|word| COURTESY.has(word));
    let stands_out = !is_weak(&parts[start..=last].concat())
        || ends_clause && words(&parts[..start].join(" ")).last().is_none_or(is_stated);
    let is_sure =
        stands_out && is_prefix_clear && is_suffix_clear && is_introduced && has_usual_shape(reader, core);
    Some(Found { whole: parts[start..end].join(" "), core: core.join(" "), is_sure })
}

/// False for two codes, a date, a time, an amount, a code with hidden digits, or a word that runs into the code.
fn has_usual_shape(reader: &Reader<'_>, core: &[&str]) -> bool {
    let text = core.join(" ");
    let lengths: Vec<usize> = text.split(['/', '.', '-']).map(str::len).collect();
    let is_numeric = !text.contains(char::is_alphabetic);
    let is_date = is_numeric
        && match lengths[..] {
            [1..=2, 1..=2, 4] | [4, 2, 2] => true,
            [1..=2, 1..=2] | [1..=2, 1..=2, 2] => !text.contains('-'),
            _ => false,
        };
    let is_amount = is_numeric && text.contains('.') && matches!(lengths[..], [1..=4, 2]);
    let lower = text.to_lowercase();
    let ending = lower.trim_start_matches(char::is_numeric);
    let is_time = NO_CODE_ENDINGS.has(ending) && lower.len() <= ending.len() + 2;
    let is_masked =
        lower.starts_with("xxx") || lower.ends_with("xxx") || text.starts_with("xx") || text.ends_with("xx");
    let is_neighbour = |(one, other): (&str, &str)| {
        one.len() > LETTERS_MAX && one.len() == other.len() && one.get(..3) == other.get(..3)
    };
    let is_pair = core.iter().filter(|part| part.len() > LETTERS_MAX).count() > 1
        || text.split_once(['/', '-']).is_some_and(is_neighbour)
        || matches!(core, [one, joint, other] if one.len() == other.len() && CONJUNCTIONS.has(&joint.to_lowercase()));
    let has_word =
        words_and_numbers(&text).iter().any(|word| word.len() >= LETTERS_MAX && is_harmless(reader, word));
    let has_odd_sign =
        text.contains(|sign: char| !sign.is_ascii_alphanumeric() && !" -/._ÄÖÜÑ".contains(sign));
    !(is_date
        || is_amount
        || is_time
        || is_masked
        || is_pair
        || has_word
        || has_odd_sign
        || lower.starts_with("www."))
}
