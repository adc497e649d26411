//! Endpoints for bots: their settings, examples, test runs and unanswered questions.

use crate::done;
use ::bots::learn::Ranking;
use ::bots::limits::EXAMPLES_MAX;
use ::bots::sheet::{self, Unreadable};
use ::bots::{Failure, Kind};
use ::flows::reply::Reply;
use base64::prelude::{BASE64_STANDARD, Engine};
use messages::base::limits;
use messages::self_service::bots::unanswered::{self, Question};
use messages::self_service::bots::{self as stored, Bot, Saved, Summary, secrets};
use messages::{ThreadId, new_id, wording};
use web_base::Caller;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::{Problem, Result};
use web_services::bots::{ArticleReport, Line, Outcome, Turn};

/// Answers whose scores a test run shows.
const SCORES_SHOWN: usize = 5;

requests! {
    pub struct SaveBot {
        pub bot: Bot,
        /// The key of its server. Absent keeps the current one, and an empty one removes it.
        pub key: Option<String>,
    }

    pub struct ImportExamples {
        id: String,
        file: ExamplesFile,
    }

    pub(crate) struct ExamplesFile {
        /// CSV in base64.
        data: String,
    }

    pub(crate) struct AskBot {
        id: String,
        text: String,
        /// Of a pressed choice.
        payload: String,
        history: Vec<Line>,
        /// Any word that the turns of one test run share; optional.
        trial: String,
    }

    pub struct SettleQuestion {
        id: String,
        thread: ThreadId,
        number: i64,
        /// The name of the answer that gets the example, or `oos`. Empty dismisses the question.
        answer: String,
        /// The question as it is to be kept. Erasure does not reach it, so it should name nobody.
        example: String,
    }
}

answers! {
    pub(crate) struct ImportedExamples {
        /// The numbers of those that are new.
        answers: usize,
        examples: usize,
    }

    /// A test run's turn. With neither a reply nor a failure, the bot would answer later.
    #[derive(Default)]
    pub(crate) struct BotTrial {
        reply: Option<Reply>,
        failure: Option<Failure>,
        /// Of a built-in bot: its best answers, and the score below which it hands over.
        scores: Vec<BotScore>,
        threshold: Option<f32>,
        /// Absent unless the bot looked into articles.
        articles: Option<ArticleReport>,
    }

    pub(crate) struct BotScore {
        name: String,
        score: f32,
    }
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<Summary>> {
    Ok(stored::list(caller.store(), &caller.domain.id).await?)
}

pub(crate) async fn get(caller: &Caller, Id { id }: Id) -> Result<Bot> {
    Ok(stored::get(caller.store(), &caller.domain.id, &id).await?)
}

pub async fn save(caller: &Caller, SaveBot { bot, key }: SaveBot) -> Result<Saved> {
    let takes_key = bot.settings.kind != Kind::Webhook;
    let mut tx = caller.store().begin().await?;
    let saved = stored::save(&mut tx, &caller.domain.id, bot).await?;
    if let Some(key) = key.filter(|_| takes_key) {
        secrets::set(&tx, &saved.id, &key).await?;
    }
    tx.commit().await?;
    Ok(saved)
}

pub async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    stored::delete(&mut tx, &caller.domain.id, &id).await?;
    done(tx).await
}

pub(crate) async fn renew_secret(caller: &Caller, Id { id }: Id) -> Result<Saved> {
    let mut tx = caller.store().begin().await?;
    let bot = stored::lock(&tx, &caller.domain.id, &id).await?;
    if bot.settings.kind != Kind::Webhook {
        return Err(Problem::invalid("only a bot behind a webhook has a signing secret"));
    }
    let saved = stored::save(&mut tx, &caller.domain.id, bot).await?;
    let secret = secrets::make(&tx, &id).await?;
    tx.commit().await?;
    Ok(Saved { secret: Some(secret), ..saved })
}

pub(crate) async fn import(
    caller: &Caller,
    ImportExamples { id, file }: ImportExamples,
) -> Result<ImportedExamples> {
    let bytes =
        BASE64_STANDARD.decode(file.data).map_err(|_| Problem::invalid("the file's data is not base64"))?;
    // UTF-16 takes twice the room.
    limits::count("bytes of answers and examples", bytes.len(), 2 * ::bots::limits::KNOWLEDGE_BYTES_MAX)?;
    let rows = web_base::http::parse_off_thread_for(&caller.user.account, &caller.user.id, move || {
        sheet::read_at_most(&bytes, EXAMPLES_MAX)
    })
    .await?
    .map_err(unreadable)?;
    let mut tx = caller.store().begin().await?;
    let mut bot = stored::lock(&tx, &caller.domain.id, &id).await?;
    let (answers, examples) = (bot.knowledge.answers.len(), bot.knowledge.examples().count());
    sheet::add(&mut bot.knowledge, rows);
    let imported = ImportedExamples {
        answers: bot.knowledge.answers.len() - answers,
        examples: bot.knowledge.examples().count() - examples,
    };
    stored::save(&mut tx, &caller.domain.id, bot).await?;
    tx.commit().await?;
    Ok(imported)
}

fn unreadable(fault: Unreadable) -> Problem {
    Problem::wrong(match fault {
        Unreadable::NoText => wording!("sheet_no_text", "{fault}"),
        Unreadable::Empty => wording!("sheet_empty", "{fault}"),
        Unreadable::Incomplete { line } => wording!("sheet_incomplete", "{fault}", line),
        Unreadable::Surplus { line } => wording!("sheet_surplus", "{fault}", line),
        Unreadable::UnclearHeader { line } => wording!("sheet_unclear_header", "{fault}", line),
        Unreadable::TooLarge { max } => wording!("sheet_too_large", "{fault}", max),
        Unreadable::OpenQuote { line } => wording!("sheet_open_quote", "{fault}", line),
    })
}

pub(crate) async fn ask(caller: &Caller, request: AskBot) -> Result<BotTrial> {
    let AskBot { id, text, payload, history, trial } = request;
    limits::length("message", &text, limits::TEXT_MAX)?;
    let bot = web_services::bots::find(&caller.tier, &id).await?;
    let bot =
        bot.filter(|bot| bot.state.domain == caller.domain.id).ok_or_else(|| Problem::unknown("bot"))?;
    let trial = if trial.is_empty() { new_id() } else { limits::name("name", &trial)? };
    let turn = Turn {
        id: new_id(),
        conversation: format!("trial-{trial}"),
        text,
        payload,
        history,
        ..Turn::default()
    };
    Ok(match web_services::bots::take_turn(&caller.tier, &bot, &turn).await? {
        Outcome::Replied { reply, ranking, articles, .. } => BotTrial {
            articles,
            reply: Some(reply),
            failure: None,
            threshold: ranking.as_ref().map(|ranking| ranking.threshold(bot.loaded.bot.settings.strictness)),
            scores: ranking.map(|ranking| scores(&bot.loaded.bot, &ranking)).unwrap_or_default(),
        },
        Outcome::Later { .. } => BotTrial::default(),
        Outcome::Failed(failure) => BotTrial { failure: Some(failure), ..BotTrial::default() },
    })
}

fn scores(bot: &Bot, ranking: &Ranking) -> Vec<BotScore> {
    let best = ranking.scored.iter().take(SCORES_SHOWN);
    best.map(|one| BotScore { name: bot.knowledge.answers[one.answer].name.clone(), score: one.score })
        .collect()
}

pub(crate) async fn unanswered(caller: &Caller, Id { id }: Id) -> Result<Vec<Question>> {
    let state = stored::state(caller.store(), &id).await?;
    state.filter(|state| state.domain == caller.domain.id).ok_or_else(|| Problem::unknown("bot"))?;
    Ok(unanswered::list(caller.store(), &id).await?)
}

pub(crate) async fn settle(caller: &Caller, request: SettleQuestion) -> Result<Nothing> {
    let SettleQuestion { id, thread, number, answer, example } = request;
    let mut tx = caller.store().begin().await?;
    let mut bot = stored::lock(&tx, &caller.domain.id, &id).await?;
    unanswered::remove(&tx, &id, &thread, number).await?;
    if !answer.is_empty() {
        if example.trim().is_empty() {
            let what = "example";
            return Err(Problem::wrong(wording!("missing", "the {what} is missing", what)));
        }
        bot.knowledge.examples_mut(&answer).ok_or_else(|| Problem::unknown("answer"))?.push(example);
        stored::save(&mut tx, &caller.domain.id, bot).await?;
    }
    done(tx).await
}
