//! Turns scores into a decision: answer, offer choices, or hand over.

use crate::Strictness;

/// The most answers that are offered as choices.
const OFFERED_MAX: usize = 3;

/// An answer's fit for a question.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Scored {
    /// The index among the bot's answers.
    pub answer: usize,
    /// About 0 for an unrelated question, and about 1 for one of its examples.
    pub score: f32,
}

/// What the bot does with a question.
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
#[allow(missing_docs)]
pub struct Ranking {
    pub scored: Vec<Scored>,
    /// The minimum score of an answer at normal strictness.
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

    /// Decides what to do. The bot is unsure when the second answer is close, or the best is barely above the
    /// threshold.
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
