//! The jobs of conversations: calls to the cluster and to webhooks.

use crate::conversations::Conversation;
use crate::entrances::Route;
use crate::jobs::{self, Place, Setback};
use crate::{Result, Tx};
use serde::{Deserialize, Serialize};

words! {
    /// A part of the queue with its own workers: a slow webhook holds up no routing.
    pub enum Lane { Cluster = "cluster", Webhook = "webhook" }
}

/// The parameters of a start, fixed so that a retry is the same request.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Start {
    /// The cluster's id of the former conversation.
    pub continues: String,
    /// The route that the customer's fields chose.
    pub route: Route,
    /// For an outbound conversation: the agent and its session's epoch.
    pub desk: Option<(String, u64)>,
}

/// A call to make.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub enum Task {
    /// The conversation begins.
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
    /// The same, after a report to staff of its delay or failure.
    Redeliver(i64),
}

impl jobs::Task for Task {
    fn kind(&self) -> &'static str {
        match self {
            Self::Start(_) => "start",
            Self::Idle => "idle",
            Self::Wake => "wake",
            Self::Leave => "leave",
            Self::Deliver(_) | Self::Redeliver(_) => "deliver",
        }
    }
}

/// A job of a conversation, which is its subject. Its destination is the touchpoint.
pub type Job = jobs::Job<Task>;

words! {
    /// The cause of a failed attempt.
    pub enum Cause {
        Cluster = "cluster",
        Store = "store",
        Unreachable = "unreachable",
        /// 5xx.
        AppFailed = "app_failed",
        /// 429.
        Throttled = "throttled",
        /// Another 4xx.
        Refused = "refused",
        /// 410.
        Gone = "gone",
        /// 3xx.
        Redirected = "redirected",
        PrivateAddress = "private_address",
        BadAddress = "bad_address",
    }
}

impl Cause {
    /// A setback with this cause.
    pub fn with(self, detail: impl std::fmt::Display) -> Setback {
        const DETAIL_MAX: usize = 300;
        Setback { cause: self.word().to_owned(), detail: format!("{:.DETAIL_MAX$}", detail.to_string()) }
    }

    /// The remedy in English. Pages have it as `remedy.WORD`.
    #[must_use]
    pub fn remedy(self) -> &'static str {
        match self {
            Self::Cluster => "check the routing cluster with `centralita doctor`",
            Self::Store => "check the message store, and the tier's log",
            Self::Unreachable => "check that the app runs, and its address and certificate",
            Self::AppFailed => "look for the error in the app's log",
            Self::Throttled => "raise the app's limit for webhooks",
            Self::Refused => "check the webhook's address and the signing secret",
            Self::Gone => "correct the webhook's address, or remove it",
            Self::Redirected => "give the address that the redirect leads to",
            Self::PrivateAddress => "give a public address, or list this one in --webhook-networks",
            Self::BadAddress => "give an address that begins with https://",
        }
    }
}

/// Queues a task of a conversation whose thread is locked.
pub(crate) async fn push(tx: &mut Tx, conversation: &Conversation, task: Task) -> Result {
    let lane = if matches!(task, Task::Deliver(_)) { Lane::Webhook } else { Lane::Cluster };
    // The job is the concern of the touchpoint's domain, also after a transfer to another.
    let sql = "SELECT account, id FROM domain
        WHERE id = COALESCE((SELECT domain FROM entrance WHERE touchpoint = $1), $2)";
    let (account, domain) =
        tx.one(sql, args![conversation.touchpoint, conversation.domain]).await?.unwrap_or_default();
    let place = Place {
        lane: lane.word().to_owned(),
        account,
        domain,
        destination: conversation.touchpoint.clone(),
        thread: conversation.thread.clone(),
        subject: conversation.id.clone(),
    };
    jobs::push(tx, &place, &task, None).await
}

/// Takes back a conversation's tasks of the same kind.
pub(crate) async fn withdraw(tx: &mut Tx, conversation: &Conversation, like: &Task) -> Result {
    jobs::withdraw(tx, &conversation.thread, &conversation.id, jobs::Task::kind(like)).await
}
