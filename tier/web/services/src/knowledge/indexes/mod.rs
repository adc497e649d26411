//! The search index of each workspace, in this instance's memory.
//!
//! A search waits until the index has the current revision of the articles, so one that was unpublished or reserved
//! for staff is never found again. New embeddings only improve the order, so they are loaded in the background.

mod cache;
mod embedding_work;
mod loaded;
mod loading;
mod metrics;
mod passage_hashes;

pub use super::models::questions::Asker;
pub(crate) use embedding_work::embed_due;

use self::cache::Cache;
use self::loaded::Loaded;
use self::loading::Loader;
use self::metrics::Metrics;
use super::models::questions;
use crate::knowledge::Knowledge;
use ::knowledge::search::{Index, Query, Reader, Results};
use articles::{library, models};
use messages::accounts::domains;
use messages::fair_pool::{Pool, Shares};
use std::sync::Arc;
use tokio::time::Instant;
use web_base::{Problem, Result, Tier};

/// The searches that are computed at once. Customers and staff are separate destinations.
static SEARCHES: Pool = Pool::new(Shares { total: 12, per_account: 8, per_destination: 4 });
/// The searches of an account's customers, or of its staff, that may be in progress or waiting.
const SEARCHES_MAX: u32 = 1_024;

#[derive(Default)]
pub(crate) struct Indexes {
    metrics: Arc<Metrics>,
}

/// Searches by words, and also by meaning if the workspace's embedding server responds in time.
pub async fn search(tier: &Tier, domain: &str, query: Query<'_>, asker: Asker<'_>) -> Result<Results> {
    let stored = models::stored(&tier.store, domain).await?;
    if stored.settings.embeddings.is_none() || !up_to_date(tier, domain).await?.has_embeddings_of(&stored) {
        return search_by_words(tier, domain, query).await;
    }
    let account = domains::get(&tier.store, domain).await?.account;
    let texts = [query.question, query.previous_question.unwrap_or_default()];
    let embeddings = Box::pin(questions::embed(tier, &account, &stored, &texts, asker)).await;
    let embedding = embeddings[0].as_ref();
    let previous_embedding = embedding.and(embeddings[1].as_ref());
    rank(tier, domain, Query { embedding, previous_embedding, ..query }).await
}

/// Searches without a request to any server.
pub async fn search_by_words(tier: &Tier, domain: &str, query: Query<'_>) -> Result<Results> {
    rank(tier, domain, Query { embedding: None, previous_embedding: None, ..query }).await
}

/// The index of all published articles, including those for staff.
pub async fn current(tier: &Tier, domain: &str) -> Result<Arc<Index>> {
    up_to_date(tier, domain).await?.index()
}

async fn rank(tier: &Tier, domain: &str, query: Query<'_>) -> Result<Results> {
    let began = Instant::now();
    let account = domains::get(&tier.store, domain).await?.account;
    let readers = match query.reader {
        Reader::Customer => "customers",
        Reader::Staff => "staff",
    };
    let _place = tier.limiter.hold(SEARCHES_MAX, "searches", &format!("{account} {readers}"))?;
    let index = current(tier, domain).await?;
    if index.is_empty() {
        return Ok(Results::default());
    }

    let Query { reader, limit, .. } = query;
    let question = query.question.to_owned();
    let previous_question = query.previous_question.map(str::to_owned);
    let language = query.language.map(str::to_owned);
    let (embedding, previous_embedding) = (query.embedding.cloned(), query.previous_embedding.cloned());
    let turn = SEARCHES.take(&account, readers, 1).await;
    let results = compute(move || {
        let _turn = turn;
        index.search(&Query {
            question: &question,
            previous_question: previous_question.as_deref(),
            reader,
            language: language.as_deref(),
            embedding: embedding.as_ref(),
            previous_embedding: previous_embedding.as_ref(),
            limit,
        })
    });
    let results = results.await?;
    tier.state::<Knowledge>().indexes.metrics.count_search(query.embedding.is_some(), began);
    Ok(results)
}

async fn up_to_date(tier: &Tier, domain: &str) -> Result<Arc<Loaded>> {
    let revision = library::revision(&tier.store, domain).await?;
    if revision == 0 {
        return Ok(Arc::default());
    }
    let account = domains::get(&tier.store, domain).await?.account;
    let cache = tier.store.memory::<Cache>();
    let cached = || cache.indexes().get(domain).filter(|loaded| loaded.revision >= revision);
    if let Some(loaded) = cached() {
        let stored = models::stored(&tier.store, domain).await?;
        if loaded.has_outdated_embeddings(&stored)
            && let Ok(lock) = cache.loading_lock(domain).try_lock_owned()
        {
            Loader::new(tier, &account, domain).start(lock);
        }
        return Ok(loaded);
    }
    let lock = cache.loading_lock(domain).lock_owned().await;
    match cached() {
        Some(loaded) => Ok(loaded),
        None => Loader::new(tier, &account, domain).start(lock).await.map_err(stopped)?,
    }
}

/// Runs a calculation off the threads that serve requests.
async fn compute<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Result<T> {
    tokio::task::spawn_blocking(work).await.map_err(stopped)
}

fn stopped(_: tokio::task::JoinError) -> Problem {
    Problem::unavailable("the search was interrupted: try again")
}
