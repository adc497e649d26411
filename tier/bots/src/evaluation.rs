//! Measures the built-in bot's accuracy on questions whose answers are known.

use crate::learn::{Decision, NgramModel};
use crate::sheet::Row;
use crate::{Confirmation, Knowledge, OUT_OF_SCOPE, Strictness};
use serde::Serialize;
use std::time::Instant;

/// The results of an evaluation. Each share is between 0 and 1, or `None` if there was no such question.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct Figures {
    /// Answers that were learned.
    pub answers: usize,
    /// Examples that were learned.
    pub examples: usize,
    /// Whether a bot of this size, by default, asks the customer before it gives the answers that are counted here.
    pub confirms_first: bool,
    /// Questions that have an answer.
    pub in_scope: usize,
    /// Questions that have none.
    pub out_of_scope: usize,
    /// Of those in scope: the correct answer ranks first, regardless of its score.
    pub best_guess: Option<f64>,
    /// Of those in scope: given their answer at once.
    pub right: Option<f64>,
    /// Of those in scope: given another answer.
    pub wrong: Option<f64>,
    /// Of those in scope: offered choices.
    pub offered: Option<f64>,
    /// Of those in scope: offered choices, with their answer among them.
    pub offered_right: Option<f64>,
    /// Of those in scope: handed over.
    pub missed: Option<f64>,
    /// Of those out of scope: handed over at once. An offer of choices does not count.
    pub handed_over: Option<f64>,
    /// Of those out of scope: offered choices.
    pub out_of_scope_offered: Option<f64>,
    /// Of those out of scope: given an answer.
    pub out_of_scope_answered: Option<f64>,
    /// The training time.
    pub learning_s: f64,
    /// The mean time of a decision.
    pub answer_ms: f64,
}

/// A question that names an answer without examples.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error(
    "line {line}: no example has the answer '{name}': correct the name, or write {OUT_OF_SCOPE} if none fits"
)]
pub struct UnknownAnswer {
    line: u64,
    name: String,
}

/// The result for one question.
struct Trial {
    expected: Option<usize>,
    best: Option<usize>,
    decision: Decision,
}

impl Trial {
    fn given(&self) -> Option<usize> {
        if let Decision::Answer(answer) = self.decision { Some(answer) } else { None }
    }

    fn offered(&self) -> &[usize] {
        if let Decision::Offer(answers) = &self.decision { answers } else { &[] }
    }
}

/// Trains a model, and decides each question by its scores.
pub fn evaluate(
    knowledge: &Knowledge,
    questions: &[Row],
    strictness: Strictness,
) -> Result<Figures, UnknownAnswer> {
    let expected = questions.iter().map(|row| expected(knowledge, row)).collect::<Result<Vec<_>, _>>()?;

    let started_at = Instant::now();
    let model = NgramModel::learn(knowledge);
    let learning_s = started_at.elapsed().as_secs_f64();

    let started_at = Instant::now();
    let trial = |(row, expected): (&Row, Option<usize>)| {
        let ranking = model.rank(&row.question);
        Trial {
            expected,
            best: ranking.scored.first().map(|best| best.answer),
            decision: ranking.decide(strictness),
        }
    };
    let (inside, outside): (Vec<Trial>, Vec<Trial>) =
        questions.iter().zip(expected).map(trial).partition(|trial| trial.expected.is_some());
    let answer_ms = started_at.elapsed().as_secs_f64() * 1e3 / questions.len().max(1) as f64;

    Ok(Figures {
        answers: knowledge.answers.len(),
        examples: knowledge.examples().count(),
        confirms_first: Confirmation::default().applies_to(knowledge),
        in_scope: inside.len(),
        out_of_scope: outside.len(),
        best_guess: share(&inside, |trial| trial.best == trial.expected),
        right: share(&inside, |trial| trial.given() == trial.expected),
        wrong: share(&inside, |trial| trial.given().is_some() && trial.given() != trial.expected),
        offered: share(&inside, |trial| !trial.offered().is_empty()),
        offered_right: share(&inside, |trial| trial.offered().iter().any(|one| Some(*one) == trial.expected)),
        missed: share(&inside, |trial| trial.decision == Decision::HandOver),
        handed_over: share(&outside, |trial| trial.decision == Decision::HandOver),
        out_of_scope_offered: share(&outside, |trial| !trial.offered().is_empty()),
        out_of_scope_answered: share(&outside, |trial| trial.given().is_some()),
        learning_s,
        answer_ms,
    })
}

fn expected(knowledge: &Knowledge, row: &Row) -> Result<Option<usize>, UnknownAnswer> {
    if row.name.eq_ignore_ascii_case(OUT_OF_SCOPE) {
        return Ok(None);
    }
    let unknown = || UnknownAnswer { line: row.line, name: row.name.clone() };
    knowledge.position(&row.name).map(Some).ok_or_else(unknown)
}

fn share(trials: &[Trial], counts: impl Fn(&Trial) -> bool) -> Option<f64> {
    let count = trials.iter().filter(|trial| counts(trial)).count();
    (!trials.is_empty()).then(|| count as f64 / trials.len() as f64)
}
