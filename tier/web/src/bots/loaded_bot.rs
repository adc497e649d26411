//! One revision of a bot in memory, and how each kind of bot produces a reply.

use super::Outcome;
use super::rate_limit::SharedPauses;
use super::training::{Embeddings, Model, Training, TrainingInput};
use crate::Tier;
use ::bots::built_in::Dialogue;
use ::bots::learn::Ranking;
use ::bots::remote::{Server, embeddings, openai, rasa, webhook};
use ::bots::{Answer, Cause, Failure, Kind, Turn, check};
use ::flows::reply::Reply;
use futures::FutureExt;
use messages::self_service::bots::Bot;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::time::{Instant, timeout_at};

/// The least memory that a bot is counted with, which bounds their number.
const BYTES_MIN: usize = 64 << 10;

pub(crate) struct LoadedBot {
    pub(crate) bot: Arc<Bot>,
    pub(super) account: String,
    secret: String,
    text_bytes: usize,
    embeddings: Embeddings,
    training: Mutex<Option<Training>>,
    quirks: openai::Quirks,
}

impl LoadedBot {
    pub(super) fn new(bot: Bot, account: &str, secret: String, former: Option<&Self>) -> Self {
        let has_same_model = |former: &&Self| {
            former.bot.settings.address == bot.settings.address
                && former.bot.settings.model == bot.settings.model
        };
        let embeddings = former.filter(has_same_model).map(|former| Arc::clone(&former.embeddings));
        Self {
            text_bytes: bot.knowledge.bytes(),
            bot: Arc::new(bot),
            account: account.to_owned(),
            secret,
            embeddings: embeddings.unwrap_or_default(),
            training: Mutex::default(),
            quirks: openai::Quirks::default(),
        }
    }

    fn training(&self) -> MutexGuard<'_, Option<Training>> {
        self.training.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// About the memory that it takes by now.
    pub(super) fn bytes(&self) -> usize {
        let model = self.training().clone().and_then(FutureExt::now_or_never).and_then(Result::ok);
        BYTES_MIN + 2 * self.text_bytes + model.map_or(0, |model| model.bytes())
    }

    /// The checked reply to a turn, before its deadline.
    pub(super) async fn answer(
        &self,
        tier: &Tier,
        turn: &Turn,
        deadline: Instant,
    ) -> Result<Outcome, Failure> {
        let settings = &self.bot.settings;
        let server = Server {
            client: &tier.bots.client,
            settings,
            secret: &self.secret,
            now: tier.store.now(),
            deadline,
            pauses: &SharedPauses { store: &tier.store, bot: &self.bot.id },
        };
        let reply = match settings.kind {
            Kind::Webhook => match webhook::ask(server, turn).await? {
                Some(reply) => reply,
                None => {
                    let left = deadline.saturating_duration_since(Instant::now());
                    return Ok(Outcome::Later { within_ms: left.as_millis() as i64 });
                }
            },
            Kind::BuiltIn => return self.choose(tier, server, turn).await,
            Kind::Openai => {
                openai::ask(server, &self.quirks, &self.relevant(tier, server, turn).await?, turn).await?
            }
            Kind::Rasa => rasa::ask(server, turn).await?,
        };
        Ok(Outcome::Replied { reply: self.checked(reply)?, is_unanswered: false, ranking: None })
    }

    fn checked(&self, reply: Reply) -> Result<Reply, Failure> {
        check::reply(reply, &self.bot.settings.queues)
    }

    /// The turn of the built-in bot.
    async fn choose(&self, tier: &Tier, server: Server<'_>, turn: &Turn) -> Result<Outcome, Failure> {
        let Bot { settings, knowledge, .. } = &*self.bot;
        let dialogue = Dialogue::new(settings, knowledge, turn);
        let (course, ranking) = match dialogue.without_scores() {
            Some(course) => (course, None),
            None => {
                let ranking = self.rank(tier, server, &turn.text).await?;
                (dialogue.with_scores(&ranking), Some(ranking))
            }
        };
        let reply = self.checked(dialogue.reply(&course))?;
        let is_unanswered = ranking.is_some() && course.is_unanswered();
        Ok(Outcome::Replied { reply, is_unanswered, ranking })
    }

    /// The answers that a language model gets: all, or the best for the customer's last two messages.
    async fn relevant(&self, tier: &Tier, server: Server<'_>, turn: &Turn) -> Result<Vec<&Answer>, Failure> {
        let Bot { settings, knowledge, .. } = &*self.bot;
        if openai::fits(knowledge, settings) {
            return Ok(knowledge.answers.iter().collect());
        }
        let before = turn.history.iter().rfind(|line| line.is_customer).map_or("", |line| &line.text);
        let ranking = self.rank(tier, server, &format!("{} {before}", turn.text)).await?;
        Ok(openai::select(knowledge, settings, &ranking))
    }

    async fn rank(&self, tier: &Tier, server: Server<'_>, question: &str) -> Result<Ranking, Failure> {
        let model = timeout_at(server.deadline, self.learn(tier)).await;
        match &*model.map_err(|_| Cause::Late.with("it is still learning its examples"))?? {
            Model::NgramModel(letters) => Ok(letters.rank(question)),
            Model::EmbeddingModel { meanings, .. } => {
                meanings.rank(&embeddings::fetch(server, &[question]).await?[0])
            }
        }
    }

    /// The model's training, which starts now unless it is under way or has succeeded.
    fn learn(&self, tier: &Tier) -> Training {
        let mut training = self.training();
        training.take_if(|training| matches!(training.clone().now_or_never(), Some(Err(_))));
        let begin = || {
            let input = TrainingInput {
                bot: Arc::clone(&self.bot),
                account: self.account.clone(),
                secret: self.secret.clone(),
                store: tier.store.clone(),
                client: Arc::clone(&tier.bots.client),
                embeddings: Arc::clone(&self.embeddings),
            };
            input.begin()
        };
        training.get_or_insert_with(begin).clone()
    }
}
