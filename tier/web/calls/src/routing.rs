//! Reads and changes a call's routing at the cluster. The store's copy is not used: it lags, and may show half of a
//! decision.

use access::token::Role;
use messages::conversations::conversation::Ending;
use messages::self_service::runs;
use proto::v1::agent_desk_client::AgentDeskClient;
use proto::v1::routing_client::RoutingClient;
use proto::v1::{self, Stage};
use serde_json::{Value, json};
use std::time::{Duration, Instant};
use voice::decision::{AgentCommand, Cause, Offer, Owner, Routing};
use web_base::cluster::REQUEUER;
use web_base::cluster::{Actor, Cluster, domain_of};
use web_base::{Result, Tier};

/// Each return uses one of a conversation's 11 transfers. The rest is left for agents.
const REQUEUES_MAX: u32 = 8;

fn routing_of(conversation: v1::Conversation, now: Instant) -> Routing {
    let (stage, now_us) = (conversation.stage(), conversation.now_us);
    let goes_on =
        conversation.ending == Ending::Moved.word() || conversation.end_reason == runs::TAKE_BACK_REASON;
    let owned_for = now_us.saturating_sub(conversation.assigned_at_us.unwrap_or(now_us));
    let since = now.checked_sub(Duration::from_micros(owned_for)).unwrap_or(now);
    let is_offered = matches!(stage, Stage::Offered | Stage::Connecting);
    let waits_in_one_queue = is_offered && conversation.queues.len() == 1 && !conversation.dedicated;
    // A consulted colleague is rung as a guest of the call.
    let offers = conversation.offer.into_iter().chain(conversation.also_offered).filter(|one| !one.consult);
    let offers = offers.map(|offer| Offer {
        deadline: now + Duration::from_micros(offer.deadline_us.saturating_sub(now_us)),
        id: offer.id,
        agent: offer.agent,
        is_accepted: offer.connecting,
    });
    Routing {
        owner: (stage == Stage::Assigned).then_some(Owner { agent: conversation.agent, since }),
        offers: offers.collect(),
        queue: conversation.queues.into_iter().next(),
        may_requeue: waits_in_one_queue && conversation.hops < REQUEUES_MAX,
        is_callback: conversation.callback.is_some(),
        is_over: matches!(stage, Stage::Wrapping | Stage::Closed | Stage::Abandoned) && !goes_on,
    }
}

/// As reports show it.
fn reason(cause: Cause) -> &'static str {
    match cause {
        Cause::NoNumber => "no phone",
        Cause::Busy => "phone busy",
        Cause::Declined | Cause::HungUp => "phone declined",
        Cause::NoAnswer => "phone not answered",
        Cause::WrongNumber | Cause::Forbidden | Cause::Refused | Cause::Failed => "phone unreachable",
        Cause::Delayed(_) | Cause::LineUnavailable => "line unavailable",
    }
}

/// A conversation at the cluster.
pub(super) struct RoutedCall<'a> {
    pub(super) tier: &'a Tier,
    pub(super) account: &'a str,
    /// The cluster's id; empty before its arrival there.
    pub(super) id: &'a str,
}

impl RoutedCall<'_> {
    fn cluster(&self, role: Role, agent: Option<&str>) -> Cluster {
        let (domain, agent) = (Some(domain_of(self.id)), agent.map(str::to_owned));
        self.tier.cluster.acting(Actor { role, domain, agent, ..Actor::service(self.account) })
    }

    pub(super) async fn read(&self) -> Result<Routing> {
        if self.id.is_empty() {
            return Ok(Routing::default());
        }
        Ok(routing_of(self.fetch().await?, Instant::now()))
    }

    pub(super) async fn fetch(&self) -> Result<v1::Conversation> {
        let get = |node| async {
            let request = v1::GetConversationRequest { conversation: self.id.to_owned() };
            RoutingClient::new(node).get_conversation(request).await
        };
        Ok(self.cluster(Role::Service, None).client.call(self.id, get).await?)
    }

    /// Withdraws its offers at no agent's cost. The call keeps its age, and is offered again.
    pub(super) async fn requeue(&self, queue: &str) -> Result {
        let actor = Actor {
            role: Role::Supervisor,
            name: REQUEUER.to_owned(),
            domain: Some(domain_of(self.id)),
            ..Actor::service(self.account)
        };
        let request =
            json!({ "conversation": self.id, "supervisor": REQUEUER, "target": { "queue": queue } });
        self.tier.cluster.acting(actor).call(self.id, "Supervisor/Transfer", request).await.map(drop)
    }

    /// Sends a command in the agent's current session.
    pub(super) async fn send_command(&self, agent: &str, command: &AgentCommand) -> Result {
        let (method, request) = match command {
            AgentCommand::Accept { offer } => ("AgentDesk/Accept", json!({ "offer": offer })),
            AgentCommand::Connected { offer } => ("AgentDesk/Connected", json!({ "offer": offer })),
            AgentCommand::Reject { offer, cause } => {
                ("AgentDesk/Reject", json!({ "offer": offer, "reason": reason(*cause) }))
            }
            AgentCommand::ConnectFailed { offer, cause } => {
                ("AgentDesk/ConnectFailed", json!({ "offer": offer, "reason": reason(*cause) }))
            }
            AgentCommand::GiveBack { queue } => {
                ("AgentDesk/Transfer", json!({ "conversation": self.id, "target": { "queue": queue } }))
            }
            AgentCommand::EndContact => ("AgentDesk/EndContact", json!({ "conversation": self.id })),
        };
        match (self.send_as_agent(agent, method, request).await, command) {
            // A closed tab takes the desk's session with it, as well as the phone.
            (Err(problem), AgentCommand::GiveBack { queue }) if problem.reason == "NO_LEASE" => {
                self.requeue(queue).await
            }
            (result, _) => result,
        }
    }

    pub(super) async fn send_as_agent(&self, agent: &str, method: &str, mut request: Value) -> Result {
        request["epoch"] = json!(self.desk(agent).await?.epoch);
        request["agent"] = json!(agent);
        self.cluster(Role::Agent, Some(agent)).call(agent, method, request).await.map(drop)
    }

    pub(super) async fn has_session(&self, agent: &str) -> Result<bool> {
        Ok(self.desk(agent).await?.agent.is_some_and(|agent| agent.lease == "live"))
    }

    async fn desk(&self, agent: &str) -> Result<v1::Welcome> {
        let get = |node| async {
            AgentDeskClient::new(node).get_desk(v1::GetDeskRequest { agent: agent.to_owned() }).await
        };
        Ok(self.cluster(Role::Agent, Some(agent)).client.call(agent, get).await?)
    }
}
