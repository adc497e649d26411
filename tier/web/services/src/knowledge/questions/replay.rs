//! Searches recent questions with and without a draft, and lists the answers that differ.

use super::sample::{QuestionCoverage, Sample, answer};
use ::knowledge::search::{AnalysedDocument, Audience, Document, Index, Reader};
use articles::insights::questions::Question;
use std::cmp::Reverse;
use web_base::api::answers;

const EXAMPLES_MAX: usize = 20;
const QUOTE_CHARACTERS_MAX: usize = 600;

answers! {
    pub struct ArticleReplay {
        coverage: QuestionCoverage,
        /// Whether it compares what agents find, because customers cannot read the article.
        is_for_staff: bool,
        newly_answered: AnswerChanges,
        changed: AnswerChanges,
        no_longer_answered: AnswerChanges,
    }

    #[derive(Default)]
    struct AnswerChanges {
        /// The number of questions, with their repeats.
        count: usize,
        /// The most frequent ones.
        examples: Vec<AnswerChange>,
    }

    struct AnswerChange {
        question: String,
        count: usize,
        before: Option<ReplayedAnswer>,
        after: Option<ReplayedAnswer>,
    }

    #[derive(PartialEq)]
    struct ReplayedAnswer {
        article: i64,
        title: String,
        quote: String,
    }
}

pub fn replay(sample: &Sample, draft: Document) -> ArticleReplay {
    let published = sample.index.get(draft.id, &draft.language);
    let is_public_now = published.is_some_and(|published| published.document().audience == Audience::Public);
    let is_for_staff = draft.audience == Audience::Staff && !is_public_now;
    let reader = if is_for_staff { Reader::Staff } else { Reader::Customer };
    let with_draft = sample.index.with_document(AnalysedDocument::new(draft));

    let [mut newly_answered, mut changed, mut no_longer_answered] = <[AnswerChanges; 3]>::default();
    let coverage = sample.check_each(|repeats| {
        let question = repeats[0];
        let before = quoted_answer(&sample.index, question, reader);
        let after = quoted_answer(&with_draft, question, reader);
        let changes = match (&before, &after) {
            _ if before == after => return,
            (None, _) => &mut newly_answered,
            (_, None) => &mut no_longer_answered,
            _ => &mut changed,
        };
        changes.add(AnswerChange {
            question: sample.shown_text(question),
            count: repeats.len(),
            before,
            after,
        });
    });
    ArticleReplay { coverage, is_for_staff, newly_answered, changed, no_longer_answered }
}

fn quoted_answer(index: &Index, question: &Question, reader: Reader) -> Option<ReplayedAnswer> {
    let hit = answer(index, question, reader)?;
    let quote = hit.quote(&question.text, QUOTE_CHARACTERS_MAX);
    Some(ReplayedAnswer { article: hit.id, title: hit.title, quote })
}

impl AnswerChanges {
    fn add(&mut self, change: AnswerChange) {
        self.count += change.count;
        self.examples.push(change);
        self.examples.sort_by_key(|example| Reverse(example.count));
        self.examples.truncate(EXAMPLES_MAX);
    }
}
