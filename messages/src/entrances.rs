//! Entrances: the chat widget or the app that leads to a touchpoint, with its settings and secrets.

use crate::details::Details;
use crate::domains::Domain;
use crate::files::{self, Rules};
use crate::limits::{self, FIELDS_MAX, FILE_BYTES_MAX, Fields, STREAMED_BYTES_MAX};
use crate::signals::Topic;
use crate::sql::Json;
use crate::{DAY_MS, Db, Error, Result, Tx, address, seal};
use base64::prelude::{BASE64_STANDARD, Engine};
use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;

/// The channel of the chat widget.
pub const CHAT: &str = "chat";
/// The channel of a company's own app.
pub const APP: &str = "digital_connect";

record! {
    /// A touchpoint's way in.
    #[derive(ts_rs::TS)]
    pub struct Entrance {
        pub touchpoint: String,
        pub account: String,
        pub domain: String,
        pub channel: String,
        pub public_key: String,
        pub settings: Json<Settings>,
        pub last_position: i64,
        #[serde(skip)]
        secret: Vec<u8>,
    }
}

impl Entrance {
    /// The secret that signs webhooks and visitors' identities.
    pub fn secret(&self, db: &Db) -> Result<String> {
        db.keys.with_any(|key| key.open_json(&self.touchpoint, self.secret.clone()))
    }

    /// The secret, and the former one while it still signs webhooks.
    pub async fn webhook_secrets(&self, db: &Db) -> Result<Vec<String>> {
        let mut secrets = vec![self.secret(db)?];
        let sql = "SELECT secret FROM former_secret WHERE touchpoint = $1 AND expires_at > $2";
        if let Some(sealed) = db.one::<Vec<u8>>(sql, args![self.touchpoint, db.now()]).await? {
            secrets.push(db.keys.with_any(|key| key.open_json(&self.touchpoint, sealed.clone()))?);
        }
        Ok(secrets)
    }
}

/// The settings of an entrance.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "EntranceSettings")]
pub struct Settings {
    /// Hosts whose pages may show the widget.
    pub sites: Vec<String>,
    /// Defaults of the widget's options, such as `color` and `greeting`.
    pub widget: Fields,
    /// The form before a chat.
    pub form: Vec<Question>,
    /// Whether anonymous visitors are refused.
    pub identity_required: bool,
    /// New chats a minute, at each instance.
    pub chats_per_minute: Option<u32>,
    /// Routes; the first that matches counts.
    pub routes: Vec<Route>,
    /// The country of national phone numbers.
    pub country: String,
    /// The app's address for webhooks.
    pub webhook: String,
    /// The largest file, in MiB; 10 by default.
    pub file_mib: Option<u16>,
    /// The endings of the files that customers and agents may send; empty: all.
    pub file_types: Vec<String>,
}

/// A field of the form before a chat.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct Question {
    /// The field's name. `name`, `email` and `phone` become suggestions for the contact.
    pub name: String,
    /// Its label.
    pub label: String,
    /// Its choices; without any it takes free text.
    pub options: Vec<String>,
    /// Whether the widget insists on it.
    pub required: bool,
}

/// Other routing than the touchpoint's, for a value in the form or the data.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct Route {
    /// The field's name.
    pub field: String,
    /// Its value, in any case.
    pub value: String,
    /// An optional queue.
    pub queue: String,
    /// An optional priority.
    pub priority: Option<u8>,
    /// An optional skill that is required for the first minute.
    pub skill: String,
}

impl Settings {
    pub(crate) fn route(&self, details: &Details) -> Option<&Route> {
        let plain = |text: &str| text.trim().to_lowercase().nfc().collect::<String>();
        let same = |one: &str, other: &str| plain(one) == plain(other);
        let fields = || details.form.iter().chain(&details.data);
        self.routes
            .iter()
            .find(|route| fields().any(|(name, value)| same(name, &route.field) && same(value, &route.value)))
    }

    /// The files that it takes.
    #[must_use]
    pub fn file_rules(&self) -> Rules {
        let bytes_max = self.file_mib.map_or(FILE_BYTES_MAX, |mib| usize::from(mib) << 20);
        Rules { bytes_max, types: files::with_synonyms(&self.file_types) }
    }

    /// `file_bytes_max` is the largest file that the channel can carry.
    fn checked(mut self, file_bytes_max: usize) -> Result<Self> {
        if !(1..=file_bytes_max).contains(&self.file_rules().bytes_max) {
            let max = file_bytes_max >> 20;
            return Err(Error::invalid(wording!(
                "file_limit",
                "the largest file must be from 1 to {max} MiB",
                max
            )));
        }
        self.file_types = files::endings(&self.file_types)?;
        limits::count("sites", self.sites.len(), FIELDS_MAX)?;
        limits::count("routes", self.routes.len(), FIELDS_MAX)?;
        limits::count("form fields", self.form.len(), FIELDS_MAX)?;
        limits::fields(&self.widget)?;
        for question in &mut self.form {
            question.name = limits::required("name of a form field", &question.name)?.to_lowercase();
        }
        if self.chats_per_minute == Some(0) {
            return Err(Error::invalid(wording!("no_chats", "new chats a minute must be 1 or more")));
        }
        self.sites = self.sites.iter().map(|typed| site(typed)).collect::<Result<_>>()?;
        self.country = address::country(&self.country)?;
        self.webhook = webhook(&self.webhook)?;
        Ok(self)
    }
}

/// An optional address that webhooks can be sent to.
fn webhook(typed: &str) -> Result<String> {
    let link = limits::link("webhook", typed)?;
    if !link.is_empty() {
        access::http::target(&link)
            .map_err(|fault| Error::invalid(wording!("bad_webhook", "the webhook {fault}")))?;
    }
    Ok(link)
}

/// The host and port of a site, without `www.`. The result is safe in a header.
pub fn site(typed: &str) -> Result<String> {
    let lower = limits::required("site", typed)?.to_lowercase();
    let bare = lower.strip_prefix("https://").or_else(|| lower.strip_prefix("http://")).unwrap_or(&lower);
    let before_query = bare.split(['?', '#']).next().unwrap_or_default();
    if bare.contains(' ') || before_query.contains([',', ';']) {
        return Err(Error::invalid(wording!(
            "several_sites",
            "'{lower}' is not one site: write each on a line of its own",
            lower
        )));
    }
    let site = before_query.split('/').next().unwrap_or_default().trim_start_matches("www.");
    let (host, port) = site.split_once(':').unwrap_or((site, "80"));
    let has_broken_scheme = matches!(host, "http" | "https") || before_query.contains("//");
    let is_port = !port.starts_with('+') && port.parse::<std::num::NonZeroU16>().is_ok();
    let is_label = |label: &str| {
        !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    };
    if host.strip_prefix("*.").unwrap_or(host).split('.').all(is_label) && is_port && !has_broken_scheme {
        return Ok(site.to_owned());
    }
    Err(Error::invalid(wording!(
        "no_site",
        "'{lower}' is no site: it looks like example.com or *.example.com, with other alphabets in their xn-- form",
        lower
    )))
}

async fn by(db: &Db, column: &str, value: &str) -> Result<Vec<Entrance>> {
    db.all(&format!("SELECT {} FROM entrance e WHERE {column} = $1", Entrance::columns("e")), args![value])
        .await
}

/// A touchpoint's entrance.
pub async fn get(db: &Db, touchpoint: &str) -> Result<Option<Entrance>> {
    Ok(by(db, "touchpoint", touchpoint).await?.pop())
}

/// A domain's entrances.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Entrance>> {
    by(db, "domain", domain).await
}

/// The chat with a public key.
pub async fn chat(db: &Db, key: &str) -> Result<Entrance> {
    by(db, "public_key", key)
        .await?
        .pop()
        .filter(|entrance| entrance.channel == CHAT)
        .ok_or(Error::Unknown("chat"))
}

/// The app with an API key.
pub async fn app(db: &Db, key: &str) -> Result<Option<Entrance>> {
    Ok(by(db, "api_key_hash", &seal::hash(key)).await?.pop().filter(|entrance| entrance.channel == APP))
}

/// Creates an entrance, or replaces its settings.
pub async fn save(
    tx: &mut Tx,
    domain: &Domain,
    touchpoint: &str,
    channel: &str,
    settings: Settings,
) -> Result<Entrance> {
    if channel != CHAT && channel != APP {
        return Err(Error::invalid("only chat and digital_connect touchpoints have a way in here"));
    }
    // An app gets a file within one answer.
    let file_bytes_max = if channel == APP { FILE_BYTES_MAX } else { STREAMED_BYTES_MAX };
    let (settings, secret) = (
        Json(settings.checked(file_bytes_max)?),
        crate::master::sealing(tx).await?.seal_json(touchpoint, &new_secret()),
    );
    let sql = "INSERT INTO entrance (touchpoint, account, domain, channel, public_key, api_key_hash, secret, settings)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8) ON CONFLICT (touchpoint) DO UPDATE SET settings = $8";
    tx.run(
        sql,
        args![
            touchpoint,
            domain.account,
            domain.id,
            channel,
            seal::token()[..16],
            seal::token(),
            secret,
            settings
        ],
    )
    .await?;
    tx.wake(Topic::Directory(&domain.id));
    get(tx, touchpoint).await?.ok_or(Error::Unknown("touchpoint"))
}

fn new_secret() -> String {
    format!("whsec_{}", BASE64_STANDARD.encode(seal::random::<24>()))
}

/// Replaces the API key and the signing secret, and returns both. With `overlap` the former secret signs webhooks too,
/// for a day.
pub async fn renew_secrets(tx: &mut Tx, touchpoint: &str, overlap: bool) -> Result<(String, String)> {
    let former = get(tx, touchpoint).await?.ok_or(Error::Unknown("touchpoint"))?.secret(tx)?;
    tx.run("DELETE FROM former_secret WHERE touchpoint = $1", args![touchpoint]).await?;
    if overlap {
        let sealed = crate::master::sealing(tx).await?.seal_json(touchpoint, &former);
        let sql = "INSERT INTO former_secret (touchpoint, secret, expires_at) VALUES ($1, $2, $3)
            ON CONFLICT DO NOTHING";
        tx.run(sql, args![touchpoint, sealed, tx.now() + DAY_MS]).await?;
    }
    let (api_key, secret) = (format!("app_{}", seal::token()), new_secret());
    let sql = "UPDATE entrance SET api_key_hash = $2, secret = $3 WHERE touchpoint = $1 RETURNING domain";
    let domain: Option<String> = tx
        .one(
            sql,
            args![
                touchpoint,
                seal::hash(&api_key),
                crate::master::sealing(tx).await?.seal_json(touchpoint, &secret)
            ],
        )
        .await?;
    tx.wake(Topic::Feed(touchpoint));
    tx.wake(Topic::Directory(&domain.ok_or(Error::Unknown("touchpoint"))?));
    Ok((api_key, secret))
}

#[cfg(test)]
mod tests {
    use super::site;

    #[test]
    fn sites_are_read_as_pasted() {
        for typed in ["example.com", " HTTPS://www.Example.com/shop?a=1 ", "http://example.com/"] {
            assert_eq!(site(typed).as_deref(), Ok("example.com"));
        }
        assert_eq!(site("*.example.com:8080").as_deref(), Ok("*.example.com:8080"));
        for typed in ["*", "a.com; script-src *", "a.com\r\nX: y", "a.com:x", "ñ.es"] {
            assert!(site(typed).is_err(), "{typed}");
        }
    }
}
