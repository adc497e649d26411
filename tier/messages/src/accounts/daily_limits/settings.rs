//! The limits as administrators see and change them.

use super::counting::{Row, today};
use super::{Kind, Limit};
use crate::accounts::{cluster_config, domains};
use crate::automations::connections;
use crate::base::signals::Topic;
use crate::touchpoints::touchpoint_configs;
use crate::{DAY_MS, Db, Error, Result, Tx, Write};
use automations::Service;
use serde::{Deserialize, Serialize};

const LIMIT_MAX: i64 = 1_000_000_000;

/// One limit of a touchpoint, bot, connection or domain.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "DailyLimitEntry")]
#[allow(missing_docs)]
pub struct Entry {
    /// The id of the touchpoint, bot, connection or domain.
    pub id: String,
    pub name: String,
    /// What is counted.
    pub kind: Kind,
    /// The numbers that an administrator has set.
    pub limit: Limit,
    /// The numbers that apply otherwise. An absent one means no limit.
    pub default: Limit,
    /// Today's use, rounded up.
    pub used: i64,
    /// Whether the total is used up.
    pub is_reached: bool,
}

/// New numbers for a limit.
#[derive(Debug, Clone, Default, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "SaveDailyLimit")]
pub struct Change {
    /// The id of the touchpoint, bot, connection or domain.
    pub id: String,
    /// What is counted.
    pub kind: Kind,
    /// An absent number stands for the default.
    pub limit: Limit,
}

/// All limits that a domain has, with their defaults and without their use.
async fn defaults(db: &Db, domain: &str) -> Result<Vec<Entry>> {
    let entry = |id: &str, name: &str, kind: Kind| Entry {
        id: id.to_owned(),
        name: name.to_owned(),
        kind,
        default: kind.default_limit(),
        ..Entry::default()
    };
    let domain_name = domains::get(db, domain).await?.name;
    let kinds = kinds_of_domain(db, domain).await?;
    let mut entries: Vec<Entry> = kinds.into_iter().map(|kind| entry(domain, &domain_name, kind)).collect();
    let touchpoints = cluster_config::list(db, domain, cluster_config::Kind::Touchpoint).await?;
    for config in touchpoint_configs::list(db, domain).await? {
        let id = &config.touchpoint;
        // The name of a new touchpoint may not have come from the cluster yet.
        let name = touchpoints.iter().find(|one| one.id == *id).map_or(id, |one| &one.name);
        entries.extend(Kind::of_touchpoint(&config).into_iter().map(|kind| entry(id, name, kind)));
    }
    for bot in crate::self_service::bots::list(db, domain).await? {
        if !bot.settings.address.is_empty() {
            entries.push(entry(&bot.id, &bot.name, Kind::BotTurns));
        }
        if bot.settings.has_embeddings() {
            entries.push(entry(&bot.id, &bot.name, Kind::Embeddings));
        }
    }
    for connection in connections::list(db, domain).await? {
        let kind = if connection.service == Service::Mail { Kind::Mails } else { Kind::Requests };
        entries.push(entry(&connection.id, &connection.name, kind));
    }
    Ok(entries)
}

/// The limits of the domain itself. Those of a model appear once it is set up.
async fn kinds_of_domain(db: &Db, domain: &str) -> Result<Vec<Kind>> {
    let sql = "SELECT has_language_model, has_embeddings FROM model_setting WHERE domain = $1";
    let models: Option<(bool, bool)> = db.one(sql, args![domain]).await?;
    let (has_language_model, has_embeddings) = models.unwrap_or_default();
    let mut kinds = vec![Kind::LookUps];
    if has_language_model {
        kinds.extend(Kind::OF_LANGUAGE_MODEL);
    }
    if has_embeddings {
        kinds.push(Kind::PassageEmbeddings);
    }
    let sql = "SELECT has_synthesis, has_transcription FROM speech_setting WHERE domain = $1";
    let speech: Option<(bool, bool)> = db.one(sql, args![domain]).await?;
    let (has_synthesis, has_transcription) = speech.unwrap_or_default();
    kinds.extend(has_synthesis.then_some(Kind::SpokenCharacters));
    kinds.extend(has_transcription.then_some(Kind::TranscriptionMinutes));
    Ok(kinds)
}

async fn rows(db: &Db, domain: &str) -> Result<Vec<Row>> {
    db.all(&format!("SELECT {} FROM daily_limit d WHERE domain = $1", Row::columns("d")), args![domain]).await
}

/// A domain's limits with today's use: those that are reached, then the others by name.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Entry>> {
    let mut entries = defaults(db, domain).await?;
    for row in rows(db, domain).await? {
        if let Some(entry) = entries.iter_mut().find(|one| one.id == row.subject && one.kind == row.kind) {
            let unit = row.kind.unit();
            entry.limit = Limit { total: row.total, per_customer: row.per_customer };
            entry.used = (row.used_on(today(db)) + unit - 1) / unit;
            entry.is_reached = row.left_on(today(db)) <= 0;
        }
    }
    entries.sort_by_cached_key(|entry| (!entry.is_reached, entry.name.to_lowercase(), entry.kind));
    Ok(entries)
}

/// The end of the day, if one of a domain's limits is reached.
pub async fn reached_until(db: &Db, domain: &str) -> Result<Option<i64>> {
    let day = today(db);
    let is_reached = rows(db, domain).await?.iter().any(|row| row.left_on(day) <= 0);
    Ok(is_reached.then_some((day + 1) * DAY_MS))
}

/// The ids of all touchpoints, bots, connections and domains that have reached a limit.
pub async fn reached(db: &Db) -> Result<Vec<String>> {
    let day = today(db);
    let sql = format!("SELECT {} FROM daily_limit d WHERE day >= $1", Row::columns("d"));
    let rows: Vec<Row> = db.all(&sql, args![day]).await?;
    Ok(rows.into_iter().filter(|row| row.left_on(day) <= 0).map(|row| row.subject).collect())
}

/// Changes one of a domain's limits. Today's use stays.
pub async fn save(tx: &mut Tx, domain: &str, Change { id, kind, limit }: Change) -> Result {
    if !defaults(tx, domain).await?.iter().any(|entry| entry.id == id && entry.kind == kind) {
        return Err(Error::Unknown("limit"));
    }
    if [limit.total, limit.per_customer].iter().flatten().any(|number| !(1..=LIMIT_MAX).contains(number)) {
        return Err(Error::invalid(wording!(
            "daily_limit_range",
            "a daily limit must be from 1 to 1,000,000,000, or empty for the default"
        )));
    }
    if !kind.is_counted_by_customer() && limit.per_customer.is_some() {
        return Err(Error::invalid(format!(
            "{} are not counted by customer: give only a total",
            kind.label()
        )));
    }
    if kind == Kind::AgentMessages {
        let sql = "UPDATE entrance SET limits_agents = $2 WHERE touchpoint = $1";
        tx.run(sql, args![id, limit != Limit::default()]).await?;
    }
    tx.wake(Topic::Directory(domain));
    let row = values![subject = id, kind, domain, total = limit.total, per_customer = limit.per_customer];
    Write::insert("daily_limit", row)
        .on_conflict_update("subject, kind", &["total", "per_customer"])
        .run(tx)
        .await
}
