//! `ctl explain`: why a conversation waits, why an agent was offered one, why a queue's agents get nothing.

use super::client::Client;
use super::output::{Output, seconds, show, stage, table};
use super::{get, queue_name};
use clap::Subcommand;
use node::failure::{Failure, Kind};
use proto::v1;
use proto::v1::admin_client::AdminClient;
use proto::v1::routing_client::RoutingClient;
use proto::v1::supervisor_client::SupervisorClient;

/// The routing decision to explain.
#[derive(Debug, Subcommand)]
pub(super) enum What {
    /// Explain why a conversation waits: the first failing gate of each agent of its queues.
    Wait {
        /// Conversation id, for example conv_1_9.
        conversation: String,
    },
    /// Explain why an offer went to its agent, with the agents passed over and the next ones.
    #[command(
        after_help = "Examples:\n  centralita ctl explain pick offer_1_7\n  centralita ctl explain pick conv_1_3"
    )]
    Pick {
        /// An offer, live or ended, or a conversation for its current offer.
        offer: String,
    },
    /// Explain why a queue's agents get no work, grouped by the first failing gate.
    Queue {
        /// Queue id or name.
        queue: String,
    },
}

impl What {
    pub(super) async fn run(self, client: &Client, out: Output) -> Result<(), Failure> {
        match self {
            What::Wait { conversation } => wait(client, out, conversation).await,
            What::Pick { offer } => pick(client, out, offer).await,
            What::Queue { queue } => for_queue(client, out, queue).await,
        }
    }
}

async fn wait(client: &Client, out: Output, conversation: String) -> Result<(), Failure> {
    let request = v1::ExplainWaitRequest { conversation };
    let call = || async { SupervisorClient::new(client.channel()).explain_wait(request.clone()).await };
    let why = client.call(call).await?;
    let unstaffed = why.agents.is_empty() && why.position > 0 && !out.json;
    // The explanation counts without it.
    let staffing = if unstaffed { staffing(client, &why.conversation).await.ok() } else { None };
    out.print("ExplainWaitResponse", &why, |why| {
        let (state, waited) = (stage(why.stage), seconds(why.waited_us));
        let place = match why.position {
            0 => "it does not wait in line".to_owned(),
            position => format!("place {position} in line"),
        };
        show(format_args!("{}: {state}, {place}, here for {waited}\n", why.conversation));
        if why.agents.is_empty() {
            return match why.position {
                0 => format!(
                    "nothing to explain: `centralita ctl get {}` shows its agent, or at which desk it rings",
                    why.conversation
                ),
                _ => format!("its queues have no agents{}", staffing.unwrap_or_default()),
            };
        }
        let mut table = table(["AGENT", "GATE", "WHY"]);
        table
            .add_rows(why.agents.iter().map(|one| [one.agent.clone(), one.gate.clone(), one.detail.clone()]));
        if why.agents_left_out > 0 {
            table.add_row([format!("and {} more", why.agents_left_out), String::new(), String::new()]);
        }
        table.to_string()
    })
}

/// A command that gives the first queue of a conversation an agent.
async fn staffing(client: &Client, conversation: &str) -> Result<String, Failure> {
    let request = v1::GetConversationRequest { conversation: conversation.to_owned() };
    let call = || async { RoutingClient::new(client.channel()).get_conversation(request.clone()).await };
    let Some(queue) = client.call(call).await?.queues.into_iter().next() else { return Ok(String::new()) };
    let domain = get::domain_of(&queue);
    let request = v1::ListRequest { domain: domain.clone(), limit: 1, ..Default::default() };
    let call = || async { AdminClient::new(client.channel()).list_agents(request.clone()).await };
    let first = client.call(call).await?.agents.into_iter().next();
    Ok(match first {
        None => {
            format!(": `centralita ctl create agent --domain {domain} --queue {queue} NAME` makes one")
        }
        Some(agent) => {
            let mut queues = agent.settings.unwrap_or_default().queues;
            queues.push(queue);
            let queues = serde_json::json!({ "queues": queues });
            format!(": `centralita ctl update {} '{queues}'` adds one, for example", agent.id)
        }
    })
}

async fn pick(client: &Client, out: Output, named: String) -> Result<(), Failure> {
    let offer = if named.starts_with("conv_") { live_offer(client, named).await? } else { named };
    let request = v1::ExplainPickRequest { offer };
    let call = || async { SupervisorClient::new(client.channel()).explain_pick(request.clone()).await };
    out.print("ExplainPickResponse", &client.call(call).await?, |why| {
        let waited = if why.way.is_empty() {
            String::new()
        } else {
            format!(", which had waited {}, priority {}", seconds(why.waited_us), why.priority)
        };
        show(format_args!("{}: {} was offered {}{waited}", why.offer, why.agent, why.conversation));
        show(format_args!("{}\n", why.detail));
        let mut table = table(["AGENT", "", "WHY"]);
        for one in &why.passed_over {
            table.add_row([one.agent.clone(), "passed over".to_owned(), one.detail.clone()]);
        }
        let liked = match why.preferred {
            0 => String::new(),
            preferred => format!(", {preferred} preferred skills"),
        };
        table.add_row([why.agent.clone(), "picked".to_owned(), format!("{}{liked}", why.place)]);
        for one in &why.next {
            table.add_row([one.agent.clone(), "next".to_owned(), one.place.clone()]);
        }
        table
    })
}

/// The offer that a conversation has now.
async fn live_offer(client: &Client, id: String) -> Result<String, Failure> {
    let request = v1::GetConversationRequest { conversation: id };
    let call = || async { RoutingClient::new(client.channel()).get_conversation(request.clone()).await };
    let conversation: v1::Conversation = client.call(call).await?;
    conversation.offer.map(|offer| offer.id).ok_or_else(|| {
        let id = conversation.id;
        let domain = get::domain_of(&id);
        let remedy = format!(
            "name the offer: `centralita ctl watch events --domain {domain} --from 1 --until-now | grep -w {id}` shows those that it had, as far back as the record goes"
        );
        Failure::new(Kind::Other, format!("{id} has no offer now")).remedy(remedy)
    })
}

async fn for_queue(client: &Client, out: Output, mut queue: String) -> Result<(), Failure> {
    queue_name::resolve(client, &mut queue).await?;
    let request = v1::ExplainQueueRequest { queue };
    let call = || async { SupervisorClient::new(client.channel()).explain_queue(request.clone()).await };
    out.print("ExplainQueueResponse", &client.call(call).await?, |why| {
        show(format_args!("{}: {}\n", why.queue, why.summary));
        let mut table = table(["GATE", "AGENTS", "FOR EXAMPLE"]);
        for group in &why.gates {
            let one =
                |one: &v1::explain_queue_response::gate::Agent| format!("{}: {}", one.agent, one.detail);
            let examples: Vec<_> = group.examples.iter().map(one).collect();
            table.add_row([group.gate.clone(), group.agents.to_string(), examples.join("\n")]);
        }
        if why.agents_left_out > 0 {
            table.add_row(["(not looked at)".to_owned(), why.agents_left_out.to_string(), String::new()]);
        }
        table
    })
}
