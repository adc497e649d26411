//! The jobs of conversations: calls to the cluster, to webhooks and to providers.

pub use crate::delivery::routing_start::Start;
pub use outside::Cause;

use crate::automations::trigger_event::TriggerEvent;
use crate::base::jobs::{self, JobError, Place};
use crate::cases::state::State;
use crate::conversations::conversation::Conversation;
use crate::maintenance::rerouting;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Tx};
use flows::format::{Accept, Assign};
use serde::{Deserialize, Serialize};

pub use crate::base::jobs::Lane;

/// A file that is still at its provider.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Fetch {
    /// The number of its message.
    pub number: i64,
    /// Its place there, from 0.
    pub position: usize,
    /// The provider's reference, under the contact's key.
    #[serde(rename = "sealed_reference")]
    pub(crate) encrypted_reference: Vec<u8>,
}

/// The replies that a chat's visitor may not have read.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
pub struct Unread {
    /// The number of the first.
    pub first: i64,
    /// The last number that the e-mail covers, once the limits have admitted it.
    pub last: Option<i64>,
}

/// Where a conversation is transferred to, by the id of an agent or a queue.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum Destination {
    Agent(String),
    Queue(String),
    Inbox(String),
}

/// A call to make.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub enum Task {
    /// The conversation starts.
    Start(Start),
    /// It awaits its customer.
    Idle,
    /// Its customer wrote again.
    #[default]
    Wake,
    /// Its customer left.
    Leave,
    /// The app gets the feed's entry at this position.
    Deliver(i64),
    /// Like `Deliver`, after staff were notified of a delay or failure.
    Redeliver(i64),
    /// The message with this number, which was held after a restore, enters its app's feed.
    Publish(i64),
    /// The provider gets the reply with this number.
    Send(i64),
    /// A customer's file is downloaded.
    Fetch(Fetch),
    /// Administrators get an e-mail about a failing touchpoint. It has no conversation.
    Warn,
    /// A visitor gets unread replies by e-mail.
    Mail(Unread),
    /// The stored webhook with this id is worked on. It has no conversation.
    #[serde(rename = "Read")]
    ProcessWebhook(String),
    /// The customer is notified that the message with this number was read.
    Receipt(i64),
    /// The provider is asked for the customer's name.
    #[serde(rename = "Name")]
    FetchName,
    /// A touchpoint's credentials are tried. It has no conversation.
    Check,
    /// The test message of the round trip with this id is sent. It has no conversation.
    RoundTrip(String),
    /// The request of a run's turn is made.
    Request(i64),
    /// It goes back to its flow, unless the run is past this turn.
    TakeBack(i64),
    /// It becomes a callback, unless its run is past this turn.
    CallBack(i64),
    /// It has started, and moves into the inbox of this assignment.
    #[serde(rename = "Shelve")]
    MoveToInbox(Box<Assign>),
    /// It gets this priority.
    Prioritise(i64),
    /// Its case was reassigned.
    Transfer(Destination),
    /// It moves within its queue, because its case starts or ends a wait for its owner. That is no transfer.
    MoveQuietly(Destination),
    /// It ends, because its case has entered this state.
    EndWithCase(State),
    /// The rules are tested for a trigger event.
    #[serde(rename = "Decide")]
    EvaluateRules(Box<TriggerEvent>),
    /// Executes the action run with this id: a flow's tag, priority or note.
    #[serde(rename = "Act")]
    RunLocalAction(String),
    /// The request of the action run with this id is made.
    #[serde(rename = "Perform")]
    RunRemoteAction(String),
    /// The recording of its call is transcribed.
    TranscribeCall,
    /// Its voicemail is transcribed.
    TranscribeVoicemail,
}

impl Task {
    fn lane(&self) -> Lane {
        match self {
            Self::Start(_) | Self::Idle | Self::Wake | Self::Leave => Lane::Cluster,
            Self::Transfer(_) | Self::MoveQuietly(_) | Self::EndWithCase(_) => Lane::Cluster,
            Self::TakeBack(_) | Self::CallBack(_) | Self::MoveToInbox(_) | Self::Prioritise(_) => {
                Lane::Cluster
            }
            Self::EvaluateRules(_) | Self::RunLocalAction(_) => Lane::Rule,
            Self::RunRemoteAction(_) => Lane::Automation,
            Self::Request(_) => Lane::Flow,
            Self::TranscribeCall | Self::TranscribeVoicemail => Lane::Transcript,
            Self::Deliver(_) | Self::Redeliver(_) | Self::Publish(_) => Lane::Webhook,
            Self::Send(_) => Lane::Provider,
            Self::ProcessWebhook(_) => Lane::Intake,
            Self::Fetch(_) | Self::Receipt(_) | Self::FetchName | Self::Check | Self::RoundTrip(_) => {
                Lane::Media
            }
            Self::Warn | Self::Mail(_) => Lane::Notice,
        }
    }

    /// The place of a task that has no conversation.
    pub(crate) fn place_at(&self, config: &TouchpointConfig) -> Place {
        Place {
            lane: self.lane().word().to_owned(),
            account: config.account.clone(),
            domain: config.domain.clone(),
            destination: config.touchpoint.clone(),
            ..Place::default()
        }
    }

    /// The place of a task of rules, whose destination is a connection or the domain.
    pub(crate) async fn place_for(
        &self,
        tx: &Tx,
        trigger_event: &TriggerEvent,
        destination: &str,
    ) -> Result<Place> {
        let account =
            tx.cached().one("SELECT account FROM domain WHERE id = $1", args![trigger_event.domain]).await?;
        Ok(Place {
            lane: self.lane().word().to_owned(),
            account: account.unwrap_or_default(),
            domain: trigger_event.domain.clone(),
            destination: destination.to_owned(),
            thread: trigger_event.thread.to_string(),
            subject: trigger_event.conversation.to_string(),
        })
    }
}

impl jobs::Task for Task {
    fn kind(&self) -> &'static str {
        match self {
            Self::Start(_) => "start",
            Self::Idle => "idle",
            Self::Wake => "wake",
            Self::Leave => "leave",
            Self::Deliver(_) | Self::Redeliver(_) => "deliver",
            Self::Publish(_) => "publish",
            Self::Send(_) => "send",
            Self::Fetch(_) => "fetch",
            Self::Warn => "warn",
            Self::Mail(_) => "mail",
            Self::ProcessWebhook(_) => "read",
            Self::Receipt(_) => "receipt",
            Self::FetchName => "name",
            Self::Check => "check",
            Self::RoundTrip(_) => "round_trip",
            Self::Request(_) => "request",
            Self::TakeBack(_) => "take_back",
            Self::CallBack(_) => "call_back",
            Self::MoveToInbox(_) => "shelve",
            Self::Prioritise(_) => "prioritise",
            Self::Transfer(_) | Self::MoveQuietly(_) => "transfer",
            Self::EndWithCase(_) => "end_with_case",
            Self::EvaluateRules(_) => "decide",
            Self::RunLocalAction(_) => "act",
            Self::RunRemoteAction(_) => "perform",
            Self::TranscribeCall | Self::TranscribeVoicemail => "transcribe",
        }
    }

    /// An action run may wait for days, and its connection's health shows why. A recording shows its own delay.
    fn is_quiet(&self) -> bool {
        matches!(self, Self::RunRemoteAction(_) | Self::TranscribeCall | Self::TranscribeVoicemail)
    }
}

/// A job of a conversation, which is its subject. Its destination is the touchpoint.
pub type Job = jobs::Job<Task>;

/// Queues a task of a conversation whose thread is locked.
pub(crate) async fn push(tx: &mut Tx, conversation: &Conversation, task: Task) -> Result {
    if tx.replay().is_some() && matches!(task, Task::Start(_) | Task::Leave | Task::EndWithCase(_)) {
        rerouting::mark_conversation(tx, &conversation.id).await?;
    }
    let place = place(tx, conversation, &task).await?;
    // Calls and conversations under way do not wait behind a backlog of new ones.
    let can_wait = task.lane() != Lane::Cluster || matches!(task, Task::Start(_)) && !conversation.is_call;
    if can_wait {
        jobs::push(tx, &place, &task, None).await
    } else {
        jobs::push_urgent(tx, &place, &task).await
    }
}

/// Queues such a task for a later time.
pub(crate) async fn push_for(tx: &mut Tx, conversation: &Conversation, task: Task, due_at: i64) -> Result {
    let place = place(tx, conversation, &task).await?;
    jobs::push(tx, &place, &task, Some(due_at)).await
}

/// Queues a conversation's start. Only an inbox touchpoint starts one in an inbox; elsewhere that is a second call.
pub(crate) async fn push_start(tx: &mut Tx, conversation: &Conversation, start: Start) -> Result {
    let for_inbox = start.assignment.clone().filter(|assign| assign.accept == Accept::Inbox);
    push(tx, conversation, Task::Start(start)).await?;
    match for_inbox {
        Some(assign) => push(tx, conversation, Task::MoveToInbox(assign)).await,
        None => Ok(()),
    }
}

/// Takes back both calls.
pub(crate) async fn withdraw_start(tx: &mut Tx, conversation: &Conversation) -> Result {
    withdraw(tx, conversation, &Task::Start(Start::default())).await?;
    withdraw(tx, conversation, &Task::MoveToInbox(Box::default())).await
}

/// Lists a task of a conversation among the failures.
pub(crate) async fn fail(tx: &Tx, conversation: &Conversation, task: Task, job_error: &JobError) -> Result {
    jobs::failures::add(tx, place(tx, conversation, &task).await?, task, job_error).await
}

async fn place(tx: &Tx, conversation: &Conversation, task: &Task) -> Result<Place> {
    // The job is the concern of the touchpoint's domain, also after a transfer to another.
    let sql = "SELECT account, id FROM domain
        WHERE id = COALESCE((SELECT domain FROM entrance WHERE touchpoint = $1), $2)";
    let (account, domain) =
        tx.cached().one(sql, args![conversation.touchpoint, conversation.domain]).await?.unwrap_or_default();
    Ok(Place {
        lane: task.lane().word().to_owned(),
        account,
        domain,
        destination: conversation.touchpoint.clone(),
        thread: conversation.thread.to_string(),
        subject: conversation.id.to_string(),
    })
}

/// Takes back a conversation's tasks of the same kind.
pub(crate) async fn withdraw(tx: &mut Tx, conversation: &Conversation, like: &Task) -> Result {
    jobs::withdraw(tx, &conversation.thread, &conversation.id, jobs::Task::kind(like)).await
}

/// Ends the job of a start that has arrived.
pub(crate) async fn end_start(tx: &Tx, conversation: &Conversation) -> Result {
    let kind = jobs::Task::kind(&Task::Start(Start::default()));
    jobs::withdraw_quietly(tx, &conversation.thread, &conversation.id, kind).await
}
