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

words! {
    /// Why an open case waits for its owner alone.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CaseReservation")]
    pub enum Reservation {
        /// It does not.
        None = "",
        /// It has come back, and its owner gets the first offer.
        Returning = "returning",
        /// It was assigned, and its conversation is on the way to the cluster's inbox, where it rings nobody.
        Moving = "moving",
        /// It was assigned.
        Assigned = "assigned",
    }
}

words! {
    /// Whether a message of a case has failed since its last reply.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CaseFailure")]
    pub enum Failure {
        None = "",
        /// Nobody has dealt with it.
        New = "new",
        /// It needs no further attention, as when a person has paused or solved the case all the same.
        Known = "known",
    }
}

words! {
    /// Why a case has left the lists. It can be restored until it is erased.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CaseRemoval")]
    pub enum Removal { None = "", Spam = "spam", Deleted = "deleted" }
}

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
        /// When its reservation ends, or is looked at again.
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
        pub reservation: Reservation,
        /// Whether its owner was no agent of its queue on getting it. Any other owner loses it on leaving the queue.
        #[serde(skip)]
        pub(crate) is_owner_outside: bool,
        /// The queues, or the one agent, in whose inbox it is listed.
        pub inboxes: Json<Vec<String>>,
        pub failure: Failure,
        /// The ids of the users who are told of its changes.
        #[serde(skip)]
        pub followers: Json<Vec<String>>,
        pub removal: Removal,
        pub removed_at: Option<i64>,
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
    pub owner: String,
    pub reservation: Reservation,
    pub failure: Failure,
    /// Whether it has links, fields or a subject of its own.
    pub has_details: bool,
    /// The next deadline whose clock runs.
    pub deadline: Option<Deadline>,
    /// It rises with each change of the case.
    pub revision: i64,
}

impl Case {
    /// The columns that an update writes.
    pub(crate) const CHANGING: [&str; 35] = [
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
        "reservation",
        "is_owner_outside",
        "inboxes",
        "failure",
        "followers",
        "removal",
        "removed_at",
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
        let Self { number, priority, conversation_count, reservation, failure, revision, .. } = *self;
        let owner = self.owner.clone();
        let (state, deadline) = (self.state_at(now), self.sla.next_deadline());
        let has_details = self.has_links || !self.content.is_empty() || !self.choices.is_empty();
        CaseLabel {
            number,
            state,
            priority,
            conversation_count,
            owner,
            reservation,
            failure,
            has_details,
            deadline,
            revision,
        }
    }

    /// Whether it waits for its owner alone.
    #[must_use]
    pub fn is_reserved(&self) -> bool {
        self.reservation != Reservation::None
    }

    pub(crate) fn end_reservation(&mut self) {
        self.reservation = Reservation::None;
        self.inbox_at = None;
    }

    /// Whether the agents of one of these queues have it in their lists.
    #[must_use]
    pub fn is_in(&self, queues: &[String]) -> bool {
        queues.contains(&self.queue) || self.inboxes.iter().any(|inbox| queues.contains(inbox))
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
