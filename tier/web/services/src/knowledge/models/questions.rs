//! The embeddings of questions. A search works without them, so every limit and failure here just leaves them out.

use super::ModelClient;
use crate::knowledge::Knowledge;
use ::bots::Cause;
use ::knowledge::masking::Masker;
use ::knowledge::search::Embedding;
use articles::models::{ServerKind, Stored};
use futures::FutureExt;
use messages::fair_pool::{Pool, Shares};
use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::Instant;
use web_base::http::Rate;
use web_base::{Result, Tier};

/// The requests in progress. None waits for a turn.
static REQUESTS: Pool = Pool::new(Shares { total: 256, per_account: 128, per_destination: 64 });
const TIME_MAX: Duration = Duration::from_millis(1_500);
/// A server that has failed is left alone for at least this long, so that not every search waits for it.
const PAUSE: Duration = Duration::from_secs(10);
const FAILED: &str = "failed embedding server";
const CHARACTERS_MAX: usize = 500;
const CACHED_MAX: usize = 4_096;

const ONE_VISITOR: Rate = Rate(20, "embeddings for this visitor");
const ALL_VISITORS: Rate = Rate(300, "embeddings for visitors");
const BOTS: Rate = Rate(6_000, "embeddings for bots");
const STAFF: Rate = Rate(12_000, "embeddings for staff");

/// Who searches. Each kind has a rate of its own, so that anonymous visitors cannot use up that of agents.
#[derive(Clone, Copy)]
pub enum Asker<'a> {
    Staff,
    Bot,
    Visitor { network_address: &'a str },
}

impl Asker<'_> {
    fn admit(self, tier: &Tier, account: &str) -> Result {
        match self {
            Self::Staff => tier.limiter.take(STAFF, account),
            Self::Bot => tier.limiter.take(BOTS, account),
            Self::Visitor { network_address } => {
                tier.limiter.take(ONE_VISITOR, &format!("{account} {network_address}"))?;
                tier.limiter.take(ALL_VISITORS, account)
            }
        }
    }
}

/// Recent embeddings by a fingerprint of the question, whose text is not kept.
#[derive(Default)]
pub(super) struct Cache(Mutex<Generations>);

/// When the newer half is full, it replaces the older one.
#[derive(Default)]
struct Generations {
    newer: HashMap<String, Embedding>,
    older: HashMap<String, Embedding>,
}

impl Cache {
    fn generations(&self) -> MutexGuard<'_, Generations> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn get(&self, key: &str) -> Option<Embedding> {
        let generations = self.generations();
        generations.newer.get(key).or_else(|| generations.older.get(key)).cloned()
    }

    fn insert(&self, key: String, embedding: Embedding) {
        let mut generations = self.generations();
        if generations.newer.len() >= CACHED_MAX / 2 {
            generations.older = std::mem::take(&mut generations.newer);
        }
        generations.newer.insert(key, embedding);
    }
}

/// An embedding for each question that can get one, in the questions' order.
pub(crate) async fn embed(
    tier: &Tier,
    account: &str,
    stored: &Stored,
    questions: &[&str],
    asker: Asker<'_>,
) -> Vec<Option<Embedding>> {
    let cache = &tier.state::<Knowledge>().models.questions;
    // A revision belongs to one workspace and one model.
    let key_of = |text: &str| tier.store.fingerprint(&format!("question {} {text}", stored.revision));
    let texts: Vec<String> = questions.iter().map(|question| masked(question, stored)).collect();
    let is_missing = |text: &&str| !text.is_empty() && cache.get(&key_of(text)).is_none();
    let missing: Vec<&str> = texts.iter().map(String::as_str).filter(is_missing).collect();
    if !missing.is_empty() {
        let fetched = fetch(tier, account, stored, &missing, asker).await.unwrap_or_default();
        for (text, embedding) in missing.into_iter().zip(fetched) {
            cache.insert(key_of(text), embedding);
        }
    }
    texts.iter().map(|text| cache.get(&key_of(text))).collect()
}

/// The text is cut after it is masked, because half a card number would not be recognised.
fn masked(question: &str, stored: &Stored) -> String {
    Masker::new(&stored.settings.masking).mask(question.trim()).chars().take(CHARACTERS_MAX).collect()
}

async fn fetch(
    tier: &Tier,
    account: &str,
    stored: &Stored,
    texts: &[&str],
    asker: Asker<'_>,
) -> Option<Vec<Embedding>> {
    if tier.limiter.remembers(FAILED, &stored.revision) {
        return None;
    }
    asker.admit(tier, account).ok()?;
    let _turn = REQUESTS.take(account, &stored.revision, 1).now_or_never()?;
    let client = ModelClient::stored(tier, stored, ServerKind::Embeddings).ok()??;
    let fetched = client.embed("question_embeddings", texts, Instant::now() + TIME_MAX).await;
    if let Err(failure) = &fetched
        && !matches!(failure.cause, Cause::TooLong | Cause::Filtered | Cause::Refused)
    {
        tier.limiter.remember(FAILED, &stored.revision, PAUSE);
    }
    fetched.ok()
}
