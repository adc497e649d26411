//! A call log as the example's history. Its types become queues, and its agents become agents.

use super::Example;
use super::company::{self, DOMAIN};
use futures::future::BoxFuture;
use messages::accounts::cluster_config::{self, Kind};
use reports::history::{CallLog, Ids, Load, Note, Progress, Source};
use serde_json::json;
use std::collections::HashMap;
use std::sync::Arc;
use web_base::{Problem, Result, Tier};

/// The cluster's limit.
const QUEUES_OF_AN_AGENT_MAX: usize = 64;

impl Example {
    /// Stores and aggregates a call log, or the part of it that the example lacks.
    pub fn load_call_log<'a>(tier: &'a Arc<Tier>, log: &'a CallLog) -> BoxFuture<'a, Result<Note>> {
        Box::pin(async move {
            let store = &tier.store;
            let progress = match Progress::of(store, DOMAIN).await? {
                Some(progress) if progress.checksum == log.checksum() => progress,
                Some(other) => return Err(occupied(other.note)),
                None => Progress::begin(store, DOMAIN, log.note(), log.checksum()).await?,
            };
            if !progress.note.is_complete {
                let ids = set_up(tier, log).await?;
                Load::new(store, DOMAIN, progress).call_log(log, &ids).await?;
            }
            reports::aggregates::catch_up(store, DOMAIN).await?;
            Ok(Note { is_complete: true, ..log.note() })
        })
    }
}

fn occupied(Note { source, from, to, .. }: Note) -> Problem {
    let history = match source {
        Source::Simulated => "a simulated history",
        Source::CallLog => "another call log",
    };
    Problem::invalid(format!("this folder has {history}, of {from} to {to}: give --keep an empty folder"))
}

/// Creates the queues and agents whose names are new.
async fn set_up(tier: &Tier, log: &CallLog) -> Result<Ids> {
    company::await_copy(tier).await?;
    let mut ids =
        Ids { queues: by_name(tier, Kind::Queue).await?, agents: by_name(tier, Kind::Agent).await? };
    for name in log.queues() {
        if !ids.queues.contains_key(name) {
            let request = json!({ "domain": DOMAIN, "settings": { "name": name } });
            ids.queues.insert(name.to_owned(), tier.cluster.create("Admin/CreateQueue", request).await?);
        }
        let target = json!({ "within_ms": CallLog::TARGET_MS, "percent": CallLog::TARGET_PERCENT });
        let request =
            json!({ "supervisor": "example", "queue": ids.queues[name], "policy": { "target": target } });
        tier.cluster.call(DOMAIN, "Supervisor/SetPolicy", request).await?;
    }
    for (name, queues) in log.agents() {
        if !ids.agents.contains_key(name) {
            let queues: Vec<_> =
                queues.iter().take(QUEUES_OF_AN_AGENT_MAX).map(|name| &ids.queues[*name]).collect();
            let request = json!({ "domain": DOMAIN, "settings": { "name": name, "queues": queues } });
            ids.agents.insert(name.to_owned(), tier.cluster.create("Admin/CreateAgent", request).await?);
        }
    }
    // Reports take their names from the store.
    company::await_copy(tier).await?;
    Ok(ids)
}

async fn by_name(tier: &Tier, kind: Kind) -> Result<HashMap<String, String>> {
    let known = cluster_config::list(&tier.store, DOMAIN, kind).await?.into_iter();
    Ok(known.filter(|one| !one.deleted).map(|one| (one.name, one.id)).collect())
}
