//! How far the reviewers of a calibration agree.

use super::reviews::Review;
use super::scoring::Answer;

/// The range of the answers to one question.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
pub struct QuestionSpread {
    /// The fewest points; absent if no reviewer gave any.
    pub lowest: Option<i64>,
    /// The most points.
    pub highest: Option<i64>,
    /// Whether all gave the same answer, which may be "not applicable".
    pub is_agreed: bool,
}

/// The spread of each question among some submitted reviews.
#[must_use]
pub fn by_question(submitted: &[&Review], questions: usize) -> Vec<QuestionSpread> {
    let spread = |position: usize| {
        let answers: Vec<&Answer> =
            submitted.iter().filter_map(|review| review.answers.get(position)).collect();
        let points = answers.iter().filter_map(|answer| answer.points);
        QuestionSpread {
            lowest: points.clone().min(),
            highest: points.max(),
            is_agreed: answers.windows(2).all(|pair| pair[0] == pair[1]),
        }
    };
    (0..questions).map(spread).collect()
}

/// The difference between the highest and the lowest score.
#[must_use]
pub fn score_spread(submitted: &[&Review]) -> Option<i64> {
    let scores = submitted.iter().filter_map(|review| review.score);
    Some(scores.clone().max()? - scores.min()?)
}
