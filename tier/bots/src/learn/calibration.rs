//! Calibrates a bot's score threshold by cross-validation on its own examples.
//!
//! The scores of out-of-scope questions grow with the numbers of answers and examples. All scores also depend on the
//! language and on the length of questions, which trials with the bot's own examples measure. The constants were fitted
//! to bots of 1 to 150 answers, with 3 to 100 examples each, that were drawn from CLINC150.

use super::svm::{self, Sample};

/// The number of cross-validation folds.
const FOLDS: usize = 5;
/// The most trials per bot. Each costs as much as training one answer.
const TRIALS_MAX: usize = 30;
/// The weight of the trials against the fitted curve. Examples by one author are more alike than customers' questions.
const TRIALS_WEIGHT: f32 = 0.6;

/// The score below which a question is handed over.
pub(super) fn threshold(samples: &[&Sample], answer_count: usize, dimensions: usize) -> f32 {
    let answers = answer_count.max(1) as f32;
    let examples = samples.iter().filter(|sample| sample.answer.is_some()).count() as f32;
    let examples_each = (examples / answers).clamp(1.0, 200.0);
    // Five of six out-of-scope questions score less.
    let usual_threshold = 0.068 + 0.017 * answers.ln() + 0.043 * examples_each.ln();
    // Half of the examples that are held back score more.
    let usual_median = 0.12 + 0.16 * examples_each.ln();

    let mut scores = held_back_scores(samples, answer_count, dimensions);
    scores.sort_by(f32::total_cmp);
    let median = scores.get(scores.len() / 2).copied().unwrap_or(usual_median);
    let level = (median / usual_median).clamp(0.25, 1.5);
    let weight = TRIALS_WEIGHT * scores.len() as f32 / (scores.len() + FOLDS) as f32;
    usual_threshold * (1.0 + weight * (level - 1.0))
}

/// The scores of examples for their own answer, when it is learned without them.
fn held_back_scores(samples: &[&Sample], answer_count: usize, dimensions: usize) -> Vec<f32> {
    let all_trials = answer_count * FOLDS;
    let trials = all_trials.min(TRIALS_MAX);
    let mut scores = Vec::new();
    for trial in 0..trials {
        let answer = trial * answer_count / trials;
        let (own, mut learned): (Vec<&Sample>, Vec<&Sample>) =
            samples.iter().partition(|sample| sample.answer == Some(answer));
        let folds = if trials == all_trials { FOLDS } else { FOLDS.min(own.len()) };
        let mut held_back = Vec::new();
        for (at, sample) in own.iter().enumerate() {
            if at % folds == trial % folds { &mut held_back } else { &mut learned }.push(*sample);
        }
        if !held_back.is_empty() && held_back.len() < own.len() {
            let weights = svm::learn(&learned, answer, dimensions);
            scores.extend(held_back.iter().map(|sample| svm::dot(&weights, &sample.vector)));
        }
    }
    scores
}
