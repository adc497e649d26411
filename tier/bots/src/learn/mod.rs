//! The models that choose an answer for a question, by character n-grams or by embeddings.

mod calibration;
mod decision;
mod embedding_model;
mod ngram_model;
mod ngrams;
mod svm;
mod vocabulary;

pub use decision::{Decision, Ranking, Scored};
pub use embedding_model::{Embedding, EmbeddingModel};
pub use ngram_model::NgramModel;
pub(crate) use ngrams::plain;

use crate::Answer;

/// The questions that an answer is learned from. Its name stands in while it has no examples.
fn examples_of(answer: &Answer) -> &[String] {
    if answer.examples.is_empty() { std::slice::from_ref(&answer.name) } else { &answer.examples }
}
