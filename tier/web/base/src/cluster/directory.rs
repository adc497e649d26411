//! Reads domains, queues, agents and touchpoints from the cluster, and converts them into the store's rows.

use super::{Actor, Cluster, domain_of};
use crate::{Result, Tier};
use channels::Channel;
use messages::accounts::cluster_config::{Kind, Resource};
use messages::accounts::domains;
use messages::sql::Json;
use proto::v1::admin_client::AdminClient;
use proto::v1::{self, intent::Intent, queue_hours::State, touchpoint_settings::Mode};

/// The longest page of the cluster's lists.
const PAGE_MAX: u32 = 1_000;

pub fn presence(intent: Option<v1::Intent>) -> String {
    match intent.and_then(|intent| intent.intent) {
        Some(Intent::Available(_)) => "available".to_owned(),
        Some(Intent::Draining(_)) => "draining".to_owned(),
        Some(Intent::Unavailable(why)) => format!("unavailable:{}", why.reason),
        None => "unavailable:".to_owned(),
    }
}

pub fn channel(channel: v1::Channel) -> Channel {
    let word = channel.as_str_name().trim_start_matches("CHANNEL_").to_ascii_lowercase();
    Channel::from_word(&word).unwrap_or_default()
}

/// A channel as the cluster names it.
pub fn routed_as(channel: Channel) -> v1::Channel {
    v1::Channel::from_str_name(&format!("CHANNEL_{}", channel.word().to_ascii_uppercase()))
        .unwrap_or_default()
}

fn named(kind: Kind, id: String, name: String, queues: Vec<String>) -> Resource {
    Resource { domain: domain_of(&id), id, kind, name, queues: Json(queues), ..Resource::default() }
}

pub fn queue(queue: v1::Queue) -> Resource {
    let settings = queue.settings.unwrap_or_default();
    let target = queue.policy.and_then(|state| state.policy?.target);
    Resource {
        target_percent: target.map(|target| target.percent.into()),
        target_ms: target.map(|target| target.within_ms.cast_signed()),
        short_abandon_ms: Some(settings.short_abandon_ms.cast_signed()),
        dispositions: Json(settings.dispositions),
        disposition_required: settings.disposition_required,
        online: queue.hours.is_none_or(|hours| hours.state() != State::Closed),
        paused: queue.paused,
        ..named(Kind::Queue, queue.id, settings.name, Vec::new())
    }
}

/// The points of an agent that has none of its own.
const CAPACITY_DEFAULT: i64 = 100;

pub fn agent(agent: v1::Agent) -> Resource {
    let settings = agent.settings.unwrap_or_default();
    Resource {
        presence: presence(agent.intent),
        online: agent.lease == "live",
        capacity: Some(settings.capacity.map_or(CAPACITY_DEFAULT, i64::from)),
        ..named(Kind::Agent, agent.id, settings.name, settings.queues)
    }
}

pub fn touchpoint(touchpoint: v1::Touchpoint) -> Resource {
    let settings = touchpoint.settings.unwrap_or_default();
    let has_inbox = Some(matches!(settings.mode, Some(Mode::Simplified(_))).into());
    let with_queues =
        |queues| Resource { has_inbox, ..named(Kind::Touchpoint, touchpoint.id, settings.address, queues) };
    match settings.mode {
        Some(Mode::Simplified(mode)) => with_queues(mode.queues),
        Some(Mode::ToQueue(mode)) => with_queues(mode.queues),
        Some(Mode::Dedicated(mode)) => Resource { dedicated_agent: mode.agent, ..with_queues(Vec::new()) },
        None => with_queues(Vec::new()),
    }
}

/// The page of one entry that follows the id before this one.
fn page_of(id: &str) -> v1::ListRequest {
    let (stem, number) = id.rsplit_once('_').unwrap_or_default();
    let after = number
        .parse::<u64>()
        .ok()
        .filter(|number| *number > 1)
        .map(|number| format!("{stem}_{}", number - 1));
    v1::ListRequest { domain: domain_of(id), after: after.unwrap_or_default(), limit: 1, follows_next: false }
}

/// One queue with its figures. `None` if it was deleted.
pub async fn fetch_queue(cluster: &Cluster, id: &str) -> Result<Option<v1::Queue>> {
    let list = |node| async move { AdminClient::new(node).list_queues(page_of(id)).await };
    Ok(cluster.client.call(id, list).await?.queues.pop().filter(|queue| queue.id == id))
}

/// One resource. `None` if it was deleted.
pub async fn fetch(cluster: &Cluster, id: &str) -> Result<Option<Resource>> {
    let list = |node| async move {
        let (mut admin, page) = (AdminClient::new(node), page_of(id));
        Ok(match id.split('_').next() {
            Some("queue") => admin.list_queues(page).await?.map(|mut list| list.queues.pop().map(queue)),
            Some("agent") => admin.list_agents(page).await?.map(|mut list| list.agents.pop().map(agent)),
            _ => admin.list_touchpoints(page).await?.map(|mut list| list.touchpoints.pop().map(touchpoint)),
        })
    };
    Ok(cluster.client.call(id, list).await?.filter(|resource| resource.id == id))
}

/// One agent with all its settings. `None` if it was deleted.
pub async fn fetch_agent(cluster: &Cluster, id: &str) -> Result<Option<v1::Agent>> {
    let list = |node| async move { AdminClient::new(node).list_agents(page_of(id)).await };
    Ok(cluster.client.call(id, list).await?.agents.pop().filter(|agent| agent.id == id))
}

pub(crate) fn page_after(domain: &str, after: &str) -> v1::ListRequest {
    v1::ListRequest {
        domain: domain.to_owned(),
        after: after.to_owned(),
        limit: PAGE_MAX,
        follows_next: true,
    }
}

/// A domain's agents.
pub async fn agents(cluster: &Cluster, domain: &str) -> Result<Vec<v1::Agent>> {
    let (mut agents, mut after) = (Vec::new(), String::new());
    loop {
        let request = &page_after(domain, &after);
        let list = |node| async move { AdminClient::new(node).list_agents(request.clone()).await };
        let page = cluster.client.call(domain, list).await?;
        agents.extend(page.agents);
        if page.next.is_empty() {
            return Ok(agents);
        }
        after = page.next;
    }
}

/// A domain's queues.
pub async fn queues(cluster: &Cluster, domain: &str) -> Result<Vec<Resource>> {
    Ok(queues_with_settings(cluster, domain).await?.into_iter().map(queue).collect())
}

/// The same with all their settings.
pub async fn queues_with_settings(cluster: &Cluster, domain: &str) -> Result<Vec<v1::Queue>> {
    let (mut queues, mut after) = (Vec::new(), String::new());
    loop {
        let request = &page_after(domain, &after);
        let list = |node| async move { AdminClient::new(node).list_queues(request.clone()).await };
        let page = cluster.client.call(domain, list).await?;
        queues.extend(page.queues);
        if page.next.is_empty() {
            return Ok(queues);
        }
        after = page.next;
    }
}

/// A domain's touchpoints.
pub async fn touchpoints(cluster: &Cluster, domain: &str) -> Result<Vec<v1::Touchpoint>> {
    let (mut touchpoints, mut after) = (Vec::new(), String::new());
    loop {
        let request = &page_after(domain, &after);
        let list = |node| async move { AdminClient::new(node).list_touchpoints(request.clone()).await };
        let page = cluster.client.call(domain, list).await?;
        touchpoints.extend(page.touchpoints);
        if page.next.is_empty() {
            return Ok(touchpoints);
        }
        after = page.next;
    }
}

/// The names of the skills that a domain's agents have.
pub async fn skills(cluster: &Cluster, domain: &str) -> Result<Vec<String>> {
    let skills = agents(cluster, domain).await?.into_iter().flat_map(|agent| agent.skills);
    let names: std::collections::BTreeSet<String> = skills.map(|skill| skill.name).collect();
    Ok(names.into_iter().collect())
}

/// Copies an account's new and renamed domains to the store.
pub async fn sync_domains(tier: &Tier, account: &str) -> Result {
    let request = &v1::ListDomainsRequest { account: account.to_owned(), ..Default::default() };
    let list = |node| async move { AdminClient::new(node).list_domains(request.clone()).await };
    let known = domains::list(&tier.store, account).await?;
    let cluster = tier.cluster.acting(Actor::service(account));
    for domain in cluster.client.call(account, list).await?.domains {
        let name = domain.settings.unwrap_or_default().name;
        if !known.iter().any(|known| known.id == domain.id && known.name == name) {
            save_domain(tier, account, &domain.id, &name).await?;
        }
    }
    Ok(())
}

/// Stores one domain. A new one needs this: the node that [`sync_domains`] asks may not have heard of it yet.
pub async fn save_domain(tier: &Tier, account: &str, id: &str, name: &str) -> Result {
    let tx = tier.store.begin().await?;
    domains::add(&tx, id, account, name).await?;
    tx.commit().await?;
    tier.domain_added.notify_one();
    Ok(())
}

/// The handling that a new workspace starts with: a written conversation that awaits its customer takes no capacity.
pub(crate) fn handling_of_new_domains() -> serde_json::Value {
    let idle = |channel| serde_json::json!({ "channel": routed_as(channel).as_str_name(), "idle_weight": 0 });
    serde_json::json!({ "channels": Channel::WITH_INBOX.map(idle) })
}
