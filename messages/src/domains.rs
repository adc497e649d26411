//! The accounts and domains that the tier serves, and its position in each domain's events.

use crate::limits::{self, FIELDS_MAX};
use crate::signals::Topic;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, address};
use serde::{Deserialize, Serialize};

/// Time after which another instance takes over the events of a silent one.
pub const LEASE_MS: i64 = 5_000;

/// The parts of a contact link that a contact's addresses replace.
const PLACEHOLDERS: [&str; 3] = ["{id}", "{email}", "{phone}"];

record! {
    /// A domain of the cluster.
    pub struct Domain { pub id: String, pub account: String, pub name: String, pub settings: Json<Settings> }
}

/// A domain's settings for its desks and its data.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Settings {
    /// Whether agents may read a conversation of the inbox before they assign it.
    pub preview: bool,
    /// Whether a contact's past is open to agents only within their own queues.
    pub past_within_queues: bool,
    /// Whether priorities show as numbers instead of icons.
    pub priority_numbers: bool,
    /// The address of a contact in the company's own system, with `{id}`, `{email}` or `{phone}`.
    pub contact_link: String,
    /// The country of national phone numbers that staff type.
    pub country: String,
    /// Reasons for rejecting an offer; without any, the desk's own.
    pub reject_reasons: Vec<String>,
    /// Days that ended conversations are kept; 0 keeps them for ever.
    pub retention_days: u16,
    /// The same for the facts of reports, which stay at least as long as conversations.
    pub facts_retention_days: u16,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            preview: true,
            past_within_queues: false,
            priority_numbers: false,
            contact_link: String::new(),
            country: String::new(),
            reject_reasons: Vec::new(),
            retention_days: 0,
            facts_retention_days: 0,
        }
    }
}

/// Ids and names of the accounts.
pub async fn accounts(db: &Db) -> Result<Vec<(String, String)>> {
    db.all("SELECT id, name FROM account ORDER BY id", args![]).await
}

/// Begins to serve an account.
pub async fn add_account(tx: &Tx, id: &str, name: &str) -> Result {
    tx.run("INSERT INTO account (id, name) VALUES ($1, $2) ON CONFLICT DO NOTHING", args![id, name]).await
}

/// Begins to serve a domain, or renames it.
pub async fn add(tx: &Tx, id: &str, account: &str, name: &str) -> Result {
    tx.run(
        "INSERT INTO domain (id, account, name) VALUES ($1, $2, $3) ON CONFLICT (id) DO UPDATE SET name = $3",
        args![id, account, name],
    )
    .await?;
    tx.run("INSERT INTO follower (domain) VALUES ($1) ON CONFLICT DO NOTHING", args![id]).await
}

/// A domain by its id.
pub async fn get(db: &Db, id: &str) -> Result<Domain> {
    db.one("SELECT id, account, name, settings FROM domain WHERE id = $1", args![id])
        .await?
        .ok_or(Error::Unknown("domain"))
}

/// An account's domains, oldest first.
pub async fn list(db: &Db, account: &str) -> Result<Vec<Domain>> {
    db.all(
        "SELECT id, account, name, settings FROM domain WHERE account = $1 ORDER BY LENGTH(id), id",
        args![account],
    )
    .await
}

/// Replaces a domain's settings.
pub async fn configure(tx: &mut Tx, id: &str, mut settings: Settings) -> Result {
    settings.contact_link = contact_link(&settings.contact_link)?;
    settings.country = address::country(&settings.country)?;
    if settings.facts_retention_days > 0
        && !(1..=settings.facts_retention_days).contains(&settings.retention_days)
    {
        return Err(Error::invalid(
            "facts stay at least as long as conversations: give more days, or 0 for ever",
        ));
    }
    limits::count("reasons", settings.reject_reasons.len(), FIELDS_MAX)?;
    settings.reject_reasons = settings
        .reject_reasons
        .iter()
        .map(|reason| limits::required("reason", reason))
        .collect::<Result<_>>()?;
    tx.wake(Topic::Directory(id));
    tx.run("UPDATE domain SET settings = $2 WHERE id = $1", args![id, Json(settings)]).await
}

/// A link whose placeholders can all be filled.
fn contact_link(typed: &str) -> Result<String> {
    let link = limits::link("contact link", typed)?;
    let filled = PLACEHOLDERS.iter().fold(link.clone(), |link, placeholder| link.replace(placeholder, "x"));
    let Some(start) = filled.find(['{', '}']) else { return Ok(link) };
    let unknown = filled[start..].split_inclusive('}').next().unwrap_or_default();
    Err(Error::Invalid(format!(
        "the contact link has '{unknown:.40}', which cannot be filled: use {}",
        PLACEHOLDERS.join(", ")
    )))
}

/// Domains whose events no instance follows.
pub async fn unfollowed(db: &Db) -> Result<Vec<String>> {
    db.all("SELECT domain FROM follower WHERE leased_until < $1", args![db.now()]).await
}

/// Takes an expired lease. Returns the incarnation and the next event.
pub async fn lease(tx: &Tx, domain: &str, instance: &str) -> Result<Option<(u64, u64)>> {
    let sql = "UPDATE follower SET instance = $2, leased_until = $3 + $4
        WHERE domain = $1 AND leased_until < $3 RETURNING incarnation, next_event";
    let place: Option<(i64, i64)> = tx.one(sql, args![domain, instance, tx.now(), LEASE_MS]).await?;
    Ok(place.map(|(incarnation, next)| (incarnation.cast_unsigned(), next.cast_unsigned())))
}

/// Moves the position and renews the lease. A former holder is refused, so each event is applied once even with wrong clocks.
pub async fn advance(
    tx: &Tx,
    domain: &str,
    instance: &str,
    (incarnation, next): (u64, u64),
    lag_ms: i64,
) -> Result {
    let sql = "UPDATE follower SET leased_until = $3, incarnation = $4, next_event = $5, lag_ms = $6
        WHERE domain = $1 AND instance = $2 RETURNING domain";
    let held = tx
        .any(
            sql,
            args![
                domain,
                instance,
                tx.now() + LEASE_MS,
                incarnation.cast_signed(),
                next.cast_signed(),
                lag_ms
            ],
        )
        .await?;
    held.then_some(()).ok_or_else(|| Error::conflict("another instance follows this domain now"))
}

/// Gives a lease up.
pub async fn release(store: &crate::Store, domain: &str, instance: &str) -> Result {
    store
        .write(
            "UPDATE follower SET leased_until = $3 WHERE domain = $1 AND instance = $2",
            args![domain, instance, store.now() - 1],
        )
        .await
}

/// The age of the last events when they were applied, or the time without a follower, in milliseconds.
pub async fn lag(db: &Db, domain: &str) -> Result<i64> {
    let row: Option<(i64, i64)> = db
        .one(
            "SELECT lag_ms, leased_until FROM follower WHERE domain = $1 AND leased_until > 0",
            args![domain],
        )
        .await?;
    Ok(row.map_or(0, |(lag, until)| lag.max(db.now() - until)))
}

/// The greatest [`lag`] of all domains.
pub async fn lag_max(db: &Db) -> Result<i64> {
    let sql = "SELECT MAX(lag_ms), MIN(leased_until) FROM follower WHERE leased_until > 0";
    let (lag, until): (Option<i64>, Option<i64>) = db.one(sql, args![]).await?.unwrap_or_default();
    Ok(lag.zip(until).map_or(0, |(lag, until)| lag.max(db.now() - until)))
}
