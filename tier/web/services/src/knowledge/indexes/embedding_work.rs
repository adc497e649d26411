//! Fetches the embeddings that passages lack. The work goes in rounds, so that workspaces take turns.

use super::{compute, current, passage_hashes};
use crate::knowledge::models::ModelClient;
use ::bots::remote::embeddings::BATCH_MAX;
use ::bots::{Cause, Failure};
use ::knowledge::search::{AnalysedDocument, Embedding, Index, Passage};
use articles::models::embedding_progress::Claim;
use articles::models::{self, ServerKind, embeddings};
use messages::accounts::daily_limits::{self, Kind, Spending};
use messages::accounts::domains;
use std::collections::HashSet;
use std::hash::{BuildHasher, RandomState};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use web_base::{Result, Tier};

const ROUNDS_MAX: u32 = 4;
const ROUNDS_PER_ACCOUNT_MAX: u32 = 2;
const ROUND_MAX: Duration = Duration::from_secs(30);
/// The pause of a workspace whose account has no turn free.
const TURN_PAUSE_MS: i64 = 5_000;
const FAILURE_PAUSE_MS: i64 = 60_000;
/// With this many failed requests in a row, the fault is the server's and not a passage's.
const FAILURES_MAX: usize = 3;

/// How a round ended.
enum Outcome {
    Finished,
    Unfinished,
    Failed(Failure),
}

/// Starts a round for each workspace that is due, as far as this instance has room.
pub(crate) async fn embed_due(tier: Arc<Tier>) -> Result {
    while tier.due.has(|due| due.has_embeddings) {
        let Ok(turn) = tier.limiter.hold(ROUNDS_MAX, "rounds of embeddings", "") else { break };
        let Some(claim) = Claim::take(&tier.store).await? else { break };
        let own = Arc::clone(&tier);
        #[cfg(debug_assertions)]
        let turn = (turn, tier.tracker.start("embeddings", &claim.domain));
        tier.spawn(async move {
            let _turn = turn;
            if let Err(problem) = work(&own, &claim).await {
                tracing::warn!(domain = claim.domain, %problem, "embeddings were not stored, and will be retried");
            }
        });
    }
    Ok(())
}

async fn work(tier: &Tier, claim: &Claim) -> Result {
    let account = domains::get(&tier.store, &claim.domain).await?.account;
    let Ok(_turn) = tier.limiter.hold(ROUNDS_PER_ACCOUNT_MAX, "an account's rounds of embeddings", &account)
    else {
        let tx = tier.store.begin().await?;
        claim.postpone(&tx, TURN_PAUSE_MS, None).await?;
        return Ok(tx.commit().await?);
    };
    let mut round = Round { tier, claim, passages: 0, embedded: 0, has_added: false };
    let outcome = round.run().await?;
    let tx = tier.store.begin().await?;
    match &outcome {
        Outcome::Finished => claim.finish(&tx).await?,
        Outcome::Unfinished => claim.postpone(&tx, 0, None).await?,
        Outcome::Failed(failure) => claim.postpone(&tx, FAILURE_PAUSE_MS, Some(failure)).await?,
    }
    // An interrupted round may have stored the last embeddings without announcing them.
    if round.has_added || matches!(outcome, Outcome::Finished) {
        embeddings::announce(&tx, &claim.domain).await?;
    }
    Ok(tx.commit().await?)
}

/// A passage without an embedding.
struct Missing {
    hash: String,
    document: AnalysedDocument,
    number: usize,
}

/// How the stored embeddings differ from the published passages.
struct Difference {
    passages: usize,
    missing: Vec<Missing>,
    unused: Vec<String>,
}

impl Difference {
    fn between(index: &Index, model: &str, stored: Vec<String>) -> Self {
        let mut unused: HashSet<String> = stored.into_iter().collect();
        let mut seen = HashSet::new();
        let mut missing = Vec::new();
        for document in index.documents() {
            for (number, passage) in document.passages().iter().enumerate() {
                let hash = passage_hashes::hash(model, passage);
                if seen.insert(hash.clone()) && !unused.remove(&hash) {
                    missing.push(Missing { hash, document: document.clone(), number });
                }
            }
        }
        // In a fixed order, passages that the server refuses would gather at the front, and hold up all others.
        let random_order = RandomState::new();
        missing.sort_by_cached_key(|one| random_order.hash_one(&one.hash));
        Self { passages: seen.len(), missing, unused: unused.into_iter().collect() }
    }
}

struct Round<'a> {
    tier: &'a Tier,
    claim: &'a Claim,
    passages: usize,
    embedded: usize,
    has_added: bool,
}

impl Round<'_> {
    async fn run(&mut self) -> Result<Outcome> {
        let (store, domain) = (&self.tier.store, &self.claim.domain);
        // The signal of the change that made this round due may not have arrived yet.
        messages::refresh_caches(store).await?;
        let stored = models::stored(store, domain).await?;
        let client = ModelClient::stored(self.tier, &stored, ServerKind::Embeddings)?;
        let Some((client, model)) = client.zip(stored.settings.embedding_model()) else {
            return Ok(Outcome::Finished);
        };
        let index = current(self.tier, domain).await?;
        let hashes = embeddings::hashes(store, domain).await?;
        let difference = compute(move || Difference::between(&index, &model, hashes)).await?;
        self.passages = difference.passages;
        self.embedded = difference.passages - difference.missing.len();
        if !self.store(&[], &difference.unused).await? {
            return Ok(Outcome::Unfinished);
        }
        self.fetch_all(&client, &difference.missing).await
    }

    /// A failed batch is tried passage by passage, in case it was too much for the server or one text was refused.
    async fn fetch_all(&mut self, client: &ModelClient<'_>, missing: &[Missing]) -> Result<Outcome> {
        let mut ends_at = Instant::now() + ROUND_MAX;
        let mut batches: Vec<&[Missing]> = missing.chunks(BATCH_MAX).collect();
        let mut outcome = Outcome::Finished;
        let mut failures = 0;
        while let Some(batch) = batches.pop() {
            self.tier.load.yield_to_conversations().await;
            if !self.spend(batch.len()).await? {
                return Ok(Outcome::Failed(Cause::DailyLimit.into()));
            }
            let passages: Vec<&Passage> =
                batch.iter().map(|one| &one.document.passages()[one.number]).collect();
            let fetched = client.embed_passages(&passages).await;
            failures = if fetched.is_ok() { 0 } else { failures + 1 };
            let mut added = Vec::new();
            match fetched {
                Ok(fetched) => added.extend(batch.iter().map(|one| one.hash.clone()).zip(fetched)),
                Err(failure) if failures >= FAILURES_MAX || failure.cause == Cause::RateLimited => {
                    return Ok(Outcome::Failed(failure));
                }
                Err(_) if batch.len() > 1 => batches.extend(batch.chunks(1)),
                Err(failure) => outcome = Outcome::Failed(failure),
            }
            // The round's time counts from its first success, so that a slow server still gets somewhere.
            if !self.has_added {
                ends_at = Instant::now() + ROUND_MAX;
            }
            if !self.store(&added, &[]).await? || Instant::now() >= ends_at {
                return Ok(Outcome::Unfinished);
            }
        }
        Ok(outcome)
    }

    async fn spend(&self, count: usize) -> Result<bool> {
        let domain = &self.claim.domain;
        let spending = Spending {
            subject: domain,
            domain,
            kind: Kind::PassageEmbeddings,
            customers: &[],
            amount: count as i64,
        };
        Ok(daily_limits::spend_now(&self.tier.store, spending).await?)
    }

    /// Returns false if the claim is lost, as after a change of the settings.
    async fn store(&mut self, added: &[(String, Embedding)], unused: &[String]) -> Result<bool> {
        let tx = self.tier.store.begin().await?;
        if !self.claim.renew(&tx, self.passages, self.embedded + added.len()).await? {
            return Ok(false);
        }
        embeddings::add(&tx, &self.claim.domain, added).await?;
        for hashes in unused.chunks(embeddings::HASHES_MAX) {
            embeddings::remove(&tx, &self.claim.domain, hashes).await?;
        }
        tx.commit().await?;
        self.embedded += added.len();
        self.has_added |= !added.is_empty();
        Ok(true)
    }
}
