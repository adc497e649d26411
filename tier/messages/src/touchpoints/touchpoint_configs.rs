//! The configuration of touchpoints (the table `entrance`): each one's connector, settings and secrets.

use crate::accounts::domains::Domain;
use crate::base::job_lanes::Lane;
use crate::base::limits::{self, FIELDS_MAX, FILE_BYTES_MAX};
use crate::base::signals::Topic;
use crate::content::uploads::{self, Rules};
use crate::conversations::thread_details::Details;
use crate::customers::address;
use crate::sql::Json;
use crate::touchpoints::rating_settings::Survey;
use crate::touchpoints::{credentials, provider_addresses};
use crate::{DAY_MS, Db, Error, Result, Tx, Write, encryption, leases};
use base64::prelude::{BASE64_STANDARD, Engine};
use channels::{Capabilities, Channel, Connector, Line, SendRestrictions, registry, voice};
use outside::form::{self, Credentials, Values};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use store::jobs::throttle;
use unicode_normalization::UnicodeNormalization;

/// The kind of the leases under which one instance listens at a touchpoint.
pub const LISTENERS: &str = "listener";
/// The kind of the leases under which one instance carries the calls of a voice touchpoint, enabled or not.
pub const SWITCHBOARDS: &str = "switchboard";

record! {
    /// A touchpoint's connector, with its settings and secrets.
    pub struct TouchpointConfig {
        pub touchpoint: String,
        pub account: String,
        pub domain: String,
        pub channel: Channel,
        pub connector: String,
        pub public_key: String,
        pub settings: Json<Settings>,
        pub last_position: i64,
        pub connected_by: String,
        pub connected_at: Option<i64>,
        #[serde(skip)]
        pub limits_agents: bool,
        #[serde(skip)]
        secret: Vec<u8>,
    }
}

impl TouchpointConfig {
    /// Its connector. A store from another build may name one that this build lacks.
    pub fn connector(&self) -> Result<&'static Connector> {
        registry::named(&self.connector).ok_or(Error::Unknown("connector"))
    }

    /// Its connector's capabilities, as its settings change them.
    pub fn capabilities(&self) -> Result<Capabilities> {
        let usual = self.connector()?.capabilities;
        Ok(Capabilities { reply_window_ms: self.line().reply_window_ms.or(usual.reply_window_ms), ..usual })
    }

    /// A mailbox's address, followed by its aliases.
    pub(crate) fn own_addresses(&self) -> Result<Vec<String>> {
        let identity = (self.connector()?.sender_identity)(&self.settings.own);
        Ok([identity.address].into_iter().chain(identity.aliases).collect())
    }

    /// Its number or Page.
    #[must_use]
    pub fn line(&self) -> Line {
        self.connector().map(|connector| (connector.line)(&self.settings.own)).unwrap_or_default()
    }

    /// The settings of its calls, if it carries calls and is enabled.
    #[must_use]
    pub fn calls(&self) -> Option<voice::Settings> {
        self.connector().ok().filter(|connector| connector.capabilities.has_calls)?;
        self.settings.own().ok().filter(|settings: &voice::Settings| settings.is_enabled)
    }

    /// What it cannot send to an address.
    #[must_use]
    pub fn refusals(&self, address: &str) -> SendRestrictions {
        self.connector()
            .map(|connector| (connector.refusals)(&self.settings.own, address))
            .unwrap_or_default()
    }

    /// The secret that signs webhooks and visitors' identities.
    pub fn secret(&self, db: &Db) -> Result<String> {
        db.keys.with_any(|key| key.decrypt_json(&self.touchpoint, self.secret.clone()))
    }

    /// The secret, and the previous one while it still signs webhooks.
    pub async fn webhook_secrets(&self, db: &Db) -> Result<Vec<String>> {
        let mut secrets = vec![self.secret(db)?];
        let sql = "SELECT secret FROM former_secret WHERE touchpoint = $1 AND expires_at > $2";
        if let Some(encrypted) = db.one::<Vec<u8>>(sql, args![self.touchpoint, db.now()]).await? {
            secrets.push(db.keys.with_any(|key| key.decrypt_json(&self.touchpoint, encrypted.clone()))?);
        }
        Ok(secrets)
    }
}

/// The settings of a touchpoint.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "TouchpointSettings")]
pub struct Settings {
    /// The id of a flow, in place of routes; optional.
    pub flow: String,
    /// Routes; the first that matches counts.
    pub routes: Vec<Route>,
    /// The country of national phone numbers.
    pub country: String,
    /// The largest file, in MiB; 10 by default.
    pub file_mib: Option<u16>,
    /// The endings of the files that customers and agents may send; empty: all.
    pub file_types: Vec<String>,
    /// The question for a rating after a conversation; absent: none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub rating: Option<Survey>,
    /// The settings that are specific to its connector.
    #[serde(flatten)]
    #[ts(skip)]
    pub own: Values,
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
    /// The connector's settings, parsed into its own type.
    pub fn own<T: DeserializeOwned>(&self) -> Result<T> {
        form::read(&self.own)
    }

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
        Rules { bytes_max, types: uploads::with_synonyms(&self.file_types) }
    }

    /// Validates them for a connector, and gives them the form in which they are stored.
    pub fn checked(mut self, connector: &Connector) -> Result<Self> {
        let Capabilities { file_bytes_max, file_bytes_default, .. } = connector.capabilities;
        if self.file_mib.is_none() && file_bytes_default != FILE_BYTES_MAX {
            self.file_mib = u16::try_from(file_bytes_default >> 20).ok();
        }
        if !(1..=file_bytes_max).contains(&self.file_rules().bytes_max) {
            let max = file_bytes_max >> 20;
            return Err(Error::invalid(wording!(
                "file_limit",
                "the largest file must be from 1 to {max} MiB",
                max
            )));
        }
        self.file_types = uploads::endings(&self.file_types)?;
        limits::count("routes", self.routes.len(), FIELDS_MAX)?;
        self.rating.iter().try_for_each(Survey::check)?;
        self.country = address::country(&self.country)?;
        let rate_limits =
            if connector.has_provider() { outside::rate_limits::check(&self.own)? } else { Values::new() };
        self.own = (connector.check)(&self.own)?;
        self.own.extend(rate_limits);
        Ok(self)
    }
}

fn select_by(column: &str) -> String {
    format!("SELECT {} FROM entrance e WHERE {column} = $1", TouchpointConfig::columns("e"))
}

/// From the cache, so `last_position` may be out of date.
async fn by(db: &Db, column: &str, value: &str) -> Result<Option<TouchpointConfig>> {
    db.cached().one(&select_by(column), args![value]).await
}

/// A touchpoint's configuration.
pub async fn get(db: &Db, touchpoint: &str) -> Result<Option<TouchpointConfig>> {
    by(db, "touchpoint", touchpoint).await
}

/// The configurations of a domain's touchpoints.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<TouchpointConfig>> {
    db.all(&select_by("domain"), args![domain]).await
}

/// The touchpoint with a public key.
pub async fn by_public_key(db: &Db, key: &str) -> Result<Option<TouchpointConfig>> {
    by(db, "public_key", key).await
}

/// The touchpoint with an API key.
pub async fn by_api_key(db: &Db, key: &str) -> Result<Option<TouchpointConfig>> {
    by(db, "api_key_hash", &encryption::hash(key)).await
}

/// A touchpoint's connector, if it has one.
pub async fn connector(db: &Db, touchpoint: &str) -> Result<Option<&'static Connector>> {
    let name = db
        .cached()
        .even_if_empty()
        .one::<String>("SELECT connector FROM entrance WHERE touchpoint = $1", args![touchpoint])
        .await?;
    Ok(name.and_then(|name| registry::named(&name)))
}

/// The settings that an administrator gives a touchpoint.
#[derive(Default, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "SaveTouchpoint")]
#[allow(missing_docs)]
pub struct Change {
    pub touchpoint: String,
    /// Its channel; for a new touchpoint.
    pub channel: Option<Channel>,
    /// Its connector; for a new touchpoint, and optional.
    pub connector: String,
    /// All its settings.
    pub settings: Settings,
    /// An empty or missing one stays as it is.
    pub credentials: Credentials,
}

/// Creates a touchpoint's configuration, or replaces its settings.
#[store::boxed_future]
pub async fn save(tx: &mut Tx, domain: &Domain, mut change: Change) -> Result<TouchpointConfig> {
    let touchpoint = &change.touchpoint;
    tx.exclusively(touchpoint).await?;
    let former = get(tx, touchpoint).await?;
    let connector = match &former {
        Some(former) => former.connector()?,
        None => {
            change.channel.and_then(|channel| registry::of_channel(channel, &change.connector)).ok_or_else(
                || Error::invalid("this channel has no such connector: the call `connectors` lists them"),
            )?
        }
    };
    if former.is_none() && change.settings.file_types.is_empty() {
        change.settings.file_types = connector.file_types.iter().map(|ending| (*ending).to_owned()).collect();
    }
    let settings = change.settings.checked(connector)?;
    let published = "SELECT id FROM flow WHERE domain = $1 AND id = $2 AND published <> ''";
    if !settings.flow.is_empty() && !tx.any(published, args![domain.id, settings.flow]).await? {
        return Err(Error::invalid(wording!(
            "flow_unpublished",
            "this flow does not exist, or is not published yet"
        )));
    }
    let owner = provider_addresses::Owner {
        account: domain.account.clone(),
        channel: connector.channel,
        touchpoint: touchpoint.clone(),
    };
    provider_addresses::claim(tx, &owner, &(connector.line)(&settings.own).addresses).await?;
    let kept = match former {
        Some(former) => {
            let stored = credentials::get(tx, touchpoint).await?;
            form::kept(connector.form, &former.settings.own, &settings.own, stored)
        }
        None => Credentials::new(),
    };
    let merged = form::credentials(connector.form, &settings.own, &change.credentials, &kept)?;
    (connector.check_credentials)(&settings.own, &merged)?;
    credentials::save(tx, touchpoint, &merged).await?;

    let secret = crate::master_key::current(tx).await?.encrypt_json(touchpoint, &new_secret());
    let row = values![
        touchpoint,
        account = domain.account,
        domain = domain.id,
        channel = connector.channel,
        connector = connector.name,
        public_key = encryption::token()[..16],
        api_key_hash = encryption::token(),
        secret,
        settings = Json(settings),
        checked_at = tx.now()
    ];
    Write::insert("entrance", row).on_conflict_update("touchpoint", &["settings"]).run(tx).await?;
    if connector.capabilities.has_calls {
        leases::add(tx, SWITCHBOARDS, touchpoint).await?;
    } else if connector.hook.is_none() {
        leases::add(tx, LISTENERS, touchpoint).await?;
    }
    tx.wake(Topic::Directory(&domain.id));
    let config = get(tx, touchpoint).await?.ok_or(Error::Unknown("touchpoint"))?;
    apply_rate_limits(tx, &config).await?;
    Ok(config)
}

/// Gives the job queue the limits in a touchpoint's settings.
pub(crate) async fn apply_rate_limits(tx: &Tx, config: &TouchpointConfig) -> Result {
    let Some(limits) = config.line().throttle else { return Ok(()) };
    throttle::set(tx, Lane::Provider.word(), &config.touchpoint, limits).await
}

/// Records the name of the user who has given a touchpoint credentials.
pub async fn note_connected(tx: &Tx, touchpoint: &str, user: &str) -> Result {
    let sql = "UPDATE entrance SET connected_by = $2, connected_at = $3 WHERE touchpoint = $1";
    tx.run(sql, args![touchpoint, user, tx.now()]).await
}

pub(crate) fn new_secret() -> String {
    format!("whsec_{}", BASE64_STANDARD.encode(encryption::random::<24>()))
}

/// Replaces the API key and the signing secret, and returns both. With `overlap` the previous secret signs webhooks
/// too, for a day.
pub async fn renew_secrets(tx: &mut Tx, touchpoint: &str, overlap: bool) -> Result<(String, String)> {
    let former = get(tx, touchpoint).await?.ok_or(Error::Unknown("touchpoint"))?.secret(tx)?;
    tx.run("DELETE FROM former_secret WHERE touchpoint = $1", args![touchpoint]).await?;
    if overlap {
        let encrypted = crate::master_key::current(tx).await?.encrypt_json(touchpoint, &former);
        let row = values![touchpoint, secret = encrypted, expires_at = tx.now() + DAY_MS];
        Write::insert("former_secret", row).on_conflict_ignore().run(tx).await?;
    }
    let (api_key, secret) = (format!("app_{}", encryption::token()), new_secret());
    let sql = "UPDATE entrance SET api_key_hash = $2, secret = $3 WHERE touchpoint = $1 RETURNING domain";
    let domain: Option<String> = tx
        .one(
            sql,
            args![
                touchpoint,
                encryption::hash(&api_key),
                crate::master_key::current(tx).await?.encrypt_json(touchpoint, &secret)
            ],
        )
        .await?;
    tx.wake(Topic::Feed(touchpoint));
    tx.wake(Topic::Directory(&domain.ok_or(Error::Unknown("touchpoint"))?));
    Ok((api_key, secret))
}

/// The addresses and aliases of an account's mailboxes.
pub(crate) async fn mailbox_addresses(db: &Db, account: &str) -> Result<Vec<String>> {
    let mut addresses = Vec::new();
    for domain in crate::accounts::domains::cached_list(db, account).await?.iter() {
        for config in list(db, &domain.id).await?.iter().filter(|config| config.channel.has_letters()) {
            addresses.extend(config.own_addresses().unwrap_or_default());
        }
    }
    Ok(addresses)
}
