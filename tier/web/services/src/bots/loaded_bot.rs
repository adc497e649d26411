//! One revision of a bot in memory, and how each kind of bot produces a reply.

use super::Outcome;
use super::articles::ArticleTurn;
use super::rate_limit::SharedPauses;
use super::training::{Embeddings, Model, Training, TrainingInput};
use crate::fair_cache::Weighed;
use ::bots::built_in::Dialogue;
use ::bots::learn::Ranking;
use ::bots::remote::{Server, embeddings, openai, rasa, webhook};
use ::bots::{Answer, Cause, Failure, Kind, Turn, check};
use futures::FutureExt;
use messages::self_service::bots::Bot;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::time::{Instant, timeout_at};
use web_base::{Problem, Tier};

/// The least memory that a bot is counted with, which bounds their number.
const BYTES_MIN: usize = 64 << 10;

pub struct LoadedBot {
    pub bot: Arc<Bot>,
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

    /// The checked reply to a turn, before its deadline.
    pub(super) async fn answer(
        &self,
        tier: &Tier,
        domain: &str,
        turn: &Turn,
        deadline: Instant,
    ) -> Result<Outcome, Failure> {
        let settings = &self.bot.settings;
        let server = Server {
            client: &tier.to_bots,
            settings,
            secret: &self.secret,
            now: tier.store.now(),
            deadline,
            pauses: &SharedPauses { store: &tier.store, bot: &self.bot.id },
        };
        let mut outcome = match settings.kind {
            Kind::Webhook => match webhook::ask(server, turn).await? {
                Some(reply) => Outcome::plain(reply),
                None => {
                    let left = deadline.saturating_duration_since(Instant::now());
                    Outcome::Later { within_ms: left.as_millis() as i64 }
                }
            },
            Kind::BuiltIn => self.choose(tier, domain, server, turn).await?,
            Kind::Openai => {
                let answers = self.relevant(tier, server, turn).await?;
                Outcome::plain(openai::ask(server, &self.quirks, &answers, turn).await?)
            }
            Kind::Rasa => Outcome::plain(rasa::ask(server, turn).await?),
        };
        if let Outcome::Replied { reply, .. } = &mut outcome {
            *reply = check::reply(std::mem::take(reply), &settings.queues)?;
        }
        Ok(outcome)
    }

    /// The turn of the built-in bot. Its own words and answers come before articles.
    async fn choose(
        &self,
        tier: &Tier,
        domain: &str,
        server: Server<'_>,
        turn: &Turn,
    ) -> Result<Outcome, Failure> {
        let Bot { settings, knowledge, .. } = &*self.bot;
        let dialogue = &Dialogue::new(settings, knowledge, turn);
        if let Some(reaction) = dialogue.without_scores() {
            return Ok(Outcome::plain(dialogue.reply(&reaction)));
        }
        let articles = ArticleTurn {
            tier,
            domain,
            settings,
            own_answers: &knowledge.answers,
            dialogue,
            turn,
            deadline: server.deadline,
        };
        if let Some(choice) = dialogue.chosen_article() {
            return articles.open(choice).await.map_err(unreadable_articles);
        }
        let ranking = self.rank(tier, server, &turn.text).await?;
        let reaction = dialogue.with_scores(&ranking);
        if dialogue.needs_articles(&reaction) {
            return Box::pin(articles.answer(&reaction, ranking)).await.map_err(unreadable_articles);
        }
        let reply = dialogue.reply(&reaction);
        Ok(Outcome::Replied {
            reply,
            is_unanswered: reaction.is_unanswered(),
            ranking: Some(ranking),
            articles: None,
        })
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
                client: Arc::clone(&tier.to_bots),
                embeddings: Arc::clone(&self.embeddings),
            };
            input.begin()
        };
        training.get_or_insert_with(begin).clone()
    }
}

fn unreadable_articles(problem: Problem) -> Failure {
    tracing::warn!(?problem, "a bot could not search the articles");
    Cause::Busy.with("the articles could not be searched")
}

impl Weighed for LoadedBot {
    /// About the memory that it takes by now.
    fn bytes(&self) -> usize {
        let model = self.training().clone().and_then(FutureExt::now_or_never).and_then(Result::ok);
        BYTES_MIN + 2 * self.text_bytes + model.map_or(0, |model| model.bytes())
    }
}
