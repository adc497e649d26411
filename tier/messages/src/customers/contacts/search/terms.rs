//! The terms under which a contact is indexed.

use super::spellings::{is_unspaced, spellings};
use crate::base::folding::fold;
use crate::customers::address::{Address, Kind, phone};
use std::collections::BTreeSet;

/// The most characters of a term.
pub const TERM_MAX: usize = 200;
/// The most terms of a name.
pub const NAME_TERMS_MAX: usize = 128;
/// The most bytes of the words that are stored with each term.
pub const WORDS_BYTES_MAX: usize = 1_200;
/// Bytes of an index entry of PostgreSQL, less room for two ids.
const ENTRY_BYTES_MAX: usize = 2_500;
const _: () = assert!(TERM_MAX * size_of::<char>() + WORDS_BYTES_MAX <= ENTRY_BYTES_MAX);
const CALLING_CODE_DIGITS_MAX: usize = 3;

/// The terms that find a contact, and the words of its name. An unreadable address has no normal form.
#[must_use]
pub fn terms(name: &str, addresses: &[Address]) -> (BTreeSet<String>, String) {
    let words: Vec<Word> = spellings(name).iter().flat_map(|spelling| Word::all(spelling)).collect();
    // Whole words come first, so that the limit cuts off tails.
    let whole = words.iter().map(|word| word.letters.as_str());
    let of_name = whole.chain(words.iter().flat_map(Word::tails));
    let (mut terms, mut listed) = (BTreeSet::new(), String::new());
    for (position, term) in of_name.map(cut).enumerate() {
        if terms.len() == NAME_TERMS_MAX {
            break;
        }
        // A query finds unspaced letters within the whole word.
        let is_needed = position < words.len() || !term.starts_with(is_unspaced);
        if is_needed && !terms.contains(&term) && listed.len() + term.len() < WORDS_BYTES_MAX {
            listed.extend([" ", &term]);
        }
        terms.insert(term);
    }
    if name.contains('@') {
        // A query with this sign is compared as an address.
        let texts = std::iter::once(name).chain(name.split(' ').filter(|word| word.contains('@')));
        terms.extend(texts.take(NAME_TERMS_MAX - terms.len()).map(|text| cut(&verbatim(text))));
    }
    terms
        .extend(addresses.iter().flat_map(of_address).filter(|term| !term.is_empty()).map(|term| cut(&term)));
    (terms, listed)
}

/// A word without its punctuation. `O'Brien`, `Min-su` and `田中 花子` are one word each, of several parts.
#[derive(Default)]
struct Word {
    letters: String,
    /// The positions in `letters` at which further parts start.
    parts: Vec<usize>,
}

impl Word {
    fn all(folded: &str) -> Vec<Self> {
        let mut words = Vec::new();
        let (mut word, mut gap) = (Self::default(), String::new());
        for letter in folded.chars() {
            if !letter.is_alphanumeric() {
                gap.push(letter);
                continue;
            }
            if let Some(last) = word.letters.chars().last() {
                if gap.contains(' ') && !(is_unspaced(last) && is_unspaced(letter)) {
                    words.push(std::mem::take(&mut word));
                } else if !gap.is_empty() || is_unspaced(last) || is_unspaced(letter) {
                    word.parts.push(word.letters.len());
                }
            }
            word.letters.push(letter);
            gap.clear();
        }
        words.extend((!word.letters.is_empty()).then_some(word));
        words
    }

    fn tails(&self) -> impl Iterator<Item = &str> {
        self.parts.iter().map(|start| &self.letters[*start..])
    }
}

fn of_address(address: &Address) -> Vec<String> {
    let Address { kind, normal, typed } = address;
    if *kind != Kind::Phone {
        return vec![verbatim(if normal.is_empty() { typed } else { normal })];
    }
    let mut terms =
        vec![phone::dialled(typed).map_or_else(|| verbatim(typed), |dialled| significant(&dialled))];
    if let Some(digits) = normal.strip_prefix('+') {
        terms.extend((0..=CALLING_CODE_DIGITS_MAX).filter_map(|code| digits.get(code..)).map(str::to_owned));
        terms.extend(phone::national_digits(normal).as_deref().map(significant));
        terms.push(from_the_end(digits));
    }
    terms
}

pub(super) fn cut(text: &str) -> String {
    text.chars().take(TERM_MAX).collect()
}

/// The term of a text whose punctuation counts, such as an e-mail address.
pub(super) fn verbatim(text: &str) -> String {
    fold(text).replace('\'', "")
}

/// Digits without the plus or the zeros before them.
pub(super) fn significant(dialled: &str) -> String {
    dialled.trim_start_matches(['+', '0']).to_owned()
}

/// The term that finds a number by its last digits.
pub(super) fn from_the_end(digits: &str) -> String {
    std::iter::once('~').chain(digits.chars().rev()).collect()
}
