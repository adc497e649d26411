//! A case's row.

use crate::base::ids::CaseId;
use crate::base::limits::Fields;
use crate::cases::sla::{Deadline, History, Sla};
use crate::cases::state::State;
use crate::conversations::conversation_row::Conversation;
use crate::sql::Json;
use crate::{ContactId, ConversationId, ThreadId};
use channels::Channel;
use serde::Serialize;

/// A further message starts a new case.
pub(crate) const CONVERSATIONS_MAX: i64 = 200;

record! {
    /// A case.
    #[derive(ts_rs::TS)]
    pub struct Case in "support_case" {
        pub id: CaseId,
        #[serde(skip)]
        pub account: String,
        #[serde(skip)]
        pub domain: String,
        pub number: i64,
        pub state: State,
        pub state_since: i64,
        pub created_at: i64,
        pub closes_at: Option<i64>,
        pub contact: ContactId,
        pub company: String,
        /// The latest conversation with the customer.
        pub conversation: ConversationId,
        #[serde(skip)]
        pub thread: ThreadId,
        pub channel: Channel,
        pub touchpoint: String,
        /// With its side conversations.
        pub conversation_count: i64,
        #[serde(skip)]
        pub(crate) has_several_threads: bool,
        pub queue: String,
        #[serde(skip)]
        pub(crate) uses_inbox: bool,
        pub owner: String,
        /// Whether it is open while neither an agent nor a flow is working on it.
        pub is_waiting: bool,
        pub priority: i64,
        pub reminder_at: Option<i64>,
        #[serde(skip)]
        pub(crate) inbox_at: Option<i64>,
        #[serde(skip)]
        pub sla: Json<Sla>,
        pub due_at: Option<i64>,
        #[serde(skip)]
        pub(crate) timer_at: Option<i64>,
        #[serde(skip)]
        pub(crate) time_passed_s: i64,
        #[serde(skip)]
        pub(crate) choices: Json<Fields>,
        #[serde(skip)]
        pub(crate) content: Vec<u8>,
        #[serde(skip)]
        pub(crate) has_links: bool,
        pub merged_into: CaseId,
        pub external_id: String,
        pub revision: i64,
    }
}

/// What a conversation shows of its case.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct CaseLabel {
    pub number: i64,
    pub state: State,
    pub priority: i64,
    pub conversation_count: i64,
    /// Whether it has links, fields or a subject of its own.
    pub has_details: bool,
    /// The next deadline whose clock runs.
    pub deadline: Option<Deadline>,
    /// It rises with each change of the case.
    pub revision: i64,
}

impl Case {
    /// The columns that an update writes.
    pub(crate) const CHANGING: [&str; 28] = [
        "domain",
        "state",
        "state_since",
        "closes_at",
        "contact",
        "company",
        "conversation",
        "thread",
        "channel",
        "touchpoint",
        "conversation_count",
        "has_several_threads",
        "queue",
        "uses_inbox",
        "owner",
        "is_waiting",
        "priority",
        "reminder_at",
        "inbox_at",
        "sla",
        "due_at",
        "timer_at",
        "time_passed_s",
        "choices",
        "content",
        "has_links",
        "merged_into",
        "revision",
    ];

    /// Its state at a time. A solved case closes without a write.
    #[must_use]
    pub fn state_at(&self, now: i64) -> State {
        let has_closed = self.state == State::Solved && self.closes_at.is_some_and(|at| at <= now);
        if has_closed { State::Closed } else { self.state }
    }

    /// Whether a new conversation may continue it.
    pub(crate) fn can_continue(&self, now: i64) -> bool {
        self.state_at(now) != State::Closed && self.conversation_count < CONVERSATIONS_MAX
    }

    pub(crate) fn label(&self, now: i64) -> CaseLabel {
        let Self { number, priority, conversation_count, revision, .. } = *self;
        let (state, deadline) = (self.state_at(now), self.sla.next_deadline());
        let has_details = self.has_links || !self.content.is_empty() || !self.choices.is_empty();
        CaseLabel { number, state, priority, conversation_count, has_details, deadline, revision }
    }

    /// Makes a conversation its latest.
    pub(crate) fn point_at(&mut self, conversation: &Conversation) {
        self.has_several_threads |= !self.thread.is_empty() && self.thread != conversation.thread;
        self.conversation = conversation.id.clone();
        self.thread = conversation.thread.clone();
        self.channel = conversation.channel;
        self.touchpoint.clone_from(&conversation.touchpoint);
        self.domain.clone_from(&conversation.domain);
    }

    pub(crate) fn history(&self) -> History {
        History { created_at: self.created_at, state: self.state, state_since: self.state_since }
    }

    /// Sets the columns that indexes need from the others.
    pub(crate) fn derive_times(&mut self) {
        self.due_at = self.sla.next_deadline().and_then(|deadline| deadline.due_at);
        self.timer_at =
            [self.sla.next_alert_at(), self.reminder_at, self.inbox_at].into_iter().flatten().min();
    }
}
