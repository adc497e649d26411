//! The step from scores to an answer, an offer of choices, or a hand-over.

use crate::Strictness;

/// Answers among the choices.
const OFFERED_MAX: usize = 3;

/// An answer's fit for a question.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Scored {
    /// Its place among the bot's answers.
    pub answer: usize,
    /// About 0 for an unrelated question, and about 1 for one of its examples.
    pub score: f32,
}

/// The bot's course for a question.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Decision {
    /// It gives this answer.
    Answer(usize),
    /// It lets the customer choose among these.
    Offer(Vec<usize>),
    /// It leaves the question to a person.
    HandOver,
}

/// All answers, the best first.
#[derive(Debug, Clone)]
pub struct Ranking {
    /// The answers.
    pub scored: Vec<Scored>,
    /// The least score of an answer, at the normal strictness.
    threshold: f32,
    /// The lead that a sure answer needs, as a share of the threshold.
    doubt: f32,
}

impl Ranking {
    pub(super) fn of(scores: Vec<f32>, threshold: f32, doubt: f32) -> Self {
        let mut scored: Vec<Scored> =
            scores.into_iter().enumerate().map(|(answer, score)| Scored { answer, score }).collect();
        scored.sort_by(|one, other| other.score.total_cmp(&one.score));
        Self { scored, threshold, doubt }
    }

    /// The score below which the bot hands over.
    #[must_use]
    pub fn threshold(&self, strictness: Strictness) -> f32 {
        self.threshold * factor(strictness)
    }

    /// The bot's course. It is unsure when the best answer has a close rival, or is barely above the threshold.
    #[must_use]
    pub fn decide(&self, strictness: Strictness) -> Decision {
        let threshold = self.threshold(strictness);
        let Some(best) = self.scored.first().filter(|best| best.score >= threshold) else {
            return Decision::HandOver;
        };
        let lead = self.doubt * threshold;
        let has_rival = self.scored.get(1).is_some_and(|next| best.score - next.score < lead);
        if !has_rival && best.score >= threshold + lead / 2.0 {
            return Decision::Answer(best.answer);
        }
        let near = self.scored.iter().take(OFFERED_MAX).filter(|one| one.score >= threshold / 2.0);
        Decision::Offer(near.map(|one| one.answer).collect())
    }
}

fn factor(strictness: Strictness) -> f32 {
    match strictness {
        Strictness::Loosest => 0.6,
        Strictness::Loose => 0.8,
        Strictness::Normal => 1.0,
        Strictness::Strict => 1.25,
        Strictness::Strictest => 1.5,
    }
}
