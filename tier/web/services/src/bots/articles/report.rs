//! How a bot came to its answer from articles. Only an administrator's test shows it.

use ::bots::Failure;
use ::knowledge::search::Hit;
use ::knowledge::support::{Reason, Rejection};
use serde::Serialize;

#[derive(Debug, Serialize, ts_rs::TS)]
#[ts(rename = "BotArticleReport")]
pub struct ArticleReport {
    /// The passages that fit the question, the best first.
    sources: Vec<Source>,
    /// Absent unless the bot wanted the model to write.
    writing: Option<Writing>,
}

#[derive(Debug, Serialize, ts_rs::TS)]
#[ts(rename = "BotSource")]
struct Source {
    title: String,
    passage: String,
    /// Whether the reply quotes or cites it.
    is_used: bool,
}

/// What came of asking the model.
#[derive(Debug, Serialize, ts_rs::TS)]
#[serde(tag = "outcome", rename_all = "snake_case")]
#[ts(rename = "BotWriting")]
pub(super) enum Writing {
    /// `cited` has indexes of the sources.
    Accepted {
        text: String,
        cited: Vec<usize>,
    },
    Rejected {
        text: String,
        rejection: Rejection,
    },
    Failed {
        failure: Failure,
    },
    SwitchedOff,
    BudgetUsedUp,
}

impl ArticleReport {
    pub(super) fn new(hits: &[Hit], used: &[&Hit], writing: Option<Writing>) -> Self {
        let source = |hit: &Hit| Source {
            title: hit.title.clone(),
            passage: hit.passage.text.clone(),
            is_used: used.iter().any(|used| used.id == hit.id),
        };
        Self { sources: hits.iter().map(source).collect(), writing }
    }
}

impl Writing {
    /// Whether the model says that the passages do not answer the question.
    pub(super) fn has_declined(&self) -> bool {
        matches!(self, Self::Rejected { rejection, .. } if rejection.reason == Reason::NoAnswer)
    }

    /// Its name in metrics.
    pub(super) fn word(&self) -> &'static str {
        match self {
            Self::Accepted { .. } => "accepted",
            Self::Rejected { .. } if self.has_declined() => "declined",
            Self::Rejected { .. } => "rejected",
            Self::Failed { .. } => "failed",
            Self::SwitchedOff | Self::BudgetUsedUp => "not_asked",
        }
    }
}
