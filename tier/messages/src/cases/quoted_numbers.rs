//! Finds the numbers that a customer's text calls a case's.
//!
//! Orders and invoices have short numbers too, and shops also write them as `#1042`. A number without one of the words
//! for a case is therefore left alone: its message starts a new case, which an agent can merge.

use crate::base::name_comparison::fold;

/// The numbers of a text that are looked up.
const NUMBERS_MAX: usize = 3;
const DIGITS: std::ops::RangeInclusive<usize> = 4..=10;

const WORDS_FOR_CASE: [&str; 7] =
    ["case", "ticket", "complaint", "caso", "incidencia", "reclamacion", "expediente"];
/// These may stand between such a word and its number. The Spanish `n.º` is read as `n` and `o`.
const LINKING_WORDS: [&str; 11] = ["number", "no", "nr", "id", "is", "numero", "num", "n", "o", "es", "el"];

/// The first few, in their order.
pub(super) fn find(text: &str) -> Vec<i64> {
    let mut numbers = Vec::new();
    let mut follows_word_for_case = false;
    for word in text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()) {
        let word = fold(word);
        if follows_word_for_case && DIGITS.contains(&word.len()) {
            numbers.extend(word.parse::<i64>().ok());
        }
        follows_word_for_case = WORDS_FOR_CASE.contains(&word.as_str())
            || follows_word_for_case && LINKING_WORDS.contains(&word.as_str());
    }
    numbers.truncate(NUMBERS_MAX);
    numbers
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_counts_only_after_a_word_for_a_case() {
        let table: [(&str, &[i64]); 11] = [
            ("About case 1042: when will it arrive?", &[1042]),
            ("My TICKET number is #1042.", &[1042]),
            ("Case no. 1042, for order 1043", &[1042]),
            ("Mi número de caso es el 1042", &[1042]),
            ("Reclamación n.º 1042", &[1042]),
            ("case 1001, case 1002, case 1003, case 1004", &[1001, 1002, 1003]),
            ("Where is order #1042?", &[]),
            ("#1042", &[]),
            ("The case for my phone, order 1042, is broken", &[]),
            ("case 42", &[]),
            ("case 12345678901234567890", &[]),
        ];
        for (text, expected) in table {
            assert_eq!(find(text), expected, "{text}");
        }
    }
}
