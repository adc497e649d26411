//! Ranks answers by character n-grams. This model needs nothing but the bot's examples.

use super::decision::Ranking;
use super::ngrams::plain;
use super::svm::{self, Sample, Shuffler};
use super::vocabulary::{Entry, Vocabulary};
use super::{calibration, examples_of};
use crate::Knowledge;
use std::collections::HashMap;

/// The lead that a sure answer needs, as a share of the threshold.
const DOUBT: f32 = 0.15;
/// Smaller weights hardly affect a score, and are dropped.
const WEIGHT_MIN: f32 = 0.002;
/// Lines of an answer's text that count as examples.
const LINES_MAX: usize = 20;

/// An example with its answer; `None` if it is out of scope.
#[derive(Clone, Copy)]
struct Example<'a> {
    text: &'a str,
    answer: Option<usize>,
}

/// A classifier trained on the n-grams of a bot's examples.
pub struct NgramModel {
    vocabulary: Vocabulary,
    /// For each n-gram, its weight for each answer.
    weights: Vec<Vec<Entry>>,
    /// The answers of each example, keyed by its normalised text.
    known: HashMap<String, Vec<Option<usize>>>,
    answer_count: usize,
    threshold: f32,
}

impl NgramModel {
    /// Learns the examples. A large bot takes seconds.
    #[must_use]
    pub fn learn(knowledge: &Knowledge) -> Self {
        Self::of(examples(knowledge), knowledge.answers.len())
    }

    /// Learns the answers' names and texts too, to find those that bear on a question.
    #[must_use]
    pub fn learn_with_texts(knowledge: &Knowledge) -> Self {
        let mut examples = examples(knowledge);
        for (at, answer) in knowledge.answers.iter().enumerate() {
            let texts = answer.text.lines().chain([answer.name.as_str()]).filter(|text| !text.is_empty());
            examples.extend(texts.take(LINES_MAX).map(|text| Example { text, answer: Some(at) }));
        }
        Self::of(examples, knowledge.answers.len())
    }

    fn of(mut examples: Vec<Example>, answer_count: usize) -> Self {
        Shuffler::default().shuffle(&mut examples);
        let vocabulary = Vocabulary::of(examples.iter().map(|example| example.text));
        let sample =
            |example: &Example| Sample { vector: vocabulary.vector(example.text), answer: example.answer };
        let samples: Vec<Sample> = examples.iter().map(sample).collect();
        let samples = Vec::from_iter(&samples);
        let mut weights = vec![Vec::new(); vocabulary.len()];
        for answer in 0..answer_count {
            let learned = svm::learn(&samples, answer, vocabulary.len());
            for (of_piece, value) in weights.iter_mut().zip(learned) {
                if value.abs() >= WEIGHT_MIN {
                    of_piece.push(Entry { index: answer as u32, value });
                }
            }
        }
        weights.iter_mut().for_each(Vec::shrink_to_fit);
        let mut known: HashMap<String, Vec<Option<usize>>> = HashMap::new();
        for example in examples {
            known.entry(plain(example.text)).or_default().push(example.answer);
        }
        known.remove("");
        let threshold = calibration::threshold(&samples, answer_count, vocabulary.len());
        Self { vocabulary, weights, known, answer_count, threshold }
    }

    /// The answers, by their fit for a question.
    #[must_use]
    pub fn rank(&self, question: &str) -> Ranking {
        let mut scores = vec![0.0; self.answer_count];
        for ngram in self.vocabulary.vector(question) {
            for weight in &self.weights[ngram.index as usize] {
                scores[weight.index as usize] += weight.value * ngram.value;
            }
        }
        // An example gets its own answer, however many others resemble it.
        if let Some(owners) = self.known.get(&plain(question)) {
            scores.iter_mut().for_each(|score| *score = score.min(0.0));
            owners.iter().flatten().for_each(|owner| scores[*owner] = 1.0);
        }
        Ranking::of(scores, self.threshold, DOUBT)
    }

    /// Its approximate size in memory.
    #[must_use]
    pub fn bytes(&self) -> usize {
        let weights: usize = self.weights.iter().map(|of_piece| size_of_val(of_piece.as_slice())).sum();
        weights + 100 * self.vocabulary.len() + 200 * self.known.len()
    }
}

fn examples(knowledge: &Knowledge) -> Vec<Example<'_>> {
    let mut examples = Vec::new();
    for (at, answer) in knowledge.answers.iter().enumerate() {
        examples.extend(examples_of(answer).iter().map(|text| Example { text, answer: Some(at) }));
    }
    examples.extend(knowledge.out_of_scope.iter().map(|text| Example { text, answer: None }));
    examples
}
