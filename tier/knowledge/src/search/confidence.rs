//! Decides whether the results of a search are good enough to answer with.

use super::{Hit, Results};

/// Below this relevance, a document shares only a few letters with the question, and is no hit at all.
pub(super) const HIT_RELEVANCE_MIN: f32 = 0.05;
pub(super) const CHOICE_RELEVANCE_MIN: f32 = 0.14;
const ANSWER_RELEVANCE_MIN: f32 = 0.22;
/// If the second hit reaches this share of the first one's score, the customer should choose between them.
const RIVAL_SHARE: f32 = 0.9;
pub(super) const CHOICES: usize = 3;

/// How sure a search is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Confidence {
    /// No article seems to be about the question.
    #[default]
    None,
    /// One of the first three hits may help.
    Choices,
    /// The first hit is close to the question, and clearly better than the second.
    Answer,
}

impl Hit {
    /// Whether it is close enough to be offered to a customer who did not ask for a search.
    pub fn is_worth_offering(&self) -> bool {
        self.relevance >= CHOICE_RELEVANCE_MIN
    }
}

pub(super) fn judge(hits: Vec<Hit>, first_covers_question: bool) -> Results {
    let Some(first) = hits.first() else { return Results::default() };
    let relevance = hits.iter().take(CHOICES).map(|hit| hit.relevance).fold(0.0, f32::max);
    let has_rival = hits.get(1).is_some_and(|second| second.score >= RIVAL_SHARE * first.score);
    let confidence = if first.relevance >= ANSWER_RELEVANCE_MIN && first_covers_question && !has_rival {
        Confidence::Answer
    } else if relevance >= CHOICE_RELEVANCE_MIN {
        Confidence::Choices
    } else {
        Confidence::None
    };
    Results { hits, confidence, relevance }
}
