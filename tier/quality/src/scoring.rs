//! Questions, answers, and the score that follows from them.

use messages::base::limits;
use messages::{Error, Result};
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;

/// The highest weight of a question.
pub const WEIGHT_MAX: i64 = 100;
/// The top of the longest scale.
pub const POINTS_MAX: i64 = 10;
/// Every scale divides this number, so shares of a question add up without rounding.
const COMMON_SCALE: i64 = 2_520;

const _: () = {
    let mut scale = 1;
    while scale <= POINTS_MAX {
        assert!(COMMON_SCALE % scale == 0);
        scale += 1;
    }
};

/// A question of a scorecard.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ScorecardQuestion")]
pub struct Question {
    /// The heading that it stands under; optional.
    pub section: String,
    /// What the reviewer is asked.
    pub text: String,
    /// How to answer it; optional.
    pub guidance: String,
    /// Its share of the score, relative to the other weights.
    pub weight: i64,
    /// The top of its scale, which starts at 0. With 1, the answer is yes or no.
    pub points_max: i64,
    /// Whether a reviewer may leave it out of the score.
    pub allows_not_applicable: bool,
    /// Whether 0 points make the whole score 0.
    pub is_critical: bool,
}

/// The answer to a question. The default is no answer.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "ReviewAnswer")]
pub struct Answer {
    /// Yes is 1, and no is 0.
    pub points: Option<i64>,
    /// If so, it has no points.
    pub is_not_applicable: bool,
}

/// The result of a complete review.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Score {
    /// Rounded to a whole number, with halves going up.
    pub percent: i64,
    /// Whether the rounded score reaches the pass mark without a critical failure.
    pub is_passed: bool,
    /// Whether a critical question has 0 points.
    pub has_critical_failure: bool,
}

impl Answer {
    /// The question does not apply to this conversation.
    pub const NOT_APPLICABLE: Self = Self { points: None, is_not_applicable: true };

    /// An answer on the question's scale.
    #[must_use]
    pub const fn points(points: i64) -> Self {
        Self { points: Some(points), is_not_applicable: false }
    }

    fn fits(self, question: &Question) -> bool {
        match self.points {
            Some(points) => !self.is_not_applicable && (0..=question.points_max).contains(&points),
            None => !self.is_not_applicable || question.allows_not_applicable,
        }
    }
}

/// Refuses a number outside its range.
pub(super) fn check_range(what: &str, number: i64, range: RangeInclusive<i64>) -> Result {
    if range.contains(&number) {
        return Ok(());
    }
    let (min, max) = range.into_inner();
    Err(Error::invalid(wording!(
        "quality_out_of_range",
        "the {what} must be between {min} and {max}",
        what,
        min,
        max
    )))
}

/// One answer for each question, some of which may be missing. It refuses an answer that its question does not offer.
pub fn checked(questions: &[Question], answers: &[Answer]) -> Result<Vec<Answer>> {
    limits::count("answers", answers.len(), questions.len())?;
    if let Some(position) =
        answers.iter().zip(questions).position(|(answer, question)| !answer.fits(question))
    {
        let number = position + 1;
        return Err(Error::invalid(wording!(
            "review_bad_answer",
            "question {number} does not offer this answer: choose another",
            number
        )));
    }
    let mut answers = answers.to_vec();
    answers.resize(questions.len(), Answer::default());
    Ok(answers)
}

/// The weighted share of the points, among the questions that apply. Every question must be answered.
pub fn score(questions: &[Question], pass_mark: i64, answers: &[Answer]) -> Result<Score> {
    let answers = checked(questions, answers)?;
    if let Some(position) = answers.iter().position(|answer| *answer == Answer::default()) {
        let number = position + 1;
        return Err(Error::invalid(wording!("review_incomplete", "answer question {number} first", number)));
    }
    let (mut earned, mut possible, mut has_critical_failure) = (0, 0, false);
    for (question, answer) in questions.iter().zip(answers) {
        let Some(points) = answer.points else { continue };
        earned += question.weight * points * (COMMON_SCALE / question.points_max);
        possible += question.weight * COMMON_SCALE;
        has_critical_failure |= question.is_critical && points == 0;
    }
    if has_critical_failure {
        return Ok(Score { percent: 0, is_passed: false, has_critical_failure });
    }
    if possible == 0 {
        return Err(Error::invalid(wording!(
            "review_nothing_applies",
            "no question with a weight applies, so there is no score: answer at least one"
        )));
    }
    let percent = (200 * earned + possible) / (2 * possible);
    Ok(Score { percent, is_passed: percent >= pass_mark, has_critical_failure })
}

#[cfg(test)]
mod tests {
    use super::*;

    const SKIPPED: Answer = Answer::NOT_APPLICABLE;

    fn question(weight: i64, points_max: i64) -> Question {
        Question { weight, points_max, allows_not_applicable: true, ..Question::default() }
    }

    fn critical(weight: i64, points_max: i64) -> Question {
        Question { is_critical: true, ..question(weight, points_max) }
    }

    fn refusal(questions: &[Question], answers: &[Answer]) -> &'static str {
        match score(questions, 80, answers) {
            Err(Error::Invalid(wording)) => wording.code,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_score_is_the_weighted_share_of_the_points() {
        let points = Answer::points;
        let table = [
            ([question(1, 1), question(1, 1)], [points(1), points(1)], (100, true, false)),
            ([question(1, 1), question(1, 1)], [points(0), points(0)], (0, false, false)),
            ([question(4, 1), question(1, 1)], [points(1), points(0)], (80, true, false)),
            ([question(1, 3), question(1, 7)], [points(2), points(5)], (69, false, false)),
            ([question(1, 1), question(7, 1)], [points(1), points(0)], (13, false, false)),
            // 79.5 is shown as 80, so it passes.
            ([question(59, 1), question(41, 2)], [points(1), points(1)], (80, true, false)),
            ([question(9, 1), question(1, 4)], [SKIPPED, points(3)], (75, false, false)),
            ([question(9, 1), critical(1, 1)], [points(1), points(0)], (0, false, true)),
            ([question(9, 1), critical(0, 1)], [points(1), points(1)], (100, true, false)),
            ([question(1, 1), critical(1, 5)], [points(1), points(1)], (60, false, false)),
            ([question(1, 1), critical(1, 1)], [points(1), SKIPPED], (100, true, false)),
            ([question(1, 1), critical(0, 1)], [SKIPPED, points(0)], (0, false, true)),
        ];
        for (questions, answers, (percent, is_passed, has_critical_failure)) in table {
            let expected = Score { percent, is_passed, has_critical_failure };
            assert_eq!(score(&questions, 80, &answers), Ok(expected), "{questions:?} {answers:?}");
        }
    }

    #[test]
    fn a_critical_failure_fails_even_with_a_pass_mark_of_zero() {
        assert!(!score(&[critical(1, 1)], 0, &[Answer::points(0)]).unwrap().is_passed);
    }

    #[test]
    fn answers_must_be_complete_and_on_their_scales() {
        let required = [Question { allows_not_applicable: false, ..question(1, 5) }];
        assert_eq!(refusal(&required, &[]), "review_incomplete");
        assert_eq!(refusal(&required, &[Answer::points(6)]), "review_bad_answer");
        assert_eq!(refusal(&required, &[Answer::points(-1)]), "review_bad_answer");
        assert_eq!(refusal(&required, &[SKIPPED]), "review_bad_answer");
        assert_eq!(refusal(&required, &[Answer::points(1); 2]), "too_many");
        assert_eq!(refusal(&[question(1, 1)], &[Answer { points: Some(1), ..SKIPPED }]), "review_bad_answer");
        assert_eq!(refusal(&[question(1, 1)], &[SKIPPED]), "review_nothing_applies");
    }
}
