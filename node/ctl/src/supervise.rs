//! Supervisor commands: transfer, close, presence, pause, log out and reprioritise.

use super::client::{Client, mutation};
use super::json::from_json;
use super::output::Output;
use super::settings::millis;
use super::{get, queue_name};
use clap::ValueEnum;
use node::failure::Failure;
use proto::v1;
use proto::v1::intent::{Available, Draining, Intent as Kind, Unavailable};
use proto::v1::supervisor_client::SupervisorClient;
use proto::v1::transfer_target::Target;

macro_rules! act {
    ($client:ident, $out:ident, $method:ident, $request:expr) => {{
        let request = $request;
        let call = || async { SupervisorClient::new($client.channel()).$method(request.clone()).await };
        $out.done(&$client.call(call).await?)
    }};
}

pub(super) const TRANSFER_EXAMPLES: &str = "\
Examples:
  centralita ctl transfer conv_1_9 --to-queue queue_1_2
  centralita ctl transfer conv_1_9 --to-agent agent_1_2 --fallback queue_1_2
  centralita ctl transfer conv_1_9 --to-queue queue_1_2 --criteria '{}'

--criteria '{}' removes all criteria. A conversation gets a new id in another domain;
`centralita ctl get conv_1_9` shows it.";

/// Moves a conversation.
#[derive(Debug, clap::Args)]
pub(super) struct Transfer {
    /// Conversation id, for example conv_1_9.
    conversation: String,
    #[command(flatten)]
    to: To,
    /// Fallback if the target does not take it: source, last-queues, or a queue's id or name.
    #[arg(long, value_name = "WHERE", default_value = "source")]
    fallback: String,
    /// New agent criteria: a `Criteria` as JSON. Unchanged by default.
    #[arg(long, value_name = "JSON")]
    criteria: Option<String>,
}

#[derive(Debug, clap::Args)]
#[group(required = true, multiple = false)]
struct To {
    /// Offer it to this agent.
    #[arg(long, value_name = "AGENT")]
    to_agent: Option<String>,
    /// Move it to this queue (id or name); it keeps its age.
    #[arg(long, value_name = "QUEUE")]
    to_queue: Option<String>,
    /// Move it to the inbox of this queue (id or name); it keeps its age.
    #[arg(long, value_name = "QUEUE")]
    to_inbox: Option<String>,
    /// Move it to this touchpoint in another domain of the account; it keeps its age.
    #[arg(long, value_name = "TOUCHPOINT")]
    to_touchpoint: Option<String>,
}

impl Transfer {
    pub(super) async fn run(
        mut self,
        client: &Client,
        out: Output,
        supervisor: String,
    ) -> Result<(), Failure> {
        let domain = get::domain_of(&self.conversation);
        queue_name::resolve_in(client, &domain, self.to.to_queue.iter_mut().chain(&mut self.to.to_inbox))
            .await?;
        let To { to_agent, to_queue, to_inbox, to_touchpoint } = self.to;
        let inside =
            to_agent.map(Target::Agent).or(to_queue.map(Target::Queue)).or(to_inbox.map(Target::Inbox));
        let target = inside.or(to_touchpoint.map(Target::Touchpoint));
        let (fallback, mut fallback_queue) = match self.fallback.as_str() {
            "source" => (v1::TransferFallback::Source, String::new()),
            "last-queues" => (v1::TransferFallback::LastQueues, String::new()),
            _ => (v1::TransferFallback::Queue, self.fallback),
        };
        queue_name::resolve_in(client, &domain, [&mut fallback_queue]).await?;
        act!(
            client,
            out,
            transfer,
            v1::SupervisorTransferRequest {
                mutation: mutation(),
                supervisor,
                conversation: self.conversation,
                target: Some(v1::TransferTarget { target }),
                fallback: fallback.into(),
                fallback_queue,
                criteria: self.criteria.map(|json| from_json("Criteria", &json)).transpose()?,
            }
        )
    }
}

/// Closes a conversation.
#[derive(Debug, clap::Args)]
pub(super) struct Close {
    /// Conversation id, for example conv_1_9.
    conversation: String,
    /// Reason to record.
    #[arg(long, default_value = "closed by a supervisor")]
    reason: String,
}

impl Close {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let Close { conversation, reason } = self;
        let request = v1::ForceCloseRequest { mutation: mutation(), supervisor, conversation, reason };
        act!(client, out, force_close, request)
    }
}

/// An agent's intent.
#[derive(Debug, Clone, Copy, ValueEnum)]
enum Intent {
    /// Receive offers once the desk is connected.
    Available,
    /// Receive no offers.
    Unavailable,
    /// Finish current work, then become unavailable.
    Draining,
}

/// Sets an agent's presence.
#[derive(Debug, clap::Args)]
pub(super) struct Presence {
    /// Agent id, for example agent_1_1.
    agent: String,
    /// New presence.
    intent: Intent,
    /// Reason for being unavailable.
    #[arg(long, default_value = "set by a supervisor")]
    reason: String,
    /// Lock the presence until a supervisor sets it again.
    #[arg(long)]
    force: bool,
}

impl Presence {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let intent = match self.intent {
            Intent::Available => Kind::Available(Available {}),
            Intent::Unavailable => Kind::Unavailable(Unavailable { reason: self.reason }),
            Intent::Draining => Kind::Draining(Draining { next: self.reason }),
        };
        act!(
            client,
            out,
            set_presence,
            v1::SupervisorSetPresenceRequest {
                mutation: mutation(),
                supervisor,
                agent: self.agent,
                intent: Some(v1::Intent { intent: Some(intent) }),
                force: self.force,
            }
        )
    }
}

/// Pauses or resumes a queue.
#[derive(Debug, clap::Args)]
pub(super) struct Pause {
    /// Queue id or name.
    queue: String,
    /// Resume the queue.
    #[arg(long)]
    resume: bool,
}

impl Pause {
    pub(super) async fn run(
        mut self,
        client: &Client,
        out: Output,
        supervisor: String,
    ) -> Result<(), Failure> {
        queue_name::resolve(client, &mut self.queue).await?;
        let (queue, paused) = (self.queue, !self.resume);
        let request = v1::PauseQueueRequest { mutation: mutation(), supervisor, queue, paused };
        act!(client, out, pause_queue, request)
    }
}

/// Ends an agent's session.
#[derive(Debug, clap::Args)]
pub(super) struct LogOut {
    /// Agent id, for example agent_1_1.
    agent: String,
}

impl LogOut {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let request = v1::LogOutRequest { mutation: mutation(), supervisor, agent: self.agent };
        act!(client, out, log_out, request)
    }
}

/// Changes the priority of waiting work.
#[derive(Debug, clap::Args)]
pub(super) struct Reprioritise {
    /// Conversation id, for example conv_1_9.
    conversation: String,
    /// New priority, 0 to 255; higher goes first.
    priority: u32,
}

impl Reprioritise {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let Reprioritise { conversation, priority } = self;
        let request = v1::ReprioritiseRequest { mutation: mutation(), supervisor, conversation, priority };
        act!(client, out, reprioritise, request)
    }
}

/// Marks a conversation as awaiting its customer.
#[derive(Debug, clap::Args)]
pub(super) struct Idle {
    /// Conversation id, for example conv_1_9.
    conversation: String,
    /// Clear the mark.
    #[arg(long)]
    over: bool,
}

impl Idle {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let (conversation, idle) = (self.conversation, !self.over);
        let request = v1::SupervisorSetIdleRequest { mutation: mutation(), supervisor, conversation, idle };
        act!(client, out, set_idle, request)
    }
}

/// Ends the contact of a conversation.
#[derive(Debug, clap::Args)]
pub(super) struct EndContact {
    /// Conversation id, for example conv_1_9.
    conversation: String,
}

impl EndContact {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let conversation = self.conversation;
        let request = v1::SupervisorEndContactRequest { mutation: mutation(), supervisor, conversation };
        act!(client, out, end_contact, request)
    }
}

/// Extends a wrap-up.
#[derive(Debug, clap::Args)]
pub(super) struct Extend {
    /// Conversation id, for example conv_1_9.
    conversation: String,
    /// Extra time, for example 90s or 2m.
    #[arg(value_parser = millis)]
    longer: u64,
}

impl Extend {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let (conversation, longer_ms) = (self.conversation, self.longer);
        let request =
            v1::SupervisorExtendWrapUpRequest { mutation: mutation(), supervisor, conversation, longer_ms };
        act!(client, out, extend_wrap_up, request)
    }
}
