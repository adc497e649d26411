//! Stores bots: their settings, answers and last failure.

mod checks;
pub mod rate_limit;
pub mod secrets;
pub mod unanswered;

pub use checks::checked;
pub use unanswered::note as note_unanswered;

use crate::base::limits;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, Write, new_id};
use ::bots::{Failure, Kind, Knowledge, Settings};
use serde::{Deserialize, Serialize};

const BOTS_MAX: usize = 100;

/// A bot. A new one has no id and no revision.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs)]
pub struct Bot {
    pub id: String,
    /// The name by which flows call it.
    pub name: String,
    /// The revision that was read, and that a change replaces.
    pub revision: String,
    pub settings: Settings,
    /// Its answers and examples.
    #[serde(flatten)]
    pub knowledge: Knowledge,
}

record! {
    /// A bot without its answers.
    #[derive(ts_rs::TS)]
    #[ts(rename = "BotSummary")]
    pub struct Summary {
        pub id: String,
        pub name: String,
        pub revision: String,
        pub settings: Json<Settings>,
        pub answer_count: i64,
        pub example_count: i64,
        pub failure: Json<Option<Failure>>,
        pub failed_at: Option<i64>,
        pub is_failing: bool,
        pub has_secret: bool,
        pub unanswered_count: i64,
    }
}

record! {
    /// The part of a bot that each turn reads again.
    pub struct State {
        pub account: String,
        pub domain: String,
        pub revision: String,
        pub is_failing: bool,
        pub paused_until: Option<i64>,
    }
}

/// A bot that was stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "SavedBot")]
#[allow(missing_docs)]
pub struct Saved {
    pub id: String,
    /// Its new revision.
    pub revision: String,
    /// A webhook's signing secret, if this change has made one. It is never shown again.
    pub secret: Option<String>,
}

/// The ids and names of a domain's bots, by name.
pub async fn names(db: &Db, domain: &str) -> Result<Vec<(String, String)>> {
    db.all("SELECT id, name FROM bot WHERE domain = $1 ORDER BY name", args![domain]).await
}

/// A domain's bots, by name.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Summary>> {
    let sql =
        "SELECT id, name, revision, settings, answer_count, example_count, failure, failed_at, is_failing,
            (SELECT COUNT(*) FROM bot_secret WHERE bot_secret.bot = bot.id),
            (SELECT COUNT(*) FROM unanswered WHERE unanswered.bot = bot.id)
        FROM bot WHERE domain = $1 ORDER BY name";
    db.all(sql, args![domain]).await
}

/// A bot's state; `None` if it was deleted.
pub async fn state(db: &Db, id: &str) -> Result<Option<State>> {
    let sql = "SELECT domain.account, bot.domain, bot.revision, bot.is_failing,
            (SELECT used_until_us / 1000 FROM pace WHERE pace.id = $2)
        FROM bot JOIN domain ON domain.id = bot.domain WHERE bot.id = $1";
    db.one(sql, args![id, rate_limit::pause_id(id)]).await
}

record! {
    /// The columns of a [`Bot`].
    pub struct Row { name: String, revision: String, settings: Json<Settings>, knowledge: Json<Knowledge> }
}

/// One of a domain's bots.
pub async fn get(db: &Db, domain: &str, id: &str) -> Result<Bot> {
    let sql = format!("SELECT {} FROM bot WHERE domain = $1 AND id = $2", Row::columns("bot"));
    let Row { name, revision, settings, knowledge } =
        db.one(&sql, args![domain, id]).await?.ok_or(Error::Unknown("bot"))?;
    Ok(Bot { id: id.to_owned(), name, revision, settings: settings.0, knowledge: knowledge.0 })
}

/// As [`get`], for a change: no other can come between.
pub async fn lock(tx: &Tx, domain: &str, id: &str) -> Result<Bot> {
    lock_all(tx, domain).await?;
    get(tx, domain, id).await
}

async fn lock_all(tx: &Tx, domain: &str) -> Result {
    tx.exclusively(&format!("bots of {domain}")).await
}

/// Creates or changes a bot. Its secret is dropped when its kind or address changes, and a webhook then gets a new one.
pub async fn save(tx: &mut Tx, domain: &str, bot: Bot) -> Result<Saved> {
    let mut bot = checked(bot)?;
    lock_all(tx, domain).await?;
    let mut others = names(tx, domain).await?;
    others.retain(|(id, _)| *id != bot.id);
    limits::count("bots", others.len() + 1, BOTS_MAX)?;
    if others.iter().any(|(_, name)| name.to_lowercase() == bot.name.to_lowercase()) {
        return Err(Error::conflict(wording!("bot_taken", "another bot has this name: choose another")));
    }
    let keeps_server = if bot.id.is_empty() {
        bot.id = new_id();
        false
    } else {
        let former = get(tx, domain, &bot.id).await?;
        check_revision(&former, &bot)?;
        rate_limit::reset(tx, &bot.id).await?;
        former.settings.kind == bot.settings.kind && former.settings.address == bot.settings.address
    };
    let revision = write(tx, domain, &bot).await?;
    let secret = match bot.settings.kind {
        _ if keeps_server => None,
        Kind::Webhook => Some(secrets::make(tx, &bot.id).await?),
        _ => {
            secrets::set(tx, &bot.id, "").await?;
            None
        }
    };
    Ok(Saved { id: bot.id, revision, secret })
}

fn check_revision(former: &Bot, new: &Bot) -> Result {
    if former.revision != new.revision {
        return Err(Error::conflict(wording!(
            "bot_changed",
            "this bot was changed since you opened it: open it again, and repeat your change"
        )));
    }
    Ok(())
}

/// Stores a checked bot, and returns its new revision.
async fn write(tx: &Tx, domain: &str, bot: &Bot) -> Result<String> {
    let Bot { id, name, settings, knowledge, .. } = bot;
    let revision = new_id();
    let (answers, examples) = (knowledge.answers.len() as i64, knowledge.examples().count() as i64);
    let row = values![
        id,
        domain,
        name,
        revision,
        settings = Json(settings),
        answer_count = answers,
        example_count = examples,
        knowledge = Json(knowledge)
    ];
    let changed = ["name", "revision", "settings", "answer_count", "example_count", "knowledge"];
    Write::insert("bot", row).on_conflict_update("id", &changed).run(tx).await?;
    Ok(revision)
}

/// Deletes a bot, with its secret and its list of unanswered questions, unless a published flow uses it.
pub async fn delete(tx: &mut Tx, domain: &str, id: &str) -> Result {
    lock(tx, domain, id).await?;
    crate::self_service::flows::check_unused(tx, domain, id).await?;
    tx.run("DELETE FROM unanswered WHERE bot = $1", args![id]).await?;
    secrets::set(tx, id, "").await?;
    tx.run("DELETE FROM daily_limit WHERE subject = $1", args![id]).await?;
    tx.run("DELETE FROM bot WHERE id = $1", args![id]).await
}

/// Records a turn's failure for the bot's administrators.
pub async fn note_failure(tx: &Tx, id: &str, failure: &Failure) -> Result {
    let changes =
        values![failure = Json(failure), failed_at = tx.now(), is_failing = failure.cause.affects_health()];
    Write::update("bot", values![id], changes).run(tx).await
}

/// Records that a bot answers again. Its last failure stays visible.
pub async fn note_recovery(tx: &Tx, id: &str) -> Result {
    tx.run("UPDATE bot SET is_failing = 0 WHERE id = $1", args![id]).await
}
