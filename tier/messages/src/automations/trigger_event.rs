//! The events for which rules are evaluated.

pub use flows::rule::Event;

use crate::cases::row::Case;
use crate::cases::state::State;
use crate::conversations::conversation::Conversation;
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::{CaseId, ConversationId, Db, Result, ThreadId};
use serde::{Deserialize, Serialize};

/// The cluster's clock may be behind the store's by so much.
const SKEW_MS: i64 = 5_000;

/// An event with a snapshot of the state at its time, so a late job does not see later changes. It holds only ids and
/// numbers.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[allow(missing_docs)]
pub struct TriggerEvent {
    pub event: Event,
    pub at: i64,
    /// The domain whose rules it concerns.
    pub domain: String,
    /// Empty for an event of a queue.
    pub thread: ThreadId,
    /// Empty for an event of a queue.
    pub conversation: ConversationId,
    /// The conversation's queue, or the one that has passed a threshold.
    pub queue: String,
    /// The conversation's current or last owner.
    pub agent: String,
    pub priority: i64,
    /// The number of its thread's last message.
    pub last_number: i64,
    /// The message that has not arrived.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undelivered: Option<Undelivered>,
    /// The limit that a wait for a reply has passed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub overdue_s: Option<u32>,
    /// The threshold that a queue has passed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub alarm: Option<Alarm>,
    /// For an event of a case: its id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub case: Option<CaseId>,
    /// That case's state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<State>,
    /// The state that it has left.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub former_state: Option<State>,
    /// The case that it was merged into; optional.
    #[serde(skip_serializing_if = "str::is_empty")]
    pub merged_into: CaseId,
    /// The names of the case's fields that have changed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub fields: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub deadline: Option<DeadlineAlert>,
    /// The time in its state that a case has reached.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub passed_s: Option<u32>,
    /// The rules whose actions have led to it. None of them runs for it, which stops a loop.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub caused_by: Vec<String>,
}

/// A deadline that is near, or missed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct DeadlineAlert {
    /// `first_reply`, `next_reply` or `resolution`.
    pub target: String,
    pub due_at: i64,
    pub is_missed: bool,
}

/// A message that has not arrived.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Undelivered {
    pub number: i64,
    /// The code of the cause.
    pub cause: String,
}

/// A queue's figures as it passed a rule's threshold.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Alarm {
    /// That rule's id.
    pub rule: String,
    /// Its waiting conversations.
    pub waiting: i64,
    /// The wait of the oldest.
    pub longest_wait_s: i64,
    /// Its available agents.
    pub available: i64,
}

impl TriggerEvent {
    /// An event of a conversation, still without the number of the last message.
    pub(crate) fn of(conversation: &Conversation, event: Event, at: i64) -> Self {
        Self {
            event,
            at,
            domain: conversation.domain.clone(),
            thread: conversation.thread.clone(),
            conversation: conversation.id.clone(),
            queue: conversation.queue.clone(),
            agent: conversation.agent.clone(),
            priority: conversation.priority,
            ..Self::default()
        }
    }

    /// An event of a case. Its rules act on its latest conversation.
    pub(crate) fn of_case(case: &Case, event: Event, at: i64) -> Self {
        Self {
            event,
            at,
            domain: case.domain.clone(),
            thread: case.thread.clone(),
            conversation: case.conversation.clone(),
            queue: case.queue.clone(),
            agent: case.owner.clone(),
            priority: case.priority,
            case: Some(case.id.clone()),
            state: Some(case.state),
            merged_into: case.merged_into.clone(),
            ..Self::default()
        }
    }

    /// An event of a conversation as it is now.
    pub async fn present(db: &Db, conversation: &Conversation, event: Event) -> Result<Self> {
        Self::of(conversation, event, db.now()).with_last_number(db).await
    }

    /// The start of a conversation, as a rule would have found it.
    pub async fn start(db: &Db, conversation: &Conversation) -> Result<Self> {
        let sql = "SELECT COALESCE(MIN(number), 0) FROM message WHERE thread = $1 AND conversation = $2 AND kind = 'text'";
        Ok(Self {
            queue: String::new(),
            agent: String::new(),
            last_number: db.one(sql, args![conversation.thread, conversation.id]).await?.unwrap_or(0),
            ..Self::of(conversation, Event::Started, conversation.started_at)
        })
    }

    pub(crate) async fn with_last_number(self, db: &Db) -> Result<Self> {
        let thread = thread_cache::thread(db, Key::Id(&self.thread)).await?;
        Ok(Self { last_number: thread.map_or(0, |thread| thread.last_number), ..self })
    }

    pub(crate) fn is_in_state(&self, word: &str) -> bool {
        self.state.is_some_and(|state| state.word() == word)
    }

    /// The time by which a rule must have been enabled, if the store noted the event at `noted_at`.
    pub(crate) fn enabled_before(&self, noted_at: i64) -> i64 {
        if matches!(self.event, Event::Overdue | Event::TimePassed) {
            self.at
        } else {
            noted_at.min(self.at + SKEW_MS)
        }
    }
}
