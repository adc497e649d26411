//! The built-in bot, its files, and the check of replies.

mod check;
mod clinc;
mod dialogues;
mod embedding_model;
mod ngram_model;
mod sheet;

use bots::{Answer, Knowledge};

/// Answers from their names and their examples, which a bar divides.
fn knowledge(answers: &[(&str, &str)]) -> Knowledge {
    let answer = |(name, examples): &(&str, &str)| Answer {
        name: (*name).to_owned(),
        text: format!("About {name}."),
        examples: examples.split('|').map(str::to_owned).collect(),
        ..Answer::default()
    };
    Knowledge { answers: answers.iter().map(answer).collect(), out_of_scope: Vec::new() }
}
