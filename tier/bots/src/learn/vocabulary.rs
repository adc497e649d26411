//! Turns texts into TF-IDF vectors of their n-grams.

use super::ngrams::{Ngram, ngrams};
use std::collections::HashMap;

/// One dimension of a sparse vector.
#[derive(Debug, Clone, Copy)]
pub(super) struct Entry {
    pub(super) index: u32,
    pub(super) value: f32,
}

/// The n-grams that occur in a bot's examples.
pub(super) struct Vocabulary {
    indices: HashMap<Ngram, u32>,
    /// The inverse document frequency, by index.
    rarities: Vec<f32>,
    unknown_rarity: f32,
}

impl Vocabulary {
    pub(super) fn of<'a>(texts: impl Iterator<Item = &'a str>) -> Self {
        let mut indices = HashMap::new();
        let mut frequencies: Vec<u32> = Vec::new();
        let mut text_count = 0;
        for text in texts {
            text_count += 1;
            for same in ngrams(text).chunk_by(PartialEq::eq) {
                let index = *indices.entry(same[0]).or_insert_with(|| {
                    frequencies.push(0);
                    frequencies.len() as u32 - 1
                });
                frequencies[index as usize] += 1;
            }
        }
        let rarity = |frequency: u32| 1.0 + ((1 + text_count) as f32 / (1 + frequency) as f32).ln();
        Self { indices, rarities: frequencies.into_iter().map(rarity).collect(), unknown_rarity: rarity(0) }
    }

    pub(super) fn len(&self) -> usize {
        self.rarities.len()
    }

    /// A text's vector. Unknown n-grams count in the normalisation, so an unrelated text gets a short vector.
    pub(super) fn vector(&self, text: &str) -> Vec<Entry> {
        let mut entries = Vec::new();
        let mut squares = 0.0;
        for same in ngrams(text).chunk_by(PartialEq::eq) {
            let index = self.indices.get(&same[0]).copied();
            let rarity = index.map_or(self.unknown_rarity, |index| self.rarities[index as usize]);
            let value = (1.0 + (same.len() as f32).ln()) * rarity;
            squares += value * value;
            entries.extend(index.map(|index| Entry { index, value }));
        }
        let length = f32::sqrt(squares);
        entries.iter().map(|entry| Entry { value: entry.value / length, ..*entry }).collect()
    }
}
