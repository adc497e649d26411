//! The part of the directory that is the same for all staff of a domain. An instance builds and compresses it once, and
//! browsers keep it by its hash.

use crate::connections;
use crate::knowledge::assistance::availability::{self, DeskAssistance};
use axum::body::Bytes;
use axum::extract::Path;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use channels::{Capabilities, Channel, SenderIdentity};
use messages::accounts::cluster_config::{self, Kind};
use messages::automations::rules::definitions;
use messages::base::signals::{SignalledValues, Topic};
use messages::content::uploads::Rules;
use messages::customers::custom_fields;
use messages::encryption;
use messages::lists::word_index;
use messages::organisation::rights::Right;
use messages::organisation::statuses::{self, Status};
use messages::organisation::teams;
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use serde_json::value::{RawValue, to_raw_value};
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use web_base::api::answers;
use web_base::http::{self, Rate, Request};
use web_base::{Caller, Result};

/// The time after which it is read again, in case a signal was lost.
const LIFE: Duration = Duration::from_secs(2);
/// A page asks for a hash that an instance lacks only right after a change.
const FRESH_READINGS: Rate = Rate(30, "readings of the directory");

answers! {
    /// The shared part, as a page fetches it.
    #[ts(rename = "SharedDirectory")]
    pub(crate) struct Document {
        #[serde(flatten)]
        common: Common,
        /// Most touchpoints have the same ones.
        capability_sets: Vec<CapabilitySet>,
        /// By touchpoint, where it has a connector.
        senders: BTreeMap<String, Sender>,
    }

    #[ts(rename = "CommonDirectory")]
    pub(super) struct Common {
        #[ts(as = "Vec<cluster_config::Resource>")]
        queues: Box<RawValue>,
        #[ts(as = "Vec<cluster_config::Resource>")]
        touchpoints: Box<RawValue>,
        #[ts(as = "Vec<TeamName>")]
        teams: Box<RawValue>,
        /// The domain's own. Without any, the desk offers its default ones.
        statuses: Vec<Status>,
        /// The touchpoints at which an agent can start a written conversation.
        #[ts(as = "Vec<String>")]
        apps: Box<RawValue>,
        /// The channels whose conversations can wait in an inbox.
        inbox_channels: Vec<Channel>,
        /// The connections whose records stand beside a conversation.
        crms: Vec<connections::Crm>,
        /// Whether a search finds the words of messages.
        searches_messages: bool,
        /// The typed fields of cases, contacts and companies, in their order.
        fields: Vec<custom_fields::Field>,
        has_sla_policies: bool,
        has_scorecards: bool,
        /// Absent while the domain has neither articles nor a model.
        assistance: Option<DeskAssistance>,
        has_articles: bool,
        has_forecast: bool,
        pub(super) has_published_week: bool,
        #[serde(flatten)]
        rules: definitions::Usage,
    }

    struct TeamName {
        id: String,
        name: String,
    }

    /// What can be sent through some touchpoints.
    #[derive(Clone, PartialEq)]
    struct CapabilitySet {
        #[serde(flatten)]
        capabilities: Capabilities,
        channel: Channel,
        files: Rules,
    }

    #[derive(Clone)]
    #[ts(rename = "TouchpointSender")]
    struct Sender {
        /// Its place among the sets of capabilities.
        capability_set: usize,
        /// The link by which a customer starts to write to it; optional.
        link: String,
        #[serde(flatten)]
        sender_identity: SenderIdentity,
    }

    /// What can be sent through a touchpoint.
    pub(super) struct TouchpointCapabilities {
        #[serde(flatten)]
        capabilities: CapabilitySet,
        #[serde(flatten)]
        sender: Sender,
    }
}

pub(super) struct Shared {
    document: Document,
    json: String,
    pub(super) hash: String,
    pub(super) phone_lines: Vec<TouchpointConfig>,
    gzip: OnceLock<Bytes>,
    carriage: OnceLock<Box<RawValue>>,
}

fn json(value: &impl serde::Serialize) -> Box<RawValue> {
    to_raw_value(value).expect("settings are plain data")
}

/// Those who change what the directory lists are few, and must see their own changes at once and at any instance.
pub(crate) fn changes_directory(caller: &Caller) -> bool {
    use Right::*;
    [ManageRouting, ManageTouchpoints, ManageTeams, ManageSettings, ManageAccount]
        .into_iter()
        .any(|right| caller.has(right))
}

impl Shared {
    pub(super) async fn for_caller(caller: &Caller) -> Result<Arc<Self>> {
        if changes_directory(caller) { Self::read(caller).await } else { Self::cached(caller).await }
    }

    /// For a user without any right. A page works with it, and has nothing to show.
    fn empty() -> Arc<Self> {
        let none = || json(&[(); 0]);
        let common = Common {
            queues: none(),
            touchpoints: none(),
            teams: none(),
            statuses: Vec::new(),
            apps: none(),
            inbox_channels: Vec::new(),
            crms: Vec::new(),
            searches_messages: false,
            fields: Vec::new(),
            has_sla_policies: false,
            has_scorecards: false,
            assistance: None,
            has_articles: false,
            has_forecast: false,
            has_published_week: false,
            rules: definitions::Usage { has_rules: false, has_manual_rules: false },
        };
        Self::new(Document { common, capability_sets: Vec::new(), senders: BTreeMap::new() }, &[])
    }

    async fn cached(caller: &Caller) -> Result<Arc<Self>> {
        if !caller.is_staff() {
            return Ok(Self::empty());
        }
        let (store, domain) = (caller.store(), &caller.domain.id);
        let cache = store.memory::<SignalledValues<String, Arc<Self>>>();
        let place = cache.place(domain, LIFE, || store.subscribe(Topic::Directory(domain)));
        place.value.get_or_try_init(|| Self::read(caller)).await.cloned()
    }

    /// It must depend on nothing of the caller but the domain.
    async fn read(caller: &Caller) -> Result<Arc<Self>> {
        let (store, domain, account) = (caller.store(), &caller.domain.id, &caller.user.account);
        let configs = touchpoint_configs::list(store, domain).await?;
        let (capability_sets, senders) = capabilities_of(&configs)?;
        let is_app = |sender: &Sender| {
            let capabilities = &capability_sets[sender.capability_set].capabilities;
            capabilities.agent_may_begin && !capabilities.has_calls
        };
        let apps = Vec::from_iter(senders.iter().filter(|(_, sender)| is_app(sender)).map(|(id, _)| id));
        let queues = cluster_config::list(store, domain, Kind::Queue).await?;
        let teams = teams::list(store, domain).await?.into_iter();
        let common = Common {
            assistance: availability::read(store, domain, &queues).await?,
            queues: json(&cluster_config::with_unique_names(queues)),
            touchpoints: json(&cluster_config::list(store, domain, Kind::Touchpoint).await?),
            teams: json(&Vec::from_iter(teams.map(|team| TeamName { id: team.id, name: team.name }))),
            statuses: statuses::list(store, domain).await?,
            apps: json(&apps),
            inbox_channels: Channel::WITH_INBOX.into(),
            crms: connections::crms(caller).await?,
            searches_messages: word_index::setting(store, account).await?.is_enabled,
            fields: custom_fields::list(store, account).await?,
            has_sla_policies: !messages::cases::policies::list(store, domain).await?.is_empty(),
            has_scorecards: quality_reviews::scorecards::exist(store, domain).await?,
            has_articles: articles::library::revision(store, domain).await? > 0,
            has_forecast: workforce::adherence::has_forecast(store, domain).await?,
            has_published_week: workforce::my_week::has_published_week(store, domain).await?,
            rules: definitions::usage(store, domain).await?,
        };
        Ok(Self::new(Document { common, capability_sets, senders }, &configs))
    }

    fn new(document: Document, configs: &[TouchpointConfig]) -> Arc<Self> {
        let json = http::json(&document);
        Arc::new(Self {
            hash: encryption::hash(&json),
            phone_lines: configs.iter().filter(|config| config.calls().is_some()).cloned().collect(),
            document,
            json,
            gzip: OnceLock::new(),
            carriage: OnceLock::new(),
        })
    }

    pub(super) fn common(&self) -> &Common {
        &self.document.common
    }

    /// Each touchpoint with all its capabilities. In a large centre that is a megabyte.
    pub(super) fn carriage(&self) -> &RawValue {
        let Document { capability_sets, senders, .. } = &self.document;
        let whole = |sender: &Sender| TouchpointCapabilities {
            capabilities: capability_sets[sender.capability_set].clone(),
            sender: sender.clone(),
        };
        self.carriage.get_or_init(|| {
            json(&BTreeMap::from_iter(senders.iter().map(|(id, sender)| (id, whole(sender)))))
        })
    }
}

fn capabilities_of(configs: &[TouchpointConfig]) -> Result<(Vec<CapabilitySet>, BTreeMap<String, Sender>)> {
    let (mut sets, mut senders) = (Vec::new(), BTreeMap::new());
    for config in configs {
        let Ok(connector) = config.connector() else { continue };
        let set = CapabilitySet {
            capabilities: config.capabilities()?,
            channel: config.channel,
            files: config.settings.file_rules(),
        };
        let capability_set = sets.iter().position(|known| *known == set).unwrap_or(sets.len());
        if capability_set == sets.len() {
            sets.push(set);
        }
        let sender_identity = (connector.sender_identity)(&config.settings.own);
        senders.insert(
            config.touchpoint.clone(),
            Sender { capability_set, link: config.line().link, sender_identity },
        );
    }
    Ok((sets, senders))
}

/// `GET /api/directory/HASH`. After a change it gives the present part instead, which the browser then does not keep.
pub async fn serve(Path(hash): Path<String>, request: Request) -> Result<Response> {
    let caller = Caller::of(&request).await?;
    let mut shared = Shared::cached(&caller).await?;
    if shared.hash != hash
        && caller.is_staff()
        && caller.tier.limiter.take(FRESH_READINGS, &caller.user.id).is_ok()
    {
        shared = Shared::read(&caller).await?;
    }
    let cache = if shared.hash == hash { "private, max-age=604800, immutable" } else { "no-store" };
    let headers = [
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, cache),
        (header::VARY, "accept-encoding"),
    ];
    if request.header("accept-encoding").contains("gzip") {
        let gzip = shared.gzip.get_or_init(|| http::assets::gzip(&shared.json)).clone();
        return Ok((headers, [(header::CONTENT_ENCODING, "gzip")], gzip).into_response());
    }
    Ok((headers, shared.json.clone()).into_response())
}
