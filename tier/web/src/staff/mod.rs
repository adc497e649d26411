//! The endpoints for agents, supervisors and administrators, with a module for each screen.

#[cfg(test)]
mod access_table;
pub(crate) mod auth;
mod cluster_proxy;
mod connections;
pub(crate) mod contacts;
pub(crate) mod desk;
mod endpoints;
pub(crate) mod flows;
pub(crate) mod history;
pub(crate) mod live;
pub(crate) mod people;
pub(crate) mod reports;
mod rules;
pub(crate) mod settings;
pub(crate) mod touchpoints;

use self::auth::access::Caller;
use self::endpoints::ENDPOINTS;
use crate::Result;
use crate::api::{Nothing, answers};
use crate::http::page::Page;
use crate::http::{self, BODY_MAX, FILE_BODY_MAX, Request};
use axum::extract::Path;
use axum::response::{IntoResponse, Redirect, Response};
use channels::{Capabilities, Channel, SenderIdentity};
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::accounts::domains::{self, Domain};
use messages::automations::connections::health::Notice;
use messages::content::uploads::Rules;
use messages::staff::users::{Role, User};
use messages::touchpoints::health::{self, Health};
use std::collections::BTreeMap;

answers! {
    /// The facts that all screens use.
    struct Directory {
        user: User,
        /// The user's signature for e-mails, as HTML.
        signature: String,
        /// The user's agent in this domain; empty if there is none.
        agent: String,
        domain: Domain,
        /// All that the user may open.
        domains: Vec<Domain>,
        queues: Vec<Resource>,
        touchpoints: Vec<Resource>,
        /// The touchpoints at which an agent can start a written conversation.
        apps: Vec<String>,
        /// The lines at which the user's agent can call, its likeliest first.
        lines: Vec<desk::phone_lines::CallLine>,
        /// The user's extension or number, as it was typed; optional.
        phone: String,
        /// By touchpoint, where it has a connector.
        carriage: BTreeMap<String, TouchpointCapabilities>,
        /// The channels whose conversations can wait in an inbox.
        inbox_channels: Vec<Channel>,
        /// For administrators: the touchpoints with a lasting failure.
        notices: Vec<Health>,
        /// The same of connections and rules.
        automation_notices: Vec<Notice>,
        /// For administrators: the end of the day, while a daily limit is reached.
        daily_limit_until: Option<i64>,
        /// The connections whose records stand beside a conversation.
        crms: Vec<connections::Crm>,
        /// Whether a search finds the words of messages.
        searches_messages: bool,
        #[serde(flatten)]
        rules: messages::automations::rules::definitions::Usage,
        public_url: Option<String>,
        now: i64,
        /// The version of the pages.
        version: String,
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

#[cfg(test)]
pub(crate) fn declare(types: &mut crate::api::typescript::Types) {
    use ts_rs::TypeVisitor;
    ENDPOINTS.iter().for_each(|endpoint| (endpoint.declare)(types));
    live::declare(types);
    types.visit::<Directory>();
    types.visit::<crate::api::Uploaded>();
    types.visit::<desk::session::DeskView>();
    types.visit::<desk::watch::ThreadView>();
    types.visit::<desk::inbox_feed::InboxUpdate>();
}

pub(crate) async fn handle(Path(name): Path<String>, mut request: Request) -> Result<Response> {
    request.check_origin()?;
    let caller = Caller::of(&request).await?;
    let own = ENDPOINTS.iter().find(|endpoint| endpoint.name == name);
    caller.require(own.map_or_else(|| cluster_proxy::role(&name), |endpoint| Ok(endpoint.role))?)?;
    request.sender = http::Client::user(&caller.user);
    let is_large = matches!(
        name.as_str(),
        "conversations/send"
            | "entrances/save-profile"
            | "bots/save"
            | "bots/import"
            | "flows/save"
            | "flows/check"
            | "flows/try"
    );
    let input = request.input(if is_large { FILE_BODY_MAX } else { BODY_MAX }).await?;
    let subject = settings::audit::subject(&caller, &name, &input).await?;
    let act = match own {
        Some(endpoint) => (endpoint.run)(&caller, input),
        None => Box::pin(cluster_proxy::forward(&caller, &name, input)),
    };
    match subject {
        Some(subject) => settings::audit::record(caller.store(), &caller.user, &name, &subject, act).await,
        None => act.await,
    }
}

/// Uploads a file ahead of its message, for the conversation that the query names.
pub(crate) async fn upload(mut request: Request) -> Result<Response> {
    request.check_origin()?;
    let caller = Caller::of(&request).await?;
    request.sender = http::Client::user(&caller.user);
    let touchpoint_config =
        desk::conversations::config_for_files(&caller, &request.query("conversation").into()).await?;
    http::upload::receive(&mut request, &touchpoint_config).await
}

/// One page holds all screens, so that the desk stays signed on while its agent looks elsewhere.
pub(crate) async fn page(request: Request) -> Result<Response> {
    let caller = match Caller::of(&request).await {
        Err(problem) if problem.code == tonic::Code::Unauthenticated => {
            let wanted = request.head.uri.path_and_query().map_or("/", |wanted| wanted.as_str());
            return Ok(Redirect::to(&format!("/sign-in?{wanted}")).into_response());
        }
        caller => caller?,
    };
    let data = serde_json::json!(directory(&caller).await?);
    Ok(Page { module: "shell/main.js", styles: &["thread", "shell", "desk", "mail"], data, ancestors: "" }
        .render(&request))
}

async fn directory(caller: &Caller) -> Result<Directory> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let mut domains = domains::list(store, &caller.user.account).await?;
    domains.retain(|domain| auth::access::has_domain(&caller.user, domain));
    let mut carriage = BTreeMap::new();
    let touchpoint_configs = messages::touchpoints::touchpoint_configs::list(store, domain).await?;
    let lines = desk::phone_lines::list(caller, &touchpoint_configs).await?;
    for touchpoint_config in touchpoint_configs {
        let Ok(connector) = touchpoint_config.connector() else { continue };
        let carried = TouchpointCapabilities {
            capabilities: touchpoint_config.capabilities()?,
            channel: touchpoint_config.channel,
            files: touchpoint_config.settings.file_rules(),
            link: touchpoint_config.line().link,
            sender_identity: (connector.sender_identity)(&touchpoint_config.settings.own),
        };
        carriage.insert(touchpoint_config.touchpoint, carried);
    }
    let is_administrator = caller.user.role == Role::Administrator;
    Ok(Directory {
        user: caller.user.clone(),
        signature: messages::staff::signatures::get(store, &caller.user.id).await?,
        agent: caller.agent().to_owned(),
        domain: caller.domain.clone(),
        domains,
        queues: cluster_config::with_unique_names(cluster_config::list(store, domain, Kind::Queue).await?),
        touchpoints: cluster_config::list(store, domain, Kind::Touchpoint).await?,
        apps: carriage
            .iter()
            .filter(|(_, one)| one.capabilities.agent_may_begin && !one.capabilities.has_calls)
            .map(|(id, _)| id.clone())
            .collect(),
        lines,
        phone: messages::staff::phones::of_user(store, &caller.user.id).await?.typed,
        carriage,
        inbox_channels: Channel::WITH_INBOX.into(),
        notices: if is_administrator { health::lasting(store, Some(domain)).await? } else { Vec::new() },
        automation_notices: if is_administrator {
            messages::automations::connections::health::lasting(store, Some(domain)).await?
        } else {
            Vec::new()
        },
        daily_limit_until: if is_administrator {
            messages::accounts::daily_limits::reached_until(store, domain).await?
        } else {
            None
        },
        crms: connections::crms(caller).await?,
        searches_messages: messages::lists::word_index::setting(store, &caller.user.account)
            .await?
            .is_enabled,
        rules: messages::automations::rules::definitions::usage(store, domain).await?,
        public_url: caller.tier.public_url.clone(),
        now: store.now(),
        version: http::assets::version().to_owned(),
    })
}

/// Commits a request that has nothing to return.
async fn done(tx: messages::Tx) -> Result<Nothing> {
    tx.commit().await?;
    Ok(Nothing {})
}
