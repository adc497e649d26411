//! Runs a bot's turn: from the bot's id and a customer's message to a validated reply.

mod articles;
mod cache;
mod daily_limit;
mod loaded_bot;
mod metrics;
mod rate_limit;
mod training;

pub use self::articles::ArticleReport;
pub use ::bots::{Line, StoredMessage, Turn};

use self::cache::Cache;
use self::loaded_bot::LoadedBot;
use self::metrics::Metrics;
use self::rate_limit::Admission;
use ::bots::learn::Ranking;
use ::bots::remote::webhook;
use ::bots::{Cause, Failure, check};
use ::flows::reply::Reply;
use messages::self_service::bots::{self as stored, State};
use std::sync::Arc;
use tokio::time::Instant;
use web_base::{Problem, Result, Tier};

/// The parts that the turns of an instance share.
#[derive(Default)]
pub(crate) struct Bots {
    cache: Cache,
    metrics: Metrics,
}

/// The result of a turn, as a flow needs it.
#[derive(Debug, Clone, PartialEq)]
pub enum Asked {
    /// The bot's checked reply. `is_unanswered` if the built-in bot hands the question over, or offers choices for it.
    Replied { reply: Reply, is_unanswered: bool },
    /// The bot will post its reply to the turn's `answer_url`.
    Later { within_ms: i64 },
    /// The cause, without secrets or a customer's text.
    Failed(String),
}

/// The full result of a turn, for an administrator's test.
pub enum Outcome {
    Replied { reply: Reply, is_unanswered: bool, ranking: Option<Ranking>, articles: Option<ArticleReport> },
    Later { within_ms: i64 },
    Failed(Failure),
}

impl Outcome {
    /// A reply that needed neither scores nor a search.
    fn plain(reply: Reply) -> Self {
        Self::Replied { reply, is_unanswered: false, ranking: None, articles: None }
    }
}

/// A bot as it is stored now.
pub struct CurrentBot {
    pub state: State,
    pub loaded: Arc<LoadedBot>,
}

/// Asks a bot. `Err` only when the store fails.
pub(crate) async fn ask(tier: &Tier, bot_id: &str, turn: &Turn) -> Result<Asked> {
    let Some(bot) = find(tier, bot_id).await? else {
        return Ok(Asked::Failed("the bot was deleted".to_owned()));
    };
    Ok(match take_turn(tier, &bot, turn).await? {
        Outcome::Replied { reply, is_unanswered, .. } => Asked::Replied { reply, is_unanswered },
        Outcome::Later { within_ms } => Asked::Later { within_ms },
        Outcome::Failed(failure) => Asked::Failed(failure.to_string()),
    })
}

/// Reads and checks the reply that a webhook's bot posts later.
pub(crate) async fn read_later(tier: &Tier, bot_id: &str, body: &[u8]) -> Result<Reply> {
    let bot = find(tier, bot_id).await?.ok_or_else(|| Problem::unknown("bot"))?;
    let reply = webhook::read(body).and_then(|reply| check::reply(reply, &bot.loaded.bot.settings.queues));
    note_health(tier, &bot, reply.as_ref().err()).await;
    reply.map_err(Problem::invalid)
}

/// A bot at its current revision; `None` if it was deleted.
pub async fn find(tier: &Tier, id: &str) -> Result<Option<CurrentBot>> {
    // A further round follows only a change between two reads.
    while let Some(state) = stored::state(&tier.store, id).await? {
        if let Some(loaded) = tier.state::<Bots>().cache.get(id, &state.revision) {
            return Ok(Some(CurrentBot { state, loaded }));
        }
        let bot = match stored::get(&tier.store, &state.domain, id).await {
            Err(messages::Error::Unknown(_)) => break,
            bot => bot?,
        };
        if let Some(secret) = stored::secrets::get(&tier.store, id, &bot.revision).await? {
            let loaded = tier.state::<Bots>().cache.insert(bot, &state.account, secret);
            return Ok(Some(CurrentBot { state, loaded }));
        }
    }
    tier.state::<Bots>().cache.remove(id);
    Ok(None)
}

/// Asks a bot within its daily limits and its rate, and notes how it went. `Err` only when the store fails.
pub async fn take_turn(tier: &Tier, bot: &CurrentBot, turn: &Turn) -> Result<Outcome> {
    if !daily_limit::admit(tier, bot, turn).await? {
        return Ok(Outcome::Failed(Cause::DailyLimit.into()));
    }
    let began = Instant::now();
    let deadline = began + bot.loaded.bot.settings.time_limit();
    let admission = rate_limit::wait(&tier.store, bot).await?;
    let outcome = match admission {
        Admission::Admitted => Box::pin(bot.loaded.answer(tier, &bot.state.domain, turn, deadline)).await,
        Admission::Paused { left_ms } => {
            Err(Cause::Busy.with(format!("it asked for a pause, which ends in {} s", left_ms / 1_000 + 1)))
        }
        Admission::RateUsedUp => Err(Cause::TooManyTurns.into()),
    };
    let outcome = outcome.unwrap_or_else(Outcome::Failed);
    tier.state::<Bots>().metrics.count(bot.loaded.bot.settings.kind, &outcome, began.elapsed());
    match &outcome {
        Outcome::Replied { .. } => note_health(tier, bot, None).await,
        // The refusal that started the pause says more.
        Outcome::Failed(_) if matches!(admission, Admission::Paused { .. }) && bot.state.is_failing => {}
        Outcome::Failed(failure) => note_health(tier, bot, Some(failure)).await,
        Outcome::Later { .. } => {}
    }
    Ok(outcome)
}

/// A turn's outcome stands even if this note cannot be stored: a repeat would ask the bot twice.
async fn note_health(tier: &Tier, bot: &CurrentBot, failure: Option<&Failure>) {
    if failure.is_none() && !bot.state.is_failing {
        return;
    }
    let id = &bot.loaded.bot.id;
    let note = async {
        let tx = tier.store.begin().await?;
        match failure {
            Some(failure) => stored::note_failure(&tx, id, failure).await?,
            None => stored::note_recovery(&tx, id).await?,
        }
        tx.commit().await
    };
    if let Err(error) = note.await {
        tracing::warn!(bot = id, %error, "a bot's health was not stored");
    }
}
