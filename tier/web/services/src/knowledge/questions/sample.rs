//! Prepares a workspace's recent questions for being searched again, away from the threads that serve requests.

use crate::knowledge::indexes;
use crate::knowledge::insights::masked_text::masked;
use ::knowledge::masking::Rules;
use ::knowledge::search::{Confidence, Hit, Index, Query, Reader, Results};
use articles::insights::questions::{Question, Recent};
use messages::accounts::domains::Domain;
use messages::fair_pool::{Pool, Shares};
use messages::organisation::area::Area;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};
use web_base::api::answers;
use web_base::{Problem, Result, Tier};

/// After this time, older questions are left unchecked.
const TIME_MAX: Duration = Duration::from_secs(5);

static THREADS: Pool = Pool::new(Shares { total: 2, per_account: 1, per_destination: 1 });

answers! {
    /// How many questions a result is based on.
    pub(crate) struct QuestionCoverage {
        checked: usize,
        /// The older ones for which there was no time.
        unchecked: usize,
        /// Whether conversations were left out, because the user may not read them.
        has_hidden: bool,
    }
}

/// The recent questions that a user may read, and the published articles.
pub struct Sample {
    pub(super) index: Arc<Index>,
    /// The newest come first.
    pub(super) questions: Vec<Question>,
    has_hidden: bool,
    masking: Rules,
}

impl Sample {
    /// Calls `check` once for each text, with all the questions that have it, until the time is up.
    pub(super) fn check_each<'a>(&'a self, mut check: impl FnMut(&[&'a Question])) -> QuestionCoverage {
        let key = |question: &'a Question| (question.text.to_lowercase(), &question.language);
        let mut by_text = BTreeMap::<_, Vec<&Question>>::new();
        for question in &self.questions {
            by_text.entry(key(question)).or_default().push(question);
        }
        let started = Instant::now();
        let mut checked = 0;
        for question in self.questions.iter().take_while(|_| started.elapsed() < TIME_MAX) {
            if let Some(repeats) = by_text.remove(&key(question)) {
                check(&repeats);
                checked += repeats.len();
            }
        }
        QuestionCoverage { checked, unchecked: self.questions.len() - checked, has_hidden: self.has_hidden }
    }

    pub(super) fn shown_text(&self, question: &Question) -> String {
        masked(&question.text, &self.masking)
    }
}

fn search(index: &Index, question: &Question, reader: Reader) -> Results {
    index.search(&Query { language: question.language.as_deref(), ..Query::new(&question.text, reader) })
}

/// The public article that a bot would offer first.
pub(super) fn closest(index: &Index, question: &Question) -> Option<Hit> {
    search(index, question, Reader::Customer).hits.into_iter().find(Hit::is_worth_offering)
}

/// The passage that answers a question, if the search by words is sure of one.
pub(super) fn answer(index: &Index, question: &Question, reader: Reader) -> Option<Hit> {
    let results = search(index, question, reader);
    results.hits.into_iter().next().filter(|_| results.confidence == Confidence::Answer)
}

/// Runs `work` on the searches, and on the questions of the conversations in `area`.
pub async fn examine<T: Send + 'static>(
    tier: &Tier,
    domain: &Domain,
    area: Area,
    work: impl FnOnce(Sample) -> T + Send + 'static,
) -> Result<T> {
    crate::knowledge::insights::save(tier, &domain.id).await?;
    let index = indexes::current(tier, &domain.id).await?;
    let masking = articles::models::settings(&tier.store, &domain.id).await?.masking.clone();
    let permit = THREADS.take(&domain.account, &domain.id, 1).await;
    let recent = Recent::load(&tier.store, &domain.id).await?;
    let store = tier.store.clone();
    let examined = tokio::task::spawn_blocking(move || -> Result<T> {
        let _permit = permit;
        let readable = recent.readable_in(&store, &area)?;
        Ok(work(Sample { index, questions: readable.questions, has_hidden: readable.has_hidden, masking }))
    });
    examined.await.map_err(Problem::unavailable)?
}
