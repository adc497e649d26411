//! The facts that all screens use. A page gets them when it loads, and again after each change.

use super::calls::browser_phones::BrowserPhone;
use super::connections;
use super::desk::phone_lines::{self, CallLine};
use super::knowledge::assistance::availability::{self, DeskAssistance};
use channels::{Capabilities, Channel, SenderIdentity};
use messages::Store;
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::accounts::domains::{self, Domain};
use messages::automations::connections::health::Notice;
use messages::base::signals::{SignalledValues, Topic};
use messages::content::pictures;
use messages::content::uploads::Rules;
use messages::customers::{companies, custom_fields};
use messages::maintenance::restore_notice;
use messages::organisation::area::Area;
use messages::organisation::rights::Right;
use messages::organisation::statuses::{self, Status};
use messages::organisation::teams;
use messages::staff::users::User;
use messages::touchpoints::health::{self, Health};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use serde_json::value::{RawValue, to_raw_value};
use std::collections::BTreeMap;
use std::time::Duration;
use web_base::Caller;
use web_base::api::answers;
use web_base::{Result, http};

/// The time after which the shared part is read again, in case a signal was lost.
const SHARED_LIFE: Duration = Duration::from_secs(2);

answers! {
    /// The facts that all screens use.
    pub(super) struct Directory {
        user: User,
        /// The rights that the user holds in this domain, and where.
        rights: BTreeMap<Right, Area>,
        /// The user's signature for e-mails, as HTML.
        signature: String,
        /// The id of the user's picture; empty without one.
        picture: String,
        /// The user's agent in this domain; empty if there is none.
        agent: String,
        domain: Domain,
        /// All that the user may open.
        domains: Vec<Domain>,
        #[ts(as = "Vec<Resource>")]
        queues: Box<RawValue>,
        #[ts(as = "Vec<Resource>")]
        touchpoints: Box<RawValue>,
        #[ts(as = "Vec<TeamName>")]
        teams: Box<RawValue>,
        /// The domain's own. Without any, the desk offers its default ones.
        statuses: Vec<Status>,
        /// The touchpoints at which an agent can start a written conversation.
        #[ts(as = "Vec<String>")]
        apps: Box<RawValue>,
        /// The lines at which the user's agent can call, its likeliest first.
        lines: Vec<CallLine>,
        /// The user's extension or number, as it was typed; optional.
        pub(super) phone: String,
        pub(super) browser_phone: BrowserPhone,
        /// By touchpoint, where it has a connector.
        #[ts(as = "BTreeMap<String, TouchpointCapabilities>")]
        carriage: Box<RawValue>,
        /// The channels whose conversations can wait in an inbox.
        inbox_channels: Vec<Channel>,
        /// For administrators: the touchpoints with a lasting failure.
        notices: Vec<Health>,
        /// The same of connections and rules.
        automation_notices: Vec<Notice>,
        /// For administrators: the end of the day, while a daily limit is reached.
        daily_limit_until: Option<i64>,
        /// For administrators: whether a restore awaits them.
        has_restore_notice: bool,
        /// The connections whose records stand beside a conversation.
        crms: Vec<connections::Crm>,
        /// Whether a search finds the words of messages.
        searches_messages: bool,
        /// The typed fields of cases, contacts and companies, in their order.
        fields: Vec<custom_fields::Field>,
        has_companies: bool,
        has_sla_policies: bool,
        has_scorecards: bool,
        /// Absent while the domain has neither articles nor a model.
        assistance: Option<DeskAssistance>,
        has_articles: bool,
        has_forecast: bool,
        has_published_week: bool,
        /// The swaps that wait for the user's answer. Absent without a desk or a published week.
        pub(super) swap_offers: Option<i64>,
        #[serde(flatten)]
        rules: messages::automations::rules::definitions::Usage,
        public_url: Option<String>,
        now: i64,
        /// The version of the pages.
        version: String,
    }

    struct TeamName {
        id: String,
        name: String,
    }

    /// What can be sent through a touchpoint.
    struct TouchpointCapabilities {
        #[serde(flatten)]
        capabilities: Capabilities,
        channel: Channel,
        files: Rules,
        /// The link by which a customer starts to write to it; optional.
        link: String,
        #[serde(flatten)]
        sender_identity: SenderIdentity,
    }
}

/// The part that is the same for a domain's users. In a large centre it has over a megabyte, so they share its JSON.
#[derive(Clone)]
struct SharedPart {
    queues: Box<RawValue>,
    touchpoints: Box<RawValue>,
    teams: Box<RawValue>,
    apps: Box<RawValue>,
    carriage: Box<RawValue>,
    phone_lines: Vec<TouchpointConfig>,
    assistance: Option<DeskAssistance>,
    has_forecast: bool,
    has_published_week: bool,
}

fn json(value: &impl serde::Serialize) -> Box<RawValue> {
    to_raw_value(value).expect("settings are plain data")
}

/// Those who change what the directory lists are few, and must see their own changes at once and at any instance.
pub(super) fn changes_directory(caller: &Caller) -> bool {
    use Right::*;
    [ManageRouting, ManageTouchpoints, ManageTeams, ManageSettings, ManageAccount]
        .into_iter()
        .any(|right| caller.has(right))
}

impl SharedPart {
    async fn for_caller(caller: &Caller) -> Result<Self> {
        let (store, domain) = (caller.store(), &caller.domain.id);
        if changes_directory(caller) {
            return Self::read(store, domain).await;
        }
        let cache = store.memory::<SignalledValues<String, Self>>();
        let place = cache.place(domain, SHARED_LIFE, || store.subscribe(Topic::Directory(domain)));
        place.value.get_or_try_init(|| Self::read(store, domain)).await.cloned()
    }

    async fn read(store: &Store, domain: &str) -> Result<Self> {
        let configs = touchpoint_configs::list(store, domain).await?;
        let mut carriage = BTreeMap::new();
        for config in &configs {
            let Ok(connector) = config.connector() else { continue };
            let carried = TouchpointCapabilities {
                capabilities: config.capabilities()?,
                channel: config.channel,
                files: config.settings.file_rules(),
                link: config.line().link,
                sender_identity: (connector.sender_identity)(&config.settings.own),
            };
            carriage.insert(&config.touchpoint, carried);
        }
        let apps: Vec<_> = carriage
            .iter()
            .filter(|(_, one)| one.capabilities.agent_may_begin && !one.capabilities.has_calls)
            .map(|(id, _)| id)
            .collect();
        let queues = cluster_config::list(store, domain, Kind::Queue).await?;
        let teams = teams::list(store, domain).await?.into_iter();
        let teams: Vec<TeamName> = teams.map(|team| TeamName { id: team.id, name: team.name }).collect();
        Ok(Self {
            has_published_week: workforce::my_week::has_published_week(store, domain).await?,
            has_forecast: workforce::adherence::has_forecast(store, domain).await?,
            assistance: availability::read(store, domain, &queues).await?,
            teams: json(&teams),
            queues: json(&cluster_config::with_unique_names(queues)),
            touchpoints: json(&cluster_config::list(store, domain, Kind::Touchpoint).await?),
            apps: json(&apps),
            carriage: json(&carriage),
            phone_lines: configs.iter().filter(|config| config.calls().is_some()).cloned().collect(),
        })
    }
}

pub(super) async fn read(caller: &Caller) -> Result<Directory> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let mut domains = domains::list(store, &caller.user.account).await?;
    let grants = caller.permissions.grants();
    domains.retain(|domain| caller.user.is_listed_in(&domain.id) || grants.has_role_in(&domain.id));
    let shared = SharedPart::for_caller(caller).await?;
    Ok(Directory {
        user: caller.user.clone(),
        rights: caller.permissions.areas(),
        teams: shared.teams,
        statuses: statuses::list(store, domain).await?,
        signature: messages::staff::signatures::get(store, &caller.user.id).await?,
        picture: pictures::of_user(store, &caller.user.id).await?,
        agent: caller.agent().to_owned(),
        domain: caller.domain.clone(),
        domains,
        queues: shared.queues,
        touchpoints: shared.touchpoints,
        apps: shared.apps,
        lines: phone_lines::list(caller, &shared.phone_lines).await?,
        phone: messages::staff::phones::of_user(store, &caller.user.id).await?.typed,
        browser_phone: BrowserPhone::read(caller, &shared.phone_lines).await?,
        carriage: shared.carriage,
        inbox_channels: Channel::WITH_INBOX.into(),
        notices: if caller.has(Right::ManageTouchpoints) {
            health::lasting(store, Some(domain)).await?
        } else {
            Vec::new()
        },
        automation_notices: if caller.has(Right::ManageAutomations) {
            messages::automations::connections::health::lasting(store, Some(domain)).await?
        } else {
            Vec::new()
        },
        daily_limit_until: if caller.has(Right::ManageSettings) {
            messages::accounts::daily_limits::reached_until(store, domain).await?
        } else {
            None
        },
        has_restore_notice: caller.has(Right::ManageSettings)
            && restore_notice::find(store, &caller.user.account).await?.is_some(),
        crms: connections::crms(caller).await?,
        searches_messages: messages::lists::word_index::setting(store, &caller.user.account)
            .await?
            .is_enabled,
        fields: custom_fields::list(store, &caller.user.account).await?,
        has_companies: companies::exist(store, &caller.user.account).await?,
        has_sla_policies: !messages::cases::policies::list(store, domain).await?.is_empty(),
        has_scorecards: messages::quality::scorecards::exist(store, domain).await?,
        has_articles: articles::library::revision(store, domain).await? > 0,
        assistance: shared.assistance,
        has_forecast: shared.has_forecast,
        has_published_week: shared.has_published_week,
        swap_offers: if shared.has_published_week && !caller.agent().is_empty() {
            Some(workforce::requests::swaps::count_offers(store, caller.agent()).await?)
        } else {
            None
        },
        rules: messages::automations::rules::definitions::usage(store, domain).await?,
        public_url: caller.tier.public_url.clone(),
        now: store.now(),
        version: http::assets::version(),
    })
}
