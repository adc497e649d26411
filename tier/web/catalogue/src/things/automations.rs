//! Flows, bots, rules and connections.

use crate::mentions::Mentions;
use crate::thing::Thing;
use crate::workspace::Workspace;
use crate::{Effect, Kind, References, uses};
use ::flows::check;
use ::flows::rule::Rule;
use messages::automations::connections as stored_connections;
use messages::automations::rules::definitions;
use messages::self_service::bots as stored_bots;
use messages::self_service::flows::{self as stored_flows, Binding};
use messages::voice::prompts::uses::played_by_flows;
use std::collections::BTreeMap;
use web_base::Result;

/// Only the published version has references. The editor checks those of a draft.
pub(crate) async fn flows(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let (store, domain) = (workspace.store(), workspace.id());
    let mut references: BTreeMap<String, References> = BTreeMap::new();
    if workspace.needs_references {
        for flow in stored_flows::bound(store, domain).await? {
            let found = references.entry(flow.id).or_default();
            flow.bindings.iter().for_each(|binding| add_binding(found, binding));
        }
        for (flow, prompt) in played_by_flows(store, domain).await? {
            references.entry(flow).or_default().names(Kind::Prompt, Effect::Refused, [&prompt]);
        }
    }
    let thing = |flow: stored_flows::Listed| {
        let thing =
            Thing { is_usable: flow.published.is_some(), ..Thing::new(Kind::Flow, &flow.id, &flow.name) };
        thing.using(references.remove(&flow.id).unwrap_or_default())
    };
    Ok(stored_flows::list(store, domain).await?.into_iter().map(thing).collect())
}

fn add_binding(found: &mut References<'_>, Binding { kind, name, id }: &Binding) {
    let (kind, effect) = match kind {
        check::Kind::Queue => (Kind::Queue, Effect::Broken),
        check::Kind::Agent => (Kind::Agent, Effect::Broken),
        check::Kind::Tag => (Kind::Tag, Effect::Broken),
        check::Kind::Touchpoint => (Kind::Touchpoint, Effect::Broken),
        check::Kind::Bot => (Kind::Bot, Effect::Refused),
        check::Kind::Connection => (Kind::Connection, Effect::Refused),
        check::Kind::Flow => (Kind::Flow, Effect::Refused),
        check::Kind::Skill => return,
    };
    found.add(kind, effect, id, name);
}

pub(crate) async fn bots(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let bots = stored_bots::list(workspace.store(), workspace.id()).await?;
    Ok(bots
        .iter()
        .map(|bot| Thing::new(Kind::Bot, &bot.id, &bot.name).using(uses::of_bot(&bot.settings)))
        .collect())
}

pub(crate) async fn rules(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let mut things = Vec::new();
    for (position, stored) in (1..).zip(definitions::list(workspace.store(), workspace.id()).await?) {
        let thing = Thing::new(Kind::Rule, &stored.id, &stored.content.name)
            .with_settings(&stored.content)
            .with_setting("is_enabled", stored.is_enabled)
            .with_setting("is_manual", stored.is_manual)
            .with_setting("position", position);
        let Rule { name: _, mut trigger, condition, mut actions } = stored.content.0;
        let mut thing = thing.using(uses::of_rule(&mut trigger, &condition, &mut actions));
        // An action may have the name of its queue or agent in place of the id.
        for reference in &mut thing.references {
            if matches!(reference.kind, Kind::Queue | Kind::Agent) && reference.name.is_empty() {
                reference.name.clone_from(&reference.id);
            }
        }
        things.push(thing);
    }
    Ok(things)
}

pub(crate) async fn connections(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let all = stored_connections::list(workspace.store(), workspace.id()).await?;
    let thing = |one: &stored_connections::Connection| {
        Thing::new(Kind::Connection, &one.id, &one.name)
            .with_settings(&one.settings)
            .with_setting("name", &one.name)
            .with_setting("service", one.service)
            .with_setting("shows_records", one.shows_records)
    };
    Ok(all.iter().map(thing).collect())
}

/// A flow's settings are its published version. The editor saves its draft all the time, and without an entry.
pub(crate) async fn flow_settings(workspace: Workspace<'_>, mentions: &Mentions) -> Result<Vec<Thing>> {
    let (store, domain, mut things) = (workspace.store(), workspace.id(), Vec::new());
    for flow in stored_flows::list(store, domain).await? {
        let mut thing = Thing::new(Kind::Flow, &flow.id, &flow.name).with_settings(&flow);
        if let Some(number) = flow.published.filter(|_| mentions.has(&flow.id) || mentions.has(&flow.name)) {
            thing = thing.with_settings(&stored_flows::content(store, domain, &flow.id, number).await?);
        }
        things.push(thing);
    }
    Ok(things)
}

pub(crate) async fn bot_settings(workspace: Workspace<'_>, mentions: &Mentions) -> Result<Vec<Thing>> {
    let (store, domain, mut things) = (workspace.store(), workspace.id(), Vec::new());
    for (id, name) in stored_bots::names(store, domain).await?.iter().filter(|(id, _)| mentions.has(id)) {
        things
            .push(Thing::new(Kind::Bot, id, name).with_settings(&stored_bots::get(store, domain, id).await?));
    }
    Ok(things)
}
