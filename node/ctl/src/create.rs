//! `ctl create`: creates an entity and prints its id.

use super::client::{Client, mutation};
use super::json::from_json;
use super::output::Output;
use super::queue_name;
use super::settings::{accept, base, channel, millis, missing};
use clap::{Subcommand, ValueEnum};
use node::failure::Failure;
use proto::v1;
use proto::v1::admin_client::AdminClient;
use proto::v1::routing_client::RoutingClient;
use proto::v1::touchpoint_settings::{Dedicated, Mode, Simplified, ToQueue};

/// How a queue picks among agents.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub(super) enum Pick {
    LongestIdle,
    LeastLoaded,
    RoundRobin,
    LeastFlexible,
    MostProficient,
}

/// A touchpoint's routing mode.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum RoutingChoice {
    /// Wait in the queues for an offer.
    ToQueue,
    /// Show in the inbox of the queues' agents.
    Simplified,
    /// Wait for one agent.
    Dedicated,
}

/// The resource to create. `--settings` takes a whole message of types.proto as JSON; flags override it.
#[derive(Debug, Subcommand)]
pub(super) enum What {
    /// Create an account: a tenant of the cluster.
    Account {
        /// Name.
        name: String,
    },
    /// Create a domain: agents and queues that are matched with one another.
    Domain {
        /// Account id, for example acct_1.
        #[arg(long)]
        account: String,
        /// Name.
        name: String,
        /// Time that an agent's free capacity is first reserved for a heavier conversation: 30s by default, 0s disables it.
        #[arg(long, value_name = "TIME", value_parser = millis)]
        reservation_max: Option<u64>,
        /// A `DomainSettings` as JSON.
        #[arg(long, value_name = "JSON")]
        settings: Option<String>,
    },
    /// Create a queue.
    Queue {
        /// Domain id, for example dom_1.
        #[arg(long)]
        domain: String,
        /// Name.
        name: String,
        /// Policy for picking agents.
        #[arg(long)]
        pick: Option<Pick>,
        /// Longest wrap-up, for example 30s.
        #[arg(long, value_parser = millis)]
        wrap_up: Option<u64>,
        /// A `QueueSettings` as JSON.
        #[arg(long, value_name = "JSON")]
        settings: Option<String>,
    },
    /// Create an agent.
    Agent {
        /// Domain id, for example dom_1.
        #[arg(long)]
        domain: String,
        /// Name.
        name: String,
        /// A queue of the agent (id or name). Repeatable.
        #[arg(long = "queue", value_name = "QUEUE")]
        queues: Vec<String>,
        /// A channel of the agent; all by default. Repeatable.
        #[arg(long = "channel", value_name = "CHANNEL", value_parser = channel)]
        channels: Vec<v1::Channel>,
        /// Capacity in points, 1 to 100.
        #[arg(long)]
        capacity: Option<u32>,
        /// An `AgentSettings` as JSON.
        #[arg(long, value_name = "JSON")]
        settings: Option<String>,
    },
    /// Create a touchpoint: an address that customers reach.
    Touchpoint {
        /// Domain id, for example dom_1.
        #[arg(long)]
        domain: String,
        /// The address: a number, a mail address, a widget's id.
        address: String,
        /// Channel, for example voice, chat or email.
        #[arg(long, value_parser = channel)]
        channel: v1::Channel,
        /// Routing of new conversations.
        #[arg(long, default_value = "to-queue")]
        mode: RoutingChoice,
        /// A target queue (id or name), in order of preference. Repeatable.
        #[arg(long = "queue", value_name = "QUEUE")]
        queues: Vec<String>,
        /// The agent of mode dedicated.
        #[arg(long)]
        agent: Option<String>,
        /// Priority of new conversations, 0 to 255.
        #[arg(long, default_value_t = 0)]
        priority: u32,
        /// Time to accept an offer, for example 20s.
        #[arg(long = "ring-timeout", visible_alias = "ring", value_name = "TIME", value_parser = millis)]
        ring: Option<u64>,
        /// Accept offers automatically; the desk confirms within this time, for example 3s.
        #[arg(long, value_parser = millis, conflicts_with = "ring")]
        automatic: Option<u64>,
        /// Time to wait for the dedicated agent before falling back to the queue.
        #[arg(long, value_parser = millis, default_value = "60s")]
        fallback_after: u64,
    },
    /// Start a conversation, as if a customer had reached a touchpoint.
    Conversation {
        /// The touchpoint reached.
        #[arg(long)]
        touchpoint: String,
        /// The customer: a number, a mail address, an id of yours.
        customer: String,
        /// Your own reference.
        #[arg(long, default_value = "")]
        reference: String,
        /// Override the touchpoint's priority.
        #[arg(long)]
        priority: Option<u32>,
        /// Override the touchpoint's agent criteria: a `Criteria` as JSON.
        #[arg(long, value_name = "JSON")]
        criteria: Option<String>,
        /// Own weight, within the domain's bounds for its channel.
        #[arg(long, value_name = "POINTS")]
        weight: Option<u32>,
        /// The customer's earlier conversation that this one continues.
        #[arg(long, value_name = "CONVERSATION", default_value = "")]
        continues: String,
    },
}

fn id(created: &v1::Created) -> String {
    created.id.clone()
}

impl What {
    pub(super) async fn run(
        mut self,
        client: &Client,
        out: Output,
        supervisor: String,
    ) -> Result<(), Failure> {
        if let What::Agent { domain, queues, .. } | What::Touchpoint { domain, queues, .. } = &mut self {
            queue_name::resolve_in(client, domain, queues).await?;
        }
        let admin = || AdminClient::new(client.channel());
        let mutation = mutation();
        match self {
            What::Account { name } => {
                let request = v1::CreateAccountRequest { mutation, name };
                let call = || async { admin().create_account(request.clone()).await };
                out.line("Account", &client.call(call).await?, |account| account.id.clone())
            }
            What::Domain { account, name, reservation_max, settings } => {
                let mut settings =
                    v1::DomainSettings { name, ..base("DomainSettings", settings.as_deref())? };
                settings.hold_max_ms = reservation_max.or(settings.hold_max_ms);
                let request = v1::CreateDomainRequest { mutation, account, settings: Some(settings) };
                let call = || async { admin().create_domain(request.clone()).await };
                out.line("Domain", &client.call(call).await?, |domain| domain.id.clone())
            }
            What::Queue { domain, name, pick, wrap_up, settings } => {
                let mut settings = v1::QueueSettings { name, ..base("QueueSettings", settings.as_deref())? };
                if let Some(pick) = pick {
                    settings.set_pick(match pick {
                        Pick::LongestIdle => v1::PickPolicy::LongestIdle,
                        Pick::LeastLoaded => v1::PickPolicy::LeastLoaded,
                        Pick::RoundRobin => v1::PickPolicy::RoundRobin,
                        Pick::LeastFlexible => v1::PickPolicy::LeastFlexible,
                        Pick::MostProficient => v1::PickPolicy::MostProficient,
                    });
                }
                settings.wrap_up_max_ms = wrap_up.unwrap_or(settings.wrap_up_max_ms);
                let request =
                    v1::CreateQueueRequest { mutation, domain, settings: Some(settings), supervisor };
                let call = || async { admin().create_queue(request.clone()).await };
                out.line("Created", &client.call(call).await?, id)
            }
            What::Agent { domain, name, queues, channels, capacity, settings } => {
                let mut settings = v1::AgentSettings { name, ..base("AgentSettings", settings.as_deref())? };
                settings.queues.extend(queues);
                settings.channels.extend(channels.into_iter().map(i32::from));
                settings.capacity = capacity.or(settings.capacity);
                let request =
                    v1::CreateAgentRequest { mutation, domain, settings: Some(settings), supervisor };
                let call = || async { admin().create_agent(request.clone()).await };
                out.line("Created", &client.call(call).await?, id)
            }
            touchpoint @ What::Touchpoint { .. } => {
                let request = touchpoint.touchpoint(mutation, supervisor)?;
                let call = || async { admin().create_touchpoint(request.clone()).await };
                out.line("Created", &client.call(call).await?, id)
            }
            What::Conversation { touchpoint, customer, reference, priority, criteria, weight, continues } => {
                let request = v1::StartRequest {
                    mutation,
                    touchpoint,
                    customer,
                    reference,
                    priority,
                    continues,
                    criteria: criteria.map(|json| from_json("Criteria", &json)).transpose()?,
                    weight,
                    ..Default::default()
                };
                let call = || async { RoutingClient::new(client.channel()).start(request.clone()).await };
                out.line("StartResponse", &client.call(call).await?, |started| {
                    if started.offer.is_empty() {
                        format!("{} (waits)", started.conversation)
                    } else {
                        format!("{} ({} to {})", started.conversation, started.offer, started.agent)
                    }
                })
            }
        }
    }

    fn touchpoint(
        self,
        mutation: Option<v1::Mutation>,
        supervisor: String,
    ) -> Result<v1::CreateTouchpointRequest, Failure> {
        let What::Touchpoint {
            domain,
            address,
            channel,
            mode,
            queues,
            agent,
            priority,
            ring,
            automatic,
            fallback_after,
        } = self
        else {
            return Err(missing("bug: not a touchpoint"));
        };
        if mode != RoutingChoice::Dedicated && queues.is_empty() {
            return Err(missing("a touchpoint leads to a queue: name it with --queue queue_1_1"));
        }
        let accept = accept(ring, automatic);
        let mode = match mode {
            RoutingChoice::ToQueue => Mode::ToQueue(ToQueue { queues, priority, accept }),
            RoutingChoice::Simplified => Mode::Simplified(Simplified { queues }),
            RoutingChoice::Dedicated => Mode::Dedicated(Dedicated {
                agent: agent.ok_or_else(|| missing("a dedicated touchpoint needs --agent agent_1_1"))?,
                accept,
                fallback_after_ms: if queues.is_empty() { 0 } else { fallback_after },
                fallback_queue: queues.into_iter().next(),
            }),
        };
        let settings = v1::TouchpointSettings { address, channel: channel.into(), mode: Some(mode) };
        Ok(v1::CreateTouchpointRequest { mutation, domain, settings: Some(settings), supervisor })
    }
}
