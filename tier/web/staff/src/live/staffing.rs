//! The endpoints for agents: their load, and a supervisor's moves between queues.

use crate::people::changes::editor;
use access::token;
use messages::accounts::cluster_config;
use messages::base::limits;
use messages::organisation::area::Area;
use messages::organisation::rights::Right;
use proto::v1;
use std::collections::BTreeSet;
use web_base::Caller;
use web_base::api::{Nothing, answers, requests};
use web_base::cluster::{Actor, changes, directory};
use web_base::{Problem, Result};
use web_services::live::Publishers;
use web_services::live::capacity::{self, Load, Rules};

/// The queues that an agent can be in.
const QUEUES_MAX: usize = 64;

requests! {
    pub(crate) struct AgentAndQueues {
        agent: String,
        queues: BTreeSet<String>,
    }
}

answers! {
    pub(crate) struct AvailableAgent {
        id: String,
        name: String,
        queues: Vec<String>,
        load: Load,
    }
}

/// The agents of the caller's area that a conversation can be transferred to.
pub(crate) async fn available(caller: &Caller, _: Nothing) -> Result<Vec<AvailableAgent>> {
    let cluster = caller.tier.cluster.acting(Actor::service(&caller.user.account));
    let domain = &caller.domain.id;
    let (rules, agents) =
        tokio::try_join!(Rules::fetch(&cluster, domain), directory::agents(&cluster, domain))?;
    let row = |agent: v1::Agent| {
        let load = rules.load(&agent);
        let v1::AgentSettings { name, queues, .. } = agent.settings.unwrap_or_default();
        AvailableAgent { id: agent.id, name, queues, load }
    };
    let area = caller.work_area();
    let is_within = |agent: &AvailableAgent| area.has_member(&agent.id) || area.has_any_queue(&agent.queues);
    Ok(agents.into_iter().filter(capacity::is_available).map(row).filter(is_within).collect())
}

/// Those of some rows whose agents are in an area's teams or queues.
pub(crate) async fn keep_within<Row>(
    caller: &Caller,
    area: &Area,
    rows: Vec<Row>,
    agent_of: fn(&Row) -> &String,
) -> Result<Vec<Row>> {
    let mut within = Vec::new();
    for row in rows {
        let agent = agent_of(&row);
        if area.has_member(agent)
            || !area.queues.is_empty()
                && area.has_any_queue(&cluster_config::settings_of(caller.store(), agent).await?.queues)
        {
            within.push(row);
        }
    }
    Ok(within)
}

pub(crate) async fn join(caller: &Caller, request: AgentAndQueues) -> Result<Nothing> {
    change_queues(caller, &request, |own| {
        let new: Vec<String> = request.queues.iter().filter(|queue| !own.contains(queue)).cloned().collect();
        own.extend(new);
    })
    .await
}

pub(crate) async fn leave(caller: &Caller, request: AgentAndQueues) -> Result<Nothing> {
    change_queues(caller, &request, |own| own.retain(|queue| !request.queues.contains(queue))).await
}

/// The cluster lets only administrators change an agent. The tier does it in the supervisor's name, within its queues.
async fn change_queues(
    caller: &Caller,
    AgentAndQueues { agent, queues }: &AgentAndQueues,
    change: impl Fn(&mut Vec<String>) + Send + Sync,
) -> Result<Nothing> {
    limits::count("queues", queues.len(), QUEUES_MAX)?;
    queues.iter().chain([agent]).try_for_each(|id| caller.check_id(id))?;
    let area = caller.area(Right::ManageAgents);
    if !queues.iter().all(|queue| area.has_queue(queue)) {
        return Err(web_base::auth::access::outside_area());
    }
    caller.check_within(Right::ManageAgents, agent).await?;
    let cluster = caller.tier.cluster.acting(Actor {
        role: token::Role::Administrator,
        name: caller.user.email.clone(),
        domain: Some(caller.domain.id.clone()),
        ..Actor::service(&caller.user.account)
    });
    let editor = editor(caller, &cluster);
    let desk = editor.desk(agent).await?.ok_or_else(|| Problem::unknown("agent"))?;
    editor.save_desk(agent, &desk.name, |desk| change(&mut desk.queues)).await?;
    changes::wait_until_visible(caller.store()).await;
    caller.tier.state::<Publishers>().nudge(&caller.domain.id);
    Ok(Nothing {})
}
