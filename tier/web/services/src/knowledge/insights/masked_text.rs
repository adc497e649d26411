//! Masks a question that is kept or shown outside its conversation.

use ::knowledge::masking::{Masker, Rules};

const MASK: &str = "•••";
/// A year or a model's name has no more digits. A phone or order number has, however it is spaced.
const DIGITS_MAX: usize = 4;

/// Hides the workspace's listed data, e-mail addresses and long numbers.
pub(crate) fn masked(text: &str, rules: &Rules) -> String {
    let text = Masker::new(rules).mask(text);
    let has_long_number = text.chars().filter(|character| character.is_numeric()).count() > DIGITS_MAX;
    let is_private = |word: &str| {
        // A marker such as [CARD_1] would be searched as the word "card".
        let is_marker = word.contains('[') && word.contains('_');
        is_marker || word.contains('@') || has_long_number && word.contains(char::is_numeric)
    };
    let mut words: Vec<&str> =
        text.split_whitespace().map(|word| if is_private(word) { MASK } else { word }).collect();
    words.dedup_by(|word, previous| *word == MASK && *previous == MASK);
    words.join(" ")
}
