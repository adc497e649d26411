//! Groups the recent questions that no public article answers.

use super::sample::{QuestionCoverage, Sample, answer, closest};
use ::knowledge::grouping;
use ::knowledge::search::Reader;
use articles::insights::questions::{Question, Source};
use std::collections::{BTreeMap, BTreeSet};
use web_base::api::answers;

const GROUPS_MAX: usize = 100;
const EXAMPLES_MAX: usize = 5;

answers! {
    pub struct MissingArticles {
        coverage: QuestionCoverage,
        /// The largest groups, in order.
        groups: Vec<MissingArticle>,
        /// The number of all groups.
        total: usize,
    }

    struct MissingArticle {
        /// Different wordings, starting with the most typical one.
        examples: Vec<String>,
        /// The language of the first example, if it is known.
        language: Option<String>,
        count: usize,
        sources: BTreeMap<Source, usize>,
        last_asked_at: i64,
        /// They identify its questions when it is dismissed.
        fingerprints: BTreeSet<String>,
        /// It may only lack the customers' words.
        closest: Option<ClosestArticle>,
    }

    struct ClosestArticle {
        id: i64,
        title: String,
    }
}

/// `is_listed` chooses the questions by their fingerprints.
pub fn missing(
    mut sample: Sample,
    fingerprint: impl Fn(&Question) -> String,
    is_listed: impl Fn(&str) -> bool,
) -> MissingArticles {
    sample.questions.retain(|question| !question.was_answered && is_listed(&fingerprint(question)));
    let mut unanswered: Vec<&Question> = Vec::new();
    let coverage = sample.check_each(|repeats| {
        if answer(&sample.index, repeats[0], Reader::Customer).is_none() {
            unanswered.extend_from_slice(repeats);
        }
    });
    let words: Vec<_> = unanswered.iter().map(|question| &question.words).collect();
    let all_groups = grouping::group(&words);
    let groups = all_groups.iter().take(GROUPS_MAX).map(|positions| {
        let questions: Vec<&Question> = positions.iter().map(|position| unanswered[*position]).collect();
        describe(&sample, &questions, &fingerprint)
    });
    MissingArticles { coverage, groups: groups.collect(), total: all_groups.len() }
}

fn describe(
    sample: &Sample,
    questions: &[&Question],
    fingerprint: impl Fn(&Question) -> String,
) -> MissingArticle {
    let mut sources = BTreeMap::new();
    for question in questions {
        *sources.entry(question.source).or_default() += 1;
    }
    let mut seen = BTreeSet::new();
    let texts = questions.iter().map(|question| sample.shown_text(question));
    MissingArticle {
        examples: texts.filter(|text| seen.insert(text.to_lowercase())).take(EXAMPLES_MAX).collect(),
        language: questions[0].language.clone(),
        count: questions.len(),
        sources,
        last_asked_at: questions.iter().map(|question| question.asked_at).max().unwrap_or_default(),
        fingerprints: questions.iter().copied().map(fingerprint).collect(),
        closest: closest(&sample.index, questions[0])
            .map(|hit| ClosestArticle { id: hit.id, title: hit.title }),
    }
}
