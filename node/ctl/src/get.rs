//! `ctl get`: shows one entity.

use super::client::Client;
use super::json::to_json;
use super::list::{agent_table, conversation_table, queue_table, touchpoints_table};
use super::output::{Output, facts};
use super::{
    callback, channel_rules, criteria, decline_reasons, devices, handling, idle_timeout, interruptible,
    offer_rate, policy, weights,
};
use comfy_table::Table;
use node::failure::{Failure, Kind};
use proto::v1;
use proto::v1::admin_client::AdminClient;
use proto::v1::agent_desk_client::AgentDeskClient;
use proto::v1::routing_client::RoutingClient;
use serde_json::Value;

/// Shows one thing; its id says what it is.
pub(super) async fn run(client: &Client, out: Output, id: &str) -> Result<(), Failure> {
    match id.split_once('_').map(|(prefix, _)| prefix) {
        Some("dom") => {
            let found = domain(client, id).await?;
            out.print("Domain", &found, domain_table)
        }
        Some("agent") => {
            let request = v1::GetDeskRequest { agent: id.to_owned() };
            let desk = || async { AgentDeskClient::new(client.channel()).get_desk(request.clone()).await };
            let agent = client.call(desk).await?.agent.unwrap_or_default();
            out.print("Agent", &agent, |agent| {
                let settings = agent.settings.clone().unwrap_or_default();
                with_settings(
                    &agent_table(std::slice::from_ref(agent)),
                    "AgentSettings",
                    &settings,
                    &devices_of(agent),
                )
            })
        }
        Some("conv") => {
            let request = v1::GetConversationRequest { conversation: id.to_owned() };
            let get =
                || async { RoutingClient::new(client.channel()).get_conversation(request.clone()).await };
            let found = client.call(get).await?;
            let rules = match &found.standing {
                Some(standing) if !out.json => rules(client, standing).await,
                _ => None,
            };
            out.print("Conversation", &found, |found| conversation(found, rules))
        }
        Some("queue") => {
            let found = queue(client, id).await?;
            out.print("Queue", &found, |found| {
                let settings = found.settings.clone().unwrap_or_default();
                with_settings(&queue_table(std::slice::from_ref(found)), "QueueSettings", &settings, &[])
            })
        }
        Some("touch") => {
            let found = touchpoint(client, id).await?;
            out.print("Touchpoint", &found, |found| {
                let settings = found.settings.clone().unwrap_or_default();
                let table = touchpoints_table(std::slice::from_ref(found));
                with_settings(&table, "TouchpointSettings", &settings, &[])
            })
        }
        _ => Err(Failure::new(Kind::Config, format!("'{id}' is not the id of a resource"))
            .remedy("ids look like dom_1, queue_1_1, agent_1_1, touch_1_1 or conv_1_1")),
    }
}

/// What one has beside its settings.
type Fact = (&'static str, String);

fn devices_of(agent: &v1::Agent) -> Vec<Fact> {
    let sessions: Vec<String> = agent.devices.iter().map(ToString::to_string).collect();
    let several = (sessions.len() > 1)
        .then(|| ("devices", format!("{} sessions: {}", sessions.len(), sessions.join(", "))));
    let overdrawn = (agent.overdraft > 0).then(|| ("overdrawn by", agent.overdraft.to_string()));
    let by = (!agent.presence_by.is_empty()).then(|| ("presence set by", agent.presence_by.clone()));
    several.into_iter().chain(overdrawn).chain(by).collect()
}

/// A row of a table, and below it what is set, by the names that `ctl update` takes.
fn with_settings<M: prost::Message>(table: &Table, name: &str, settings: &M, more: &[Fact]) -> String {
    let mut all = Table::new();
    all.load_style(comfy_table::presets::NOTHING);
    let known = to_json(name, settings).unwrap_or_default();
    for (field, value) in known.as_object().into_iter().flatten() {
        let value = match value {
            Value::String(text) => text.clone(),
            other => other.to_string(),
        };
        if !matches!(value.as_str(), "" | "null" | "[]" | "{}") {
            all.add_row([field.clone(), value]);
        }
    }
    all.add_rows(more.iter().map(|(name, value)| [(*name).to_owned(), value.clone()]));
    format!("{table}\n\n{all}")
}

/// The domain that the id of something in it names.
pub(super) fn domain_of(id: &str) -> String {
    format!("dom_{}", id.split('_').nth(1).unwrap_or_default())
}

/// One domain.
pub(super) async fn domain(client: &Client, id: &str) -> Result<v1::Domain, Failure> {
    let request = v1::GetDomainRequest { domain: id.to_owned() };
    let call = || async { AdminClient::new(client.channel()).get_domain(request.clone()).await };
    client.call(call).await
}

/// One queue.
pub(super) async fn queue(client: &Client, id: &str) -> Result<v1::Queue, Failure> {
    let request = only("queue", id)?;
    let call = || async { AdminClient::new(client.channel()).list_queues(request.clone()).await };
    let found = client.call(call).await?.queues.into_iter().find(|one| one.id == id);
    found.ok_or_else(|| unknown(id))
}

/// One agent.
pub(super) async fn agent(client: &Client, id: &str) -> Result<v1::Agent, Failure> {
    let request = only("agent", id)?;
    let call = || async { AdminClient::new(client.channel()).list_agents(request.clone()).await };
    let found = client.call(call).await?.agents.into_iter().find(|one| one.id == id);
    found.ok_or_else(|| unknown(id))
}

/// One touchpoint.
pub(super) async fn touchpoint(client: &Client, id: &str) -> Result<v1::Touchpoint, Failure> {
    let request = only("touch", id)?;
    let call = || async { AdminClient::new(client.channel()).list_touchpoints(request.clone()).await };
    let found = client.call(call).await?.touchpoints.into_iter().find(|one| one.id == id);
    found.ok_or_else(|| unknown(id))
}

/// How many rules the policy has that a conversation stands under, where it is the present one of its queue.
async fn rules(client: &Client, standing: &v1::Standing) -> Option<usize> {
    let present = queue(client, &standing.queue).await.ok()?.policy?;
    let policy = present.policy.filter(|_| present.number == standing.number)?;
    Some(policy.rules.len())
}

fn conversation(found: &v1::Conversation, rules: Option<usize>) -> String {
    let mut parts = vec![conversation_table(std::slice::from_ref(found)).to_string()];
    parts.extend((!found.disposition.is_empty()).then(|| format!("completed as '{}'", found.disposition)));
    let why = if found.end_reason.is_empty() { "without a reason" } else { &found.end_reason };
    parts.extend((!found.ended_by.is_empty()).then(|| format!("closed by {}: {why}", found.ended_by)));
    parts.extend((!found.continues.is_empty()).then(|| format!("goes on from {}", found.continues)));
    parts.extend(found.seeking.as_ref().map(|seeking| criteria::steps(seeking, found.now_us).to_string()));
    parts.extend(found.standing.as_ref().map(|stands| policy::under(stands, found.now_us, rules)));
    parts.join("\n\n")
}

/// The page that holds one id alone: lists are in the order of ids.
fn only(wanted: &str, id: &str) -> Result<v1::ListRequest, Failure> {
    let other =
        || Failure::new(Kind::Config, format!("'{id}' is the wrong kind of id: give one like {wanted}_1_1"));
    let parts: Vec<&str> = id.split('_').collect();
    let [prefix, domain, number] = parts[..] else { return Err(other()) };
    let number: u64 = number.parse().map_err(|_| other())?;
    if prefix != wanted {
        return Err(other());
    }
    let after = match number.checked_sub(1) {
        None | Some(0) => String::new(),
        Some(before) => format!("{prefix}_{domain}_{before}"),
    };
    Ok(v1::ListRequest { domain: format!("dom_{domain}"), after, limit: 1, follows_next: true })
}

fn unknown(id: &str) -> Failure {
    Failure::new(Kind::Refused, format!("unknown: {id}"))
}

fn domain_table(domain: &v1::Domain) -> Table {
    let state = if domain.quarantined.is_empty() { "in service" } else { domain.quarantined.as_str() };
    facts([
        ("domain", domain.id.clone()),
        ("account", domain.account.clone()),
        ("name", domain.settings.as_ref().map(|settings| settings.name.clone()).unwrap_or_default()),
        ("shard", domain.shard.to_string()),
        ("events", domain.sequence.to_string()),
        ("version", domain.version.to_string()),
        ("state", state.to_owned()),
        ("channel rules", channel_rules::line(domain.channel_rules.as_ref())),
        ("handling", handling::line(domain.handling.as_ref())),
        ("pace", offer_rate::line(domain.pace.as_ref())),
        ("idle time-out", idle_timeout::line(domain.idle_timeout_ms)),
        ("callback", callback::line(domain.callback.as_ref())),
        ("own weights", weights::line(domain.weight_bounds.as_ref())),
        ("interruptible", interruptible::line(&domain.interruptible)),
        ("devices", devices::line(domain.devices)),
        ("decline reasons", decline_reasons::line(&domain.decline_reasons)),
    ])
}
