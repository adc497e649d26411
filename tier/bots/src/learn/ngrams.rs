//! Splits a text into words and character n-grams.

use crate::limits::EXAMPLE_MAX;
use std::ops::RangeInclusive;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// Up to five characters, of 21 bits each; or, with the highest bit, the hash of two words.
pub(super) type Ngram = u128;

/// The way in which a script builds words.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Script {
    /// Letters, with spaces between words.
    Spaced,
    /// Letters without spaces: Thai, Lao, Burmese, Khmer.
    Unspaced,
    /// Syllables or ideographs: Chinese, Japanese.
    Dense,
    /// Each emoji counts as a word.
    Emoji,
}

impl Script {
    /// `None` for a character between words.
    fn of(c: char) -> Option<Self> {
        match c {
            '\u{2600}'..='\u{27bf}' | '\u{1f300}'..='\u{1faff}' => Some(Self::Emoji),
            _ if !c.is_alphanumeric() && !is_combining_mark(c) => None,
            '\u{e00}'..='\u{eff}' | '\u{1000}'..='\u{109f}' | '\u{1780}'..='\u{17ff}' => Some(Self::Unspaced),
            '\u{3005}'..='\u{30ff}' | '\u{3400}'..='\u{9fff}' | '\u{20000}'..='\u{323af}' => {
                Some(Self::Dense)
            }
            _ => Some(Self::Spaced),
        }
    }

    fn ngram_lengths(self) -> RangeInclusive<usize> {
        match self {
            Self::Spaced | Self::Unspaced => 3..=5,
            Self::Dense => 1..=2,
            Self::Emoji => 1..=1,
        }
    }
}

/// Marks that writers put or leave at will: accents, the vowel points of Hebrew and Arabic, and invisible ones.
fn is_optional(c: char) -> bool {
    let is_point =
        matches!(c, '\u{591}'..='\u{5c7}' | '\u{64b}'..='\u{65f}' | '\u{670}') && is_combining_mark(c);
    is_point
        || matches!(c, '\u{300}'..='\u{36f}' | '\u{ad}' | '\u{640}' | '\u{200d}' | '\u{fe00}'..='\u{fe0f}')
}

/// The start of a text in lower case, without accents.
fn folded(text: &str) -> Vec<char> {
    let small = text.trim_start().chars().take(EXAMPLE_MAX).nfkd().flat_map(char::to_lowercase);
    let mut folded = Vec::new();
    for c in small.filter(|c| !is_optional(*c)).take(3 * EXAMPLE_MAX) {
        // Unicode does not decompose these letters.
        match c {
            'ß' => folded.extend(['s', 's']),
            'ς' => folded.push('σ'),
            'ı' => folded.push('i'),
            'ł' => folded.push('l'),
            'ø' => folded.push('o'),
            'đ' => folded.push('d'),
            _ => folded.push(c),
        }
    }
    folded
}

fn words(folded: &[char]) -> impl Iterator<Item = (Script, &[char])> {
    let runs = folded.chunk_by(|one, next| Script::of(*one) == Script::of(*next));
    runs.filter_map(|run| Some((Script::of(run[0])?, run)))
}

/// Normalises a text, so that case, accents and punctuation make no difference.
pub(crate) fn plain(text: &str) -> String {
    words(&folded(text)).map(|(_, word)| String::from_iter(word)).collect::<Vec<_>>().join(" ")
}

/// The character n-grams of all words and the word bigrams, sorted and with duplicates. A space marks each end of a
/// word.
pub(super) fn ngrams(text: &str) -> Vec<Ngram> {
    let folded = folded(text);
    let mut ngrams = Vec::new();
    let mut previous = None;
    for (script, word) in words(&folded) {
        let edge: &[char] = if script == Script::Spaced { &[' '] } else { &[] };
        let marked = [edge, word, edge].concat();
        ngrams.extend(script.ngram_lengths().flat_map(|length| marked.windows(length)).map(packed));
        ngrams.extend(previous.replace(word).map(|previous| pair(previous, word)));
    }
    ngrams.sort_unstable();
    ngrams
}

fn packed(ngram: &[char]) -> Ngram {
    ngram.iter().fold(0, |packed, c| packed << 21 | Ngram::from(*c))
}

fn pair(first: &[char], second: &[char]) -> Ngram {
    // The first prime above all characters.
    const BASE: Ngram = 1_114_117;
    let both = first.iter().chain(&[' ']).chain(second);
    both.fold(0, |hash: Ngram, c| hash.wrapping_mul(BASE).wrapping_add(Ngram::from(*c))) | 1 << 127
}
