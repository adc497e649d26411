//! The accounts and domains that the tier serves, and its position in each domain's events.

use crate::accounts::sounds_and_icons::{PrioritySign, Sounds};
use crate::base::limits::{self, FIELDS_MAX};
use crate::base::signals::Topic;
use crate::cases::settings::CaseSettings;
use crate::customers::address;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, Write, leases};
use channels::Channel;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The kind of lease that an instance takes to follow a domain's events.
pub const EVENTS: &str = "events";

/// The cursor of that lease. Its numbers are stored as signed integers.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Position {
    incarnation: i64,
    next_event: i64,
}

impl From<(u64, u64)> for Position {
    fn from((incarnation, next_event): (u64, u64)) -> Self {
        Self { incarnation: incarnation.cast_signed(), next_event: next_event.cast_signed() }
    }
}

impl From<Position> for (u64, u64) {
    fn from(position: Position) -> Self {
        (position.incarnation.cast_unsigned(), position.next_event.cast_unsigned())
    }
}

const SILENCE_MINUTES_MIN: u16 = 2;
const FAREWELL_SECONDS_MAX: usize = 3_600;

/// The parts of a contact link that a contact's addresses replace.
const PLACEHOLDERS: [&str; 3] = ["{contact.id}", "{contact.email}", "{contact.phone}"];
/// Their spellings in earlier releases.
const SHORT_PLACEHOLDERS: [&str; 3] = ["{id}", "{email}", "{phone}"];

record! {
    /// A domain of the cluster.
    #[derive(ts_rs::TS)]
    pub struct Domain { pub id: String, pub account: String, pub name: String, pub settings: Json<Settings> }
}

/// A domain's settings for its desks and its data.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "DomainSettings")]
pub struct Settings {
    /// Whether agents may read a conversation of the inbox before they assign it.
    pub preview: bool,
    /// Whether a contact's past is open to agents only within their own queues.
    pub past_within_queues: bool,
    /// Whether priorities show as numbers instead of icons.
    pub priority_numbers: bool,
    /// The icons, by rising level. Below the first, a priority is a flag.
    pub priority_signs: Vec<PrioritySign>,
    /// The desks' sounds.
    pub sounds: Sounds,
    /// Whether agents can read the conversations that they have handled.
    pub own_history: bool,
    /// The tags that staff can give.
    pub tags: Vec<String>,
    /// The minutes within which a customer should have a reply, by channel.
    pub reply_target_minutes: BTreeMap<Channel, u16>,
    /// The minutes of customer inactivity after which a conversation ends, by channel.
    pub silence_minutes: BTreeMap<Channel, u16>,
    /// The warning before that end. Without one, the widget has its own, and other channels get none.
    pub silence_warning: String,
    /// The seconds after an end in which a mere "thanks, bye" starts no conversation.
    pub farewell_seconds: u16,
    /// The address of a contact in the company's own system, with `{id}`, `{email}` or `{phone}`.
    pub contact_link: String,
    /// The country of national phone numbers that staff type.
    pub country: String,
    /// The IANA name of the zone in which reports over long periods are fastest. Without one, that is UTC.
    pub time_zone: String,
    /// Reasons for rejecting an offer; without any, the desk's own.
    pub reject_reasons: Vec<String>,
    /// Days that ended conversations are kept; 0 keeps them for ever.
    pub retention_days: u16,
    /// Days that reporting data is kept. It stays at least as long as conversations.
    pub facts_retention_days: u16,
    /// Days that a contact without a stored conversation is kept; 0 keeps it for ever.
    pub contact_retention_days: u16,
    /// How cases come back.
    pub cases: CaseSettings,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            preview: true,
            past_within_queues: false,
            priority_numbers: false,
            priority_signs: Vec::new(),
            sounds: Sounds::default(),
            own_history: true,
            tags: Vec::new(),
            reply_target_minutes: BTreeMap::new(),
            silence_minutes: BTreeMap::new(),
            silence_warning: String::new(),
            farewell_seconds: 120,
            contact_link: String::new(),
            country: String::new(),
            time_zone: String::new(),
            reject_reasons: Vec::new(),
            retention_days: 0,
            facts_retention_days: 0,
            contact_retention_days: 0,
            cases: CaseSettings::default(),
        }
    }
}

impl Settings {
    /// Those of a workspace that the screens create.
    #[must_use]
    pub fn of_new_workspace() -> Self {
        Self { cases: CaseSettings::of_new_workspace(), ..Self::default() }
    }
}

/// Ids and names of the accounts.
pub async fn accounts(db: &Db) -> Result<Vec<(String, String)>> {
    db.all("SELECT id, name FROM account ORDER BY id", args![]).await
}

/// Starts to serve an account.
pub async fn add_account(tx: &Tx, id: &str, name: &str) -> Result {
    Write::insert("account", values![id, name]).on_conflict_ignore().run(tx).await
}

/// Starts to serve a domain, or renames it.
pub async fn add(tx: &Tx, id: &str, account: &str, name: &str) -> Result {
    Write::insert("domain", values![id, account, name]).on_conflict_update("id", &["name"]).run(tx).await?;
    leases::add(tx, EVENTS, id).await
}

/// A domain by its id.
pub async fn get(db: &Db, id: &str) -> Result<Domain> {
    db.cached()
        .one("SELECT id, account, name, settings FROM domain WHERE id = $1", args![id])
        .await?
        .ok_or(Error::Unknown("domain"))
}

const OF_ACCOUNT: &str =
    "SELECT id, account, name, settings FROM domain WHERE account = $1 ORDER BY LENGTH(id), id";

/// An account's domains, oldest first.
pub async fn list(db: &Db, account: &str) -> Result<Vec<Domain>> {
    db.all(OF_ACCOUNT, args![account]).await
}

/// As [`list`], from the cache.
pub async fn cached_list(db: &Db, account: &str) -> Result<Arc<Vec<Domain>>> {
    db.cached().all(OF_ACCOUNT, args![account]).await
}

/// The domains that end conversations after a period of inactivity.
pub(crate) async fn with_inactivity_timeouts(db: &Db) -> Result<Vec<Domain>> {
    let sql = "SELECT id, account, name, settings FROM domain WHERE settings LIKE $1";
    Ok(db.cached().even_if_empty().all(sql, args![r#"%"silence_minutes":{"%"#]).await?.to_vec())
}

/// Replaces a domain's settings.
pub async fn configure(tx: &mut Tx, id: &str, settings: Settings) -> Result {
    let settings = checked(settings)?;
    tx.wake(Topic::Directory(id));
    tx.run("UPDATE domain SET settings = $2 WHERE id = $1", args![id, Json(settings)]).await
}

/// Validates settings, and gives them the form in which they are stored.
pub fn checked(mut settings: Settings) -> Result<Settings> {
    settings.contact_link = contact_link(&settings.contact_link)?;
    settings.country = address::country(&settings.country)?;
    settings.time_zone = settings.time_zone.trim().to_owned();
    if !settings.time_zone.is_empty() {
        time_zone(&settings.time_zone)?;
    }
    if settings.facts_retention_days > 0
        && !(1..=settings.facts_retention_days).contains(&settings.retention_days)
    {
        return Err(Error::invalid(wording!(
            "facts_too_short",
            "facts stay at least as long as conversations: give more days, or 0 for ever"
        )));
    }
    limits::count("reasons", settings.reject_reasons.len(), FIELDS_MAX)?;
    settings.reject_reasons = settings
        .reject_reasons
        .iter()
        .map(|reason| limits::required("reason", reason))
        .collect::<Result<_>>()?;
    settings.tags = tags(&settings.tags)?;
    limits::count("priority icons", settings.priority_signs.len(), FIELDS_MAX)?;
    settings.priority_signs.sort_by_key(|sign| sign.level);
    settings.priority_signs.dedup_by_key(|sign| sign.level);
    settings.reply_target_minutes.retain(|_, minutes| *minutes > 0);
    check_silence(&mut settings)?;
    settings.cases.check()?;
    Ok(settings)
}

/// Finds a zone by its IANA name, such as `Europe/Madrid`. A fixed offset is rejected, because it ignores summer time.
pub fn time_zone(zone: &str) -> Result<TimeZone> {
    store::validation::length("time zone", zone, store::validation::NAME_MAX)?;
    TimeZone::get(zone).ok().filter(|found| !found.is_unknown()).ok_or_else(|| {
        Error::invalid(wording!(
            "report_zone",
            "'{zone}' is not a time zone: give a name such as Europe/Madrid or UTC",
            zone
        ))
    })
}

/// The tags without duplicates, ignoring case.
fn tags(typed: &[String]) -> Result<Vec<String>> {
    limits::count("tags", typed.len(), limits::LISTED_TAGS_MAX)?;
    let mut tags: Vec<String> = Vec::new();
    for tag in typed {
        let tag = limits::required("tag", tag)?;
        limits::length("tag", &tag, limits::TAG_MAX)?;
        if !tags.iter().any(|other| other.to_lowercase() == tag.to_lowercase()) {
            tags.push(tag);
        }
    }
    Ok(tags)
}

fn check_silence(settings: &mut Settings) -> Result {
    settings.silence_minutes.retain(|_, minutes| *minutes > 0);
    if settings.silence_minutes.values().any(|minutes| *minutes < SILENCE_MINUTES_MIN) {
        return Err(Error::invalid(wording!(
            "silence_too_short",
            "an end after silence needs 2 minutes or more, so that the warning can come first"
        )));
    }
    settings.silence_warning = settings.silence_warning.trim().to_owned();
    limits::length("warning", &settings.silence_warning, limits::VALUE_MAX)?;
    limits::count("seconds of grace", settings.farewell_seconds.into(), FAREWELL_SECONDS_MAX)
}

/// A link whose placeholders can all be filled.
fn contact_link(typed: &str) -> Result<String> {
    let link = limits::link("contact link", typed)?;
    let accepted = PLACEHOLDERS.iter().chain(&SHORT_PLACEHOLDERS);
    let filled = accepted.fold(link.clone(), |link, placeholder| link.replace(placeholder, "x"));
    let Some(start) = filled.find(['{', '}']) else { return Ok(link) };
    let unknown = filled[start..].split_inclusive('}').next().unwrap_or_default();
    let (unknown, known) = (format!("{unknown:.40}"), PLACEHOLDERS.join(", "));
    Err(Error::invalid(wording!(
        "unknown_placeholder",
        "the contact link has '{unknown}', which cannot be filled: use {known}",
        unknown,
        known
    )))
}

/// Whether the account of a domain searches in the words of messages.
pub(crate) async fn searches_messages(db: &Db, domain: &str) -> Result<bool> {
    let sql = "SELECT searches_messages FROM account WHERE id = (SELECT account FROM domain WHERE id = $1)";
    Ok(db.cached().one(sql, args![domain]).await?.unwrap_or(false))
}
