//! The phone lines that a flow serves.

use super::uses;
use crate::sql::Json;
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::voice::{prompts, spoken};
use crate::{Db, Result, Tx};
use channels::voice::Settings;
use flows::{Flow, check};
use std::collections::BTreeSet;

/// The kinds of lines that a flow serves, or is written for.
#[derive(Debug, Clone, Copy)]
pub(super) struct Lines {
    pub(super) with_audio: bool,
    pub(super) without_audio: bool,
}

/// Whether a touchpoint's flow speaks. A line that is disabled counts too.
#[must_use]
pub fn carries_audio(config: &TouchpointConfig) -> bool {
    has_calls(config) && config.settings.own().is_ok_and(|settings: Settings| settings.carries_audio)
}

fn has_calls(config: &TouchpointConfig) -> bool {
    config.capabilities().is_ok_and(|capabilities| capabilities.has_calls)
}

impl Lines {
    /// `id` is empty for a flow that was never saved.
    pub(super) async fn of(db: &Db, domain: &str, id: &str, flow: &Flow) -> Result<Self> {
        let configs = touchpoint_configs::list(db, domain).await?;
        let lines = configs.iter().filter(|config| has_calls(config) && !config.settings.flow.is_empty());
        let (spoken, silent): (Vec<_>, Vec<_>) = lines.partition(|config| carries_audio(config));
        let entries = spoken.iter().map(|config| config.settings.flow.clone()).collect();
        let with_audio = check::is_spoken(flow) || with_sub_flows(db, domain, entries).await?.contains(id);
        let has_silent_line = silent.iter().any(|config| config.settings.flow == id);
        Ok(Self { with_audio, without_audio: has_silent_line || !with_audio && check::is_for_calls(flow) })
    }
}

/// The ids of some flows, and of the published flows that they call, directly or not.
async fn with_sub_flows(db: &Db, domain: &str, mut open: Vec<String>) -> Result<BTreeSet<String>> {
    let published = if open.is_empty() { Vec::new() } else { uses::bound(db, domain).await? };
    let mut found = BTreeSet::new();
    while let Some(id) = open.pop() {
        let caller = published.iter().find(|flow| flow.id == id);
        if found.insert(id)
            && let Some(caller) = caller
        {
            open.extend(published.iter().filter(|flow| caller.uses(&flow.id)).map(|flow| flow.id.clone()));
        }
    }
    Ok(found)
}

/// The published content of some flows and of their sub-flows, by id.
pub async fn published_with_sub_flows(
    db: &Db,
    domain: &str,
    ids: Vec<String>,
) -> Result<Vec<(String, Flow)>> {
    let sql = "SELECT content FROM flow_version WHERE id = (SELECT published FROM flow WHERE domain = $1 AND id = $2)";
    let mut flows = Vec::new();
    for id in with_sub_flows(db, domain, ids).await? {
        let content: Option<Json<Flow>> = db.one(sql, args![domain, id]).await?;
        flows.extend(content.map(|content| (id, content.0)));
    }
    Ok(flows)
}

/// Keeps the prompts of a published flow and of its sub-flows from being deleted.
pub async fn keep_prompts(tx: &Tx, domain: &str, flow: &str) -> Result {
    for (id, content) in published_with_sub_flows(tx, domain, vec![flow.to_owned()]).await? {
        prompts::uses::replace(tx, domain, &id, &spoken::references(&content)).await?;
    }
    Ok(())
}
