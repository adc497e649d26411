//! Builds the rows of a snapshot from the data of the store and the cluster.

use super::capacity::{self, Rules};
use super::table::Keyed;
use super::tallies::{Recent, Service};
use channels::Channel;
use messages::Store;
use messages::accounts::agent_statuses::{self, AgentStatus};
use messages::accounts::channel_targets::ChannelTargets;
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::accounts::domains;
use messages::base::jobs::failures::{self, Selection};
use messages::lists::conversation_lists::Summary;
use messages::organisation::teams;
use messages::reporting::live::current::{self, Load};
use messages::self_service::runs::ActiveRuns;
use messages::touchpoints::health::{self, Health};
use serde::Serialize;
use std::collections::HashMap;
use ts_rs::TS;
use web_base::Result;
use web_base::cluster::{Cluster, directory};

#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "LiveQueue")]
pub(super) struct Queue {
    pub(super) id: String,
    name: String,
    is_paused: bool,
    is_open: bool,
    target_percent: Option<i64>,
    target_ms: Option<i64>,
    channel_targets: ChannelTargets,
    /// Empty without a target.
    service: Vec<Service>,
}

#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "LiveAgent")]
pub(super) struct Agent {
    pub(super) id: String,
    name: String,
    /// Empty without one.
    pub(super) team: String,
    pub(super) queues: Vec<String>,
    is_online: bool,
    presence: String,
    /// The last change of those two.
    since: Option<i64>,
    /// Absent until the cluster has reported it.
    load: Option<capacity::Load>,
}

impl Agent {
    pub(super) fn without_name(&self) -> Self {
        Self { name: String::new(), ..self.clone() }
    }
}

#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "LiveTouchpoint")]
pub(super) struct Touchpoint {
    id: String,
    name: String,
    channel: Channel,
    pub(super) queues: Vec<String>,
    /// Its worst current failure.
    failure: Option<Failure>,
    /// Its jobs that are late, and those that were given up.
    late: i64,
    given_up: i64,
}

/// It omits the provider's error message, which is for administrators.
#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "LiveFailure")]
struct Failure {
    since: i64,
    is_lasting: bool,
    cause: String,
}

/// The figures that the cluster alone has.
#[derive(Default)]
pub(super) struct Routing {
    loads: HashMap<String, capacity::Load>,
}

impl Routing {
    pub(super) async fn fetch(cluster: &Cluster, domain: &str) -> Result<Self> {
        let (rules, agents) =
            tokio::try_join!(Rules::fetch(cluster, domain), directory::agents(cluster, domain))?;
        let loads = agents.iter().map(|agent| (agent.id.clone(), rules.load(agent))).collect();
        Ok(Self { loads })
    }
}

async fn existing(store: &Store, domain: &str, kind: Kind) -> Result<Vec<Resource>> {
    let all = cluster_config::cached_list(store, domain, kind).await?;
    Ok(all.iter().filter(|resource| !resource.deleted).cloned().collect())
}

pub(super) async fn queues(store: &Store, domain: &str, recent: &Recent) -> Result<Vec<Queue>> {
    let row = |queue: Resource| Queue {
        service: recent.service.get(&queue.id).cloned().unwrap_or_default(),
        id: queue.id,
        name: queue.name,
        is_paused: queue.paused,
        is_open: queue.online,
        target_percent: queue.target_percent,
        target_ms: queue.target_ms,
        channel_targets: queue.channel_targets.0,
    };
    Ok(cluster_config::with_unique_names(existing(store, domain, Kind::Queue).await?)
        .into_iter()
        .map(row)
        .collect())
}

pub(super) async fn agents(store: &Store, domain: &str, routing: &Routing) -> Result<Vec<Agent>> {
    let statuses = agent_statuses::all(store, domain).await?;
    let teams = teams::by_agent(store, &domains::get(store, domain).await?.account).await?;
    let row = |agent: &Resource| {
        let AgentStatus { is_online, presence, since } = statuses.get(&agent.id).cloned().unwrap_or_default();
        Agent {
            id: agent.id.clone(),
            name: agent.name.clone(),
            team: teams.get(&agent.id).cloned().unwrap_or_default(),
            queues: agent.queues.0.clone(),
            is_online,
            presence,
            since,
            load: routing.loads.get(&agent.id).cloned(),
        }
    };
    let all = cluster_config::cached_list(store, domain, Kind::Agent).await?;
    Ok(all.iter().filter(|agent| !agent.deleted).map(row).collect())
}

/// Those that carry messages.
pub(super) async fn touchpoints(store: &Store, domain: &str) -> Result<Vec<Touchpoint>> {
    let channels = current::channels(store, domain).await?;
    let healths = health::list(store, domain).await?;
    let troubles = failures::troubles(store, Selection { domain, ..Selection::default() }).await?;
    let failure = |health: &Health| {
        let Health { failing_since, is_lasting, cause, .. } = health.clone();
        Some(Failure { since: failing_since?, is_lasting, cause })
    };
    let row = |touchpoint: Resource| {
        let failures = healths.iter().filter(|health| health.touchpoint == touchpoint.id).filter_map(failure);
        let own = || troubles.iter().filter(|trouble| trouble.destination == touchpoint.id);
        Some(Touchpoint {
            channel: *channels.get(&touchpoint.id)?,
            failure: failures.max_by_key(|failure| failure.is_lasting),
            late: own().map(|trouble| trouble.late).sum(),
            given_up: own().map(|trouble| trouble.given_up).sum(),
            id: touchpoint.id,
            name: touchpoint.name,
            queues: touchpoint.queues.0,
        })
    };
    Ok(existing(store, domain, Kind::Touchpoint).await?.into_iter().filter_map(row).collect())
}

impl Keyed for Queue {
    fn key(&self) -> String {
        self.id.clone()
    }
}

impl Keyed for Agent {
    fn key(&self) -> String {
        self.id.clone()
    }
}

impl Keyed for Touchpoint {
    fn key(&self) -> String {
        self.id.clone()
    }
}

impl Keyed for Summary {
    fn key(&self) -> String {
        self.conversation.id.to_string()
    }
}

impl Keyed for Load {
    fn key(&self) -> String {
        format!("{} {} {}", self.channel.word(), self.queue, self.queues.join(" "))
    }
}

impl Keyed for ActiveRuns {
    fn key(&self) -> String {
        format!("{} {}", self.flow, self.touchpoint)
    }
}
