//! People, their agents and teams, and what gives them roles.

use super::routing::resources;
use crate::mentions::Mentions;
use crate::thing::Thing;
use crate::workspace::Workspace;
use crate::{Effect, Kind, References, uses};
use messages::accounts::cluster_config;
use messages::organisation::api_keys::{self as stored_keys, ApiKey};
use messages::organisation::assignments::{Assignment, Scope};
use messages::organisation::provisioning::mappings::{self as stored_mappings, Mapping};
use messages::organisation::provisioning::scim_users;
use messages::organisation::roles::{self as stored_roles, BuiltInRole};
use messages::organisation::teams::{self as stored_teams, Team};
use messages::staff::users::{self, User};
use std::collections::BTreeSet;
use web_base::Result;
use web_base::cluster::{directory, domain_of, json};
use workforce::schedules::people::Member;

/// For more agents than this, one list of all is quicker than a request for each.
const FETCHED_AGENTS_MAX: usize = 50;

fn add_assignment<'a>(found: &mut References<'a>, assignment: &'a mut Assignment) {
    let Assignment { role, scope, ids, is_from_group: _ } = assignment;
    found.ids(Kind::Role, Effect::Refused, Some(role).filter(|role| BuiltInRole::from_word(role).is_none()));
    match scope {
        Scope::Queues => found.ids(Kind::Queue, Effect::Broken, ids),
        Scope::Teams => found.ids(Kind::Team, Effect::Broken, ids),
        Scope::Domains | Scope::Account => {}
    }
}

pub(crate) async fn people(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let thing = |mut user: User| {
        let mut found = uses::of_id(Kind::Team, Effect::Removed, &mut user.team);
        found.ids(Kind::Queue, Effect::Broken, &mut user.queues.0);
        user.assignments.0.iter_mut().for_each(|assignment| add_assignment(&mut found, assignment));
        Thing::new(Kind::Person, &user.id, &user.name).using(found)
    };
    Ok(users::list(workspace.store(), workspace.account()).await?.into_iter().map(thing).collect())
}

pub(crate) async fn agents(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    if !workspace.needs_references {
        return resources(workspace, Kind::Agent, cluster_config::Kind::Agent).await;
    }
    let thing = |mut member: Member| {
        let mut found = uses::of_id(Kind::Contract, Effect::Refused, &mut member.contract);
        found.ids(Kind::Queue, Effect::Removed, &mut member.queues);
        Thing::new(Kind::Agent, &member.agent, &member.name).using(found)
    };
    Ok(workforce::schedules::people::list(workspace.store(), workspace.id())
        .await?
        .into_iter()
        .map(thing)
        .collect())
}

async fn mentioned_users(workspace: Workspace<'_>, mentions: &Mentions) -> Result<Vec<User>> {
    let found = scim_users::load(workspace.store(), workspace.account(), &mentions.stored_ids()).await?;
    Ok(found.into_iter().map(|(user, _)| user).collect())
}

pub(crate) async fn person_settings(workspace: Workspace<'_>, mentions: &Mentions) -> Result<Vec<Thing>> {
    let thing = |user: &User| Thing::new(Kind::Person, &user.id, &user.name).with_settings(user);
    Ok(mentioned_users(workspace, mentions).await?.iter().map(thing).collect())
}

/// The agents that are mentioned, or whose users are.
pub(crate) async fn agent_settings(workspace: Workspace<'_>, mentions: &Mentions) -> Result<Vec<Thing>> {
    let (users, cluster) = (mentioned_users(workspace, mentions).await?, workspace.caller.admin_cluster());
    let ids = mentions.all().chain(users.iter().map(|user| &user.agent));
    let ids: BTreeSet<&String> =
        ids.filter(|id| id.starts_with("agent_") && domain_of(id) == workspace.id()).collect();
    let mut agents = Vec::new();
    if ids.len() > FETCHED_AGENTS_MAX {
        agents = directory::agents(&cluster, workspace.id()).await?;
        agents.retain(|agent| ids.contains(&agent.id));
    } else {
        for id in ids {
            agents.extend(directory::fetch_agent(&cluster, id).await?);
        }
    }
    let thing = |agent: proto::v1::Agent| {
        let state = json::of("Agent", &agent);
        let thing = Thing::new(Kind::Agent, &agent.id, &agent.settings.unwrap_or_default().name);
        thing.with_settings(&state["settings"]).with_setting("skills", &state["skills"])
    };
    Ok(agents.into_iter().map(thing).collect())
}

pub(crate) async fn teams(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let thing = |mut team: Team| {
        let thing = Thing { is_usable: !team.is_deleted, ..Thing::new(Kind::Team, &team.id, &team.name) };
        let thing = thing.with_settings(&(!team.is_deleted).then_some(&team));
        thing.using(uses::of_ids(Kind::Person, Effect::Removed, &mut team.leads.0))
    };
    Ok(stored_teams::list_with_deleted(workspace.store(), workspace.id())
        .await?
        .into_iter()
        .map(thing)
        .collect())
}

pub(crate) async fn roles(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let roles = stored_roles::list(workspace.store(), workspace.account()).await?;
    Ok(roles.iter().map(|role| Thing::new(Kind::Role, &role.id, &role.name).with_settings(role)).collect())
}

pub(crate) async fn mappings(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let thing = |mut mapping: Mapping| {
        // The mapping for everybody has no group.
        let name = if mapping.group_name.is_empty() { "*" } else { &mapping.group_name };
        let thing = Thing::new(Kind::GroupMapping, &mapping.id, name).with_settings(&mapping);
        let mut found = uses::of_id(Kind::Team, Effect::Broken, &mut mapping.team);
        found.ids(Kind::Queue, Effect::Broken, &mut mapping.queues.0);
        mapping.assignment.0.iter_mut().for_each(|assignment| add_assignment(&mut found, assignment));
        thing.using(found)
    };
    Ok(stored_mappings::list(workspace.store(), workspace.id()).await?.into_iter().map(thing).collect())
}

pub(crate) async fn api_keys(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let thing = |mut key: ApiKey| {
        let thing = Thing::new(Kind::ApiKey, &key.id, &key.name).with_settings(&key);
        let mut found = References::default();
        add_assignment(&mut found, &mut key.assignment.0);
        thing.using(found)
    };
    Ok(stored_keys::list(workspace.store(), workspace.id()).await?.into_iter().map(thing).collect())
}
