//! The current settings from which the editors of changes start. A planner needs no right to Administration for them.

use super::super::visible_area;
use messages::accounts::channel_targets::ChannelTargets;
use messages::accounts::cluster_config::{self, Kind, Resource};
use serde_json::Value;
use std::collections::BTreeMap;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers};
use web_services::background::planning::configurations;
use web_services::background::planning::what_if::changed_settings::to_json;

answers! {
    pub(super) struct WhatIfChoices {
        #[ts(type = "Cluster.Domain")]
        domain: Value,
        #[ts(type = "Cluster.Queue[]")]
        queues: Vec<Value>,
        #[ts(type = "Cluster.KnownSchedule[]")]
        schedules: Vec<Value>,
        channel_targets: BTreeMap<String, ChannelTargets>,
        /// Ids and names.
        agents: Vec<(String, String)>,
    }
}

pub(super) async fn get(caller: &Caller, _: Nothing) -> Result<WhatIfChoices> {
    let area = visible_area(caller);
    let current = configurations::current(&caller.tier, &caller.domain).await?;
    let queues = current.queues.iter().filter(|queue| area.has_queue(&queue.id));
    let targets = cluster_config::channel_targets_by_queue(caller.store(), &caller.domain.id).await?;
    let agents = visible_agents(caller).await?.into_iter().filter(|agent| !agent.deleted);
    Ok(WhatIfChoices {
        domain: to_json("Domain", &current.domain.unwrap_or_default()),
        queues: queues.map(|queue| to_json("Queue", queue)).collect(),
        schedules: current.schedules.iter().map(|known| to_json("KnownSchedule", known)).collect(),
        channel_targets: targets.into_iter().filter(|(queue, _)| area.has_queue(queue)).collect(),
        agents: agents.map(|agent| (agent.id, agent.name)).collect(),
    })
}

/// The members of the caller's queues and teams.
pub(super) async fn visible_agents(caller: &Caller) -> Result<Vec<Resource>> {
    let area = visible_area(caller);
    let mut agents = cluster_config::list(caller.store(), &caller.domain.id, Kind::Agent).await?;
    agents.retain(|agent| area.has_any_queue(&agent.queues) || area.has_member(&agent.id));
    Ok(agents)
}
