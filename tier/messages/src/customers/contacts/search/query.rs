//! The interpretations of a search query: as a name, an address or a phone number.

use super::spellings::{is_unspaced, spellings};
use super::terms::{cut, from_the_end, significant, verbatim};
use crate::Result;
use crate::base::limits;
use crate::customers::address::{email, phone};
use crate::sql::Statement;
use std::ops::RangeInclusive;

const WORDS_MAX: usize = 5;
/// Digits from which a query with letters is also tried as a phone number.
const NUMBER_DIGITS_MIN: usize = 7;
/// Digits that dial out of a country: `00`, `011`, `810`, `0011`, or `00` and a carrier.
const EXIT_DIGITS: RangeInclusive<usize> = 2..=5;

/// One interpretation of a query.
#[derive(PartialEq, Eq)]
pub(crate) struct Reading {
    /// The start of a term.
    start: String,
    /// The starts of further words of the name.
    words: Vec<String>,
}

impl Reading {
    pub(crate) fn all(query: &str) -> Result<Vec<Self>> {
        let query = limits::name("search", query)?;
        let mut all = Vec::from_iter(email::normal(&query).map(|normal| Self::of(&verbatim(&normal))));
        all.push(Self::of(&verbatim(&query)));
        if !query.contains('@') {
            all.extend(as_number(&query).iter().map(|start| Self::of(start)));
            if phone::dialled(&query).is_none() {
                all.extend(as_name(&query));
            }
        }
        let mut readings = Vec::new();
        for reading in all {
            if !reading.start.is_empty() && !readings.contains(&reading) {
                readings.push(reading);
            }
        }
        Ok(readings)
    }

    fn of(start: &str) -> Self {
        Self { start: cut(start), words: Vec::new() }
    }

    fn of_words(folded: &str) -> Option<Self> {
        let words = folded.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        let mut words: Vec<String> = words.take(WORDS_MAX).map(cut).collect();
        // A number, or else the longest word, probably has the fewest rows.
        words.sort_by_key(|word| (word.parse::<u64>().is_ok(), word.len()));
        Some(Self { start: words.pop()?, words })
    }

    /// Appends its condition on the table `term`.
    pub(crate) fn push_to(&self, statement: &mut Statement) {
        let end = format!("{}{}", self.start, char::MAX);
        statement.push("term.term >= ? AND term.term < ?", args![self.start, end]);
        for word in &self.words {
            let space = if word.starts_with(is_unspaced) { "" } else { " " };
            statement.push("AND term.words LIKE ?", args![format!("%{space}{word}%")]);
        }
    }
}

/// An apostrophe may stand for nothing or for a space in the stored name.
fn as_name(query: &str) -> impl Iterator<Item = Reading> {
    let spellings = spellings(query).into_iter().flat_map(|folded| [folded.replace('\'', ""), folded]);
    spellings.filter_map(|folded| Reading::of_words(&folded))
}

/// The starts of terms for a number or a part of one. They need no country: the index has the national form.
fn as_number(query: &str) -> Vec<String> {
    let digits = phone::digits(query);
    if phone::dialled(query).is_none() && digits.len() < NUMBER_DIGITS_MIN {
        return Vec::new();
    }
    let mut starts = Vec::from_iter(phone::read(query, None).map(|number| significant(&number.to_string())));
    starts.push(significant(&digits));
    starts.push(significant(&phone::digits(&query.replace("(0)", ""))));
    starts.push(from_the_end(&digits));
    let in_brazil = phone::read(query, phone::region("BR"));
    let other_form = in_brazil.and_then(|number| phone::other_form(&number.to_string()));
    starts.extend(other_form.as_deref().map(significant));
    if !query.contains('+') && digits.len() > NUMBER_DIGITS_MIN {
        let abroad = EXIT_DIGITS.filter_map(|exit| phone::read(&format!("+{}", &digits[exit..]), None));
        starts
            .extend(abroad.filter(|number| number.is_valid()).map(|number| significant(&number.to_string())));
    }
    starts
}
