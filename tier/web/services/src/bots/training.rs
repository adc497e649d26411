//! Trains a bot's model, once for all turns and off the threads that serve requests.

use super::daily_limit;
use super::rate_limit::SharedPauses;
use ::bots::learn::{Embedding, EmbeddingModel, NgramModel};
use ::bots::remote::{Server, embeddings};
use ::bots::{Cause, Failure, Kind};
use access::http::Client;
use futures::FutureExt;
use futures::future::{BoxFuture, Shared};
use messages::fair_pool::{Pool, Shares};
use messages::self_service::bots::Bot;
use messages::{Clock, Store};
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use tokio::sync::Mutex;
use tokio::time::Instant;
use tokio_util::task::AbortOnDropHandle;

/// Models that are computed at once.
static TRAINERS: Pool = Pool::new(SHARES);
/// A separate pool for small bots, so that they never wait for a large one.
static QUICK_TRAINERS: Pool = Pool::new(SHARES);
const SHARES: Shares = Shares { total: 2, per_account: 1, per_destination: 1 };
/// The texts and examples of such a bot.
const QUICK_BYTES_MAX: usize = 16 << 10;

/// The embeddings of a bot's examples, by text. Its next revision takes them over.
pub(super) type Embeddings = Arc<Mutex<HashMap<String, Embedding>>>;

/// A model under way, or its result. It continues when a turn runs out of time, and ends when nobody holds it.
pub(super) type Training = Shared<BoxFuture<'static, Result<Arc<Model>, Failure>>>;

pub(super) enum Model {
    NgramModel(NgramModel),
    EmbeddingModel { meanings: EmbeddingModel, embeddings_bytes: usize },
}

impl Model {
    pub(super) fn bytes(&self) -> usize {
        match self {
            Self::NgramModel(letters) => letters.bytes(),
            Self::EmbeddingModel { meanings, embeddings_bytes } => meanings.bytes() + embeddings_bytes,
        }
    }
}

/// The input of a training.
pub(super) struct TrainingInput {
    pub(super) bot: Arc<Bot>,
    pub(super) account: String,
    pub(super) secret: String,
    pub(super) store: Store,
    pub(super) client: Arc<Client>,
    pub(super) embeddings: Embeddings,
}

impl TrainingInput {
    pub(super) fn begin(self) -> Training {
        let task = AbortOnDropHandle::new(tokio::spawn(self.learn()));
        task.map(|joined| joined.map_err(stopped)?.map(Arc::new)).boxed().shared()
    }

    async fn learn(self) -> Result<Model, Failure> {
        let bot = Arc::clone(&self.bot);
        if bot.settings.has_embeddings() {
            let mut known = Arc::clone(&self.embeddings).lock_owned().await;
            self.complete(&mut known).await?;
            let embeddings_bytes = known.iter().map(|(text, one)| text.len() + one.dimensions()).sum();
            let meanings = self.compute(move || {
                // Embeddings that do not fit each other are fetched again.
                EmbeddingModel::learn(&bot.knowledge, &known).inspect_err(|_| known.clear())
            });
            return Ok(Model::EmbeddingModel { meanings: meanings.await??, embeddings_bytes });
        }
        let learn =
            if bot.settings.kind == Kind::Openai { NgramModel::learn_with_texts } else { NgramModel::learn };
        self.compute(move || Model::NgramModel(learn(&bot.knowledge))).await
    }

    async fn compute<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Failure> {
        let pool = if self.bot.knowledge.bytes() <= QUICK_BYTES_MAX { &QUICK_TRAINERS } else { &TRAINERS };
        let permit = pool.take(&self.account, &self.bot.id, 1).await;
        let computed = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            work()
        });
        computed.await.map_err(stopped)
    }

    /// Fetches the embeddings that are missing, and drops those of previous examples.
    async fn complete(&self, known: &mut HashMap<String, Embedding>) -> Result<(), Failure> {
        let wanted: BTreeSet<&str> = EmbeddingModel::texts(&self.bot.knowledge).collect();
        known.retain(|text, _| wanted.contains(text.as_str()));
        let missing: Vec<&str> = wanted.into_iter().filter(|text| !known.contains_key(*text)).collect();
        for texts in missing.chunks(embeddings::BATCH_MAX) {
            daily_limit::require_embeddings(&self.store, &self.bot.id, texts.len()).await?;
            let server = Server {
                client: &self.client,
                settings: &self.bot.settings,
                secret: &self.secret,
                now: Clock::system().now(),
                deadline: Instant::now() + self.bot.settings.time_limit(),
                pauses: &SharedPauses { store: &self.store, bot: &self.bot.id },
            };
            let fetched = embeddings::fetch(server, texts).await?;
            known.extend(texts.iter().map(ToString::to_string).zip(fetched));
        }
        Ok(())
    }
}

fn stopped(_: impl std::error::Error) -> Failure {
    Cause::Broken.with("its learning was stopped")
}
