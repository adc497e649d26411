//! Gathers counts and questions in memory, and stores them in batches.

use super::masked_text::masked;
use super::metrics::Metrics;
use super::{BotQuestion, Event, day_at};
use crate::knowledge::Knowledge;
use articles::insights::bot_questions;
use articles::insights::counts::{self, Counts};
use articles::insights::searches::{self, Search};
use messages::accounts::domains;
use messages::{Store, Tx};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use web_base::{Result, Tier};

/// Limits of one workspace's batch. Further questions and searches are only counted.
const COUNTS_MAX: usize = 20_000;
const QUESTIONS_MAX: usize = 200;
const SEARCHES_MAX: usize = 100;

const SEARCH_CHARACTERS_MAX: usize = 200;

#[derive(Default)]
struct Batch {
    /// Decides the day of its counts.
    started_at: i64,
    counts: Counts,
    questions: Vec<BotQuestion>,
    searches: Vec<Search>,
}

/// The batches of each workspace.
#[derive(Default)]
pub struct Recorder {
    gathering: Mutex<BTreeMap<String, Batch>>,
    /// A batch stays here while it is written, so that it outlasts a failure or a cancelled request.
    saving: tokio::sync::Mutex<BTreeMap<String, Batch>>,
    metrics: Metrics,
}

impl Recorder {
    fn gathering(&self) -> MutexGuard<'_, BTreeMap<String, Batch>> {
        self.gathering.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn change_batch(tier: &Tier, domain: &str, change: impl FnOnce(&mut Batch)) {
    let new_batch = || Batch { started_at: tier.store.now(), ..Batch::default() };
    change(tier.state::<Knowledge>().recorder.gathering().entry(domain.to_owned()).or_insert_with(new_batch));
}

/// Counts an event.
pub fn record(tier: &Tier, domain: &str, event: Event) {
    let metrics = &tier.state::<Knowledge>().recorder.metrics;
    metrics.count(event);
    change_batch(tier, domain, |batch| {
        if batch.counts.row_count() < COUNTS_MAX {
            batch.counts.add(event, 1);
        } else {
            metrics.count_dropped();
        }
    });
}

/// Counts a question that a bot looked up, and keeps a reference to its message.
pub fn note_question(tier: &Tier, domain: &str, question: BotQuestion) {
    record(tier, domain, Event::AskedBot { is_answered: question.is_answered });
    let question = BotQuestion { language: language_code(&question.language), ..question };
    change_batch(tier, domain, |batch| {
        if batch.questions.len() < QUESTIONS_MAX {
            batch.questions.push(question);
        }
    });
}

/// Counts a search that a visitor submitted, and keeps its text, which is masked before it is stored.
pub fn note_search(tier: &Tier, domain: &str, text: &str, language: &str, is_answered: bool) {
    record(tier, domain, Event::Searched { is_answered });
    // Cutting a text could leave a part of something that masking no longer recognises.
    if text.chars().count() > SEARCH_CHARACTERS_MAX {
        return;
    }
    let language = language_code(language);
    let search = Search { text: text.to_owned(), language, is_answered, asked_at: tier.store.now() };
    change_batch(tier, domain, |batch| {
        if batch.searches.len() < SEARCHES_MAX {
            batch.searches.push(search);
        }
    });
}

/// A visitor's browser may send anything as its language.
fn language_code(given: &str) -> String {
    articles::library::language_code(given).unwrap_or_default()
}

/// Stores what this instance has gathered. A failure in one workspace does not stop the others.
pub async fn save_all(tier: Arc<Tier>) -> Result {
    let recorder = &tier.state::<Knowledge>().recorder;
    let mut domains: BTreeSet<String> = recorder.saving.lock().await.keys().cloned().collect();
    domains.extend(recorder.gathering().keys().cloned());
    let mut outcome = Ok(());
    for domain in domains {
        outcome = outcome.and(save(&tier, &domain).await);
    }
    outcome
}

/// Stores what this instance has gathered for one workspace.
pub async fn save(tier: &Tier, domain: &str) -> Result {
    let recorder = &tier.state::<Knowledge>().recorder;
    let mut saving = recorder.saving.lock().await;
    // An earlier attempt may have left its batch.
    save_batch(&tier.store, domain, &mut saving).await?;
    saving.extend(recorder.gathering().remove_entry(domain));
    save_batch(&tier.store, domain, &mut saving).await
}

async fn save_batch(store: &Store, domain: &str, saving: &mut BTreeMap<String, Batch>) -> Result {
    let Some(batch) = saving.get(domain) else { return Ok(()) };
    let tx = write(store, domain, batch).await?;
    // A commit that fails may still have taken effect, and nothing may be counted twice.
    saving.remove(domain);
    Ok(tx.commit().await?)
}

async fn write(store: &Store, domain: &str, batch: &Batch) -> Result<Tx> {
    let day = day_at(&domains::get(store, domain).await?, batch.started_at)?;
    let settings = articles::models::settings(store, domain).await?;
    let mut masked_searches = batch.searches.clone();
    for search in &mut masked_searches {
        search.text = masked(&search.text, &settings.masking);
    }
    let tx = store.begin().await?;
    counts::add(&tx, domain, &day, &batch.counts).await?;
    bot_questions::add(&tx, domain, &batch.questions).await?;
    searches::add(store, &tx, domain, &masked_searches).await?;
    Ok(tx)
}
