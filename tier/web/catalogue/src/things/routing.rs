//! Queues, touchpoints and opening hours. The store has their names, and the cluster their references.

use crate::thing::Thing;
use crate::workspace::Workspace;
use crate::{Kind, uses};
use messages::accounts::cluster_config::{self, Resource};
use messages::touchpoints::touchpoint_configs::{self, Settings};
use std::collections::{BTreeMap, BTreeSet};
use web_base::Result;
use web_base::cluster::{directory, json, schedules};

/// The store's copies, with the deleted ones.
pub(super) async fn resources(
    workspace: Workspace<'_>,
    kind: Kind,
    stored: cluster_config::Kind,
) -> Result<Vec<Thing>> {
    let thing = |one: &Resource| Thing { is_usable: !one.deleted, ..Thing::new(kind, &one.id, &one.name) };
    Ok(cluster_config::list(workspace.store(), workspace.id(), stored).await?.iter().map(thing).collect())
}

/// The names of the queues that exist, by their ids.
pub(super) async fn queue_names(workspace: Workspace<'_>) -> Result<BTreeMap<String, String>> {
    let queues = resources(workspace, Kind::Queue, cluster_config::Kind::Queue).await?.into_iter();
    Ok(queues.filter(|queue| queue.is_usable).map(|queue| (queue.id, queue.name)).collect())
}

pub(crate) async fn queues(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    if !workspace.needs_references {
        return resources(workspace, Kind::Queue, cluster_config::Kind::Queue).await;
    }
    let mut things = Vec::new();
    for queue in directory::queues_with_settings(&workspace.caller.admin_cluster(), workspace.id()).await? {
        let mut policy = queue.policy.and_then(|state| state.policy);
        let mut hours = queue.hours.and_then(|state| state.hours);
        let thing = Thing::new(Kind::Queue, &queue.id, &queue.settings.unwrap_or_default().name);
        things.push(thing.using(uses::of_queue(policy.as_mut(), hours.as_mut())));
    }
    Ok(things)
}

/// Queues that have a disposition of the same name share it.
pub(crate) async fn dispositions(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let queues = cluster_config::list(workspace.store(), workspace.id(), cluster_config::Kind::Queue).await?;
    let existing = queues.into_iter().filter(|queue| !queue.deleted);
    let names: BTreeSet<String> = existing.flat_map(|queue| queue.dispositions.0).collect();
    Ok(names.iter().map(|name| Thing::named(Kind::Disposition, name)).collect())
}

pub(crate) async fn hours(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let names = messages::cases::policies::schedule_names(workspace.store(), workspace.id()).await?;
    Ok(names.iter().map(|name| Thing::named(Kind::Hours, name)).collect())
}

pub(crate) async fn touchpoints(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    if !workspace.needs_references {
        return resources(workspace, Kind::Touchpoint, cluster_config::Kind::Touchpoint).await;
    }
    let mut settings = connector_settings(workspace).await?;
    let mut things = Vec::new();
    for mut touchpoint in directory::touchpoints(&workspace.caller.admin_cluster(), workspace.id()).await? {
        let mut routing = touchpoint.settings.unwrap_or_default();
        let thing = Thing::new(Kind::Touchpoint, &touchpoint.id, &routing.address);
        let own = settings.get_mut(&touchpoint.id);
        things.push(thing.using(uses::of_touchpoint(&mut routing, touchpoint.criteria.as_mut(), own)));
    }
    Ok(things)
}

async fn connector_settings(workspace: Workspace<'_>) -> Result<BTreeMap<String, Settings>> {
    let configs = touchpoint_configs::list(workspace.store(), workspace.id()).await?;
    Ok(configs.into_iter().map(|one| (one.touchpoint, one.settings.0)).collect())
}

pub(crate) async fn touchpoint_settings(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let own = connector_settings(workspace).await?;
    let thing = |touchpoint: proto::v1::Touchpoint| {
        let routing = touchpoint.settings.unwrap_or_default();
        Thing::new(Kind::Touchpoint, &touchpoint.id, &routing.address)
            .with_settings(&own.get(&touchpoint.id))
            .with_setting("routing", json::of("TouchpointSettings", &routing))
            .with_setting("criteria", touchpoint.criteria.map(|criteria| json::of("Criteria", &criteria)))
    };
    Ok(directory::touchpoints(&workspace.caller.admin_cluster(), workspace.id())
        .await?
        .into_iter()
        .map(thing)
        .collect())
}

pub(crate) async fn queue_settings(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let targets = cluster_config::channel_targets_by_queue(workspace.store(), workspace.id()).await?;
    let thing = |queue: proto::v1::Queue| {
        let (state, settings) = (json::of("Queue", &queue), queue.settings.unwrap_or_default());
        Thing::new(Kind::Queue, &queue.id, &settings.name)
            .with_settings(&state["settings"])
            .with_setting("policy", &state["policy"]["policy"])
            .with_setting("hours", &state["hours"]["hours"])
            .with_setting("paused", queue.paused)
            .with_setting("channel_targets", targets.get(&queue.id))
    };
    let queues = directory::queues_with_settings(&workspace.caller.admin_cluster(), workspace.id()).await?;
    Ok(queues.into_iter().map(thing).collect())
}

pub(crate) async fn hours_settings(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let thing = |known: proto::v1::KnownSchedule| {
        Thing::named(Kind::Hours, &known.name)
            .with_settings(&json::of("Schedule", &known.schedule.unwrap_or_default()))
    };
    Ok(schedules::known(&workspace.caller.admin_cluster(), workspace.id())
        .await?
        .into_iter()
        .map(thing)
        .collect())
}
