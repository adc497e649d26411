//! The example company of `centralita try`: a bicycle shop with a simulated colleague and simulated customers.

mod call_log;
pub(crate) mod calls;
mod colleague;
mod company;
mod customers;
mod flow;
mod history;
pub(crate) mod mailbox;
mod past_conversations;
pub(crate) mod phone;
pub(crate) mod services;
mod set_aside;
pub(crate) mod tester;

use crate::http::page::Page;
use crate::http::{Request, no_such_call};
use crate::{PROVIDER_MAX, Result, Tier};
use axum::response::Response;
use messages::staff::{sessions, users};
use messages::touchpoints::touchpoint_configs;
use serde_json::json;
use std::sync::Arc;

/// The link may be opened in several browsers.
const LINK_USES: i64 = 100;

/// The running example.
pub(crate) struct Example {
    /// The key of its chat.
    chat: String,
    /// Whether this start has founded it.
    is_new: bool,
    /// It also reaches loopback, where the simulated providers are.
    pub(crate) to_providers: Arc<access::http::Client>,
    services: services::Services,
}

/// Returns the secret of the link that signs in.
pub(crate) async fn start(tier: &Arc<Tier>, customers: u32) -> Result<String> {
    let is_new = messages::accounts::domains::accounts(&tier.store).await?.is_empty();
    if is_new {
        company::found(tier).await?;
        flow::set_up(tier).await?;
    }
    let staff = users::list(&tier.store, company::ACCOUNT).await?;
    let administrator = staff.iter().find(|user| user.role == users::Role::Administrator && !user.disabled);
    let chat = touchpoint_configs::get(&tier.store, company::CHAT).await?.unwrap_or_default();
    let loopback = ["127.0.0.0/8", "::1"].into_iter().filter_map(|network| network.parse().ok());
    let networks = tier.config.webhook_networks.iter().copied().chain(loopback).collect();
    let client =
        access::http::Client::for_accounts(networks, tier.config.webhook_proxy.as_ref(), PROVIDER_MAX);
    let (to_providers, services) = (Arc::new(client), services::Services::new());
    let _ = tier.example.set(Example { chat: chat.public_key, is_new, to_providers, services });
    phone::connect(tier).await?;
    if is_new {
        services::set_up(tier).await?;
        set_aside::receive(tier).await?;
    } else {
        services::reconnect(tier).await?;
    }
    // After the rules, so that these conversations fill the log.
    if is_new && customers > 0 {
        past_conversations::write(tier).await?;
    }
    tier.spawn(colleague::work(Arc::clone(tier)));
    tier.spawn(calls::attend(Arc::clone(tier)));
    for number in 0..customers as usize {
        tier.spawn(customers::visit(Arc::clone(tier), number));
    }
    Ok(sessions::link(&tier.store, administrator.map_or("", |user| &user.id), LINK_USES).await?)
}

/// The split screen.
pub(crate) async fn split(request: Request) -> Result<Response> {
    page(&request, "example/split.js")
}

/// The shop's site within it.
pub(crate) async fn site(request: Request) -> Result<Response> {
    page(&request, "example/site.js")
}

fn page(request: &Request, module: &str) -> Result<Response> {
    let data = json!({ "chat": request.tier.example.get().ok_or_else(no_such_call)?.chat });
    Ok(Page { module, styles: &["thread", "example"], data, ancestors: "" }.render(request))
}
