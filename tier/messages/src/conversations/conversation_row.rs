//! A conversation's row, and how messages change it.

use crate::reporting::requirements::CriteriaStep;
use crate::sql::Json;
use crate::{CaseId, ContactId, ConversationId, ThreadId};
use channels::Channel;

/// The time after a reply until the conversation counts as idle. The cluster then logs two entries per pause instead of
/// two per message.
pub const IDLE_AFTER_MS: i64 = 60_000;

words! {
    /// The stage of a conversation, as far as the cluster's events have been followed.
    #[derive(ts_rs::TS)]
    pub enum Stage {
        /// Stored, and not yet known to the cluster.
        Starting = "starting",
        /// A flow serves it, and the cluster does not have it.
        Flow = "flow",
        Queued = "queued",
        Inbox = "inbox",
        Offered = "offered",
        Assigned = "assigned",
        Transferring = "transferring",
        Wrapping = "wrapping",
        Ended = "ended",
    }
}

words! {
    /// The side that started a conversation.
    #[derive(ts_rs::TS)]
    pub enum Origin {
        Inbound = "inbound",
        Outbound = "outbound",
        /// Another service, such as telephony. It has notes, but no messages.
        External = "external",
    }
}

words! {
    /// The side that wrote a message.
    #[derive(ts_rs::TS)]
    pub enum Author { System = "system", Customer = "customer", Agent = "agent", Bot = "bot" }
}

words! {
    /// The way in which a conversation has ended. Those from `Completed` to `Moved` are the cluster's.
    #[derive(ts_rs::TS)]
    pub enum Ending {
        /// It has not ended.
        Live = "",
        Completed = "completed",
        Abandoned = "abandoned",
        Closed = "closed",
        Expired = "expired",
        OwnerLost = "owner_lost",
        Moved = "moved",
        /// The cluster refused its start.
        Refused = "refused",
        /// Its end was lost in a gap of the events.
        Unknown = "unknown",
        /// It needed no agent: a flow closed it, or it was a keyword such as STOP.
        Automatic = "automatic",
        /// Its case was set to pending.
        Pending = "pending",
        /// Its case was put on hold.
        OnHold = "on_hold",
        /// It took place in another system.
        Imported = "imported",
    }
}

record! {
    /// A conversation.
    #[derive(ts_rs::TS)]
    pub struct Conversation in "conversation" {
        pub id: ConversationId,
        pub thread: ThreadId,
        pub contact: ContactId,
        pub domain: String,
        pub touchpoint: String,
        pub channel: Channel,
        pub origin: Origin,
        pub routing: String,
        pub hop: i64,
        pub continues: ConversationId,
        pub stage: Stage,
        pub owner: String,
        pub agent: String,
        pub queue: String,
        pub queues: Json<Vec<String>>,
        pub priority: i64,
        pub started_at: i64,
        pub wrap_up_until: Option<i64>,
        pub ended_at: Option<i64>,
        pub ending: Ending,
        pub disposition: String,
        pub last_text: i64,
        pub idle: bool,
        pub has_run: bool,
        pub waits_since: Option<i64>,
        pub snoozed_until: Option<i64>,
        pub case_id: CaseId,
        /// Whether it is with a third party.
        pub is_side: bool,
        /// The time of the customer's last message, here or in an earlier conversation of the case.
        pub customer_wrote_at: Option<i64>,
        /// The same of the last reply of a person.
        pub replied_at: Option<i64>,
        #[serde(skip)]
        pub is_call: bool,
        #[serde(skip)]
        pub(crate) transfer_to: String,
        #[serde(skip)]
        pub(crate) criteria: Json<Vec<CriteriaStep>>,
        #[serde(skip)]
        pub(crate) given_priority: Option<i64>,
        #[serde(skip)]
        pub(crate) is_enquiry: bool,
        /// When it counts as idle, unless its customer writes.
        #[serde(skip)]
        pub(crate) idle_due: Option<i64>,
        /// The time of a reply that its customer has not answered, and of the warning about that.
        #[serde(skip)]
        pub(crate) answered_at: Option<i64>,
        #[serde(skip)]
        pub(crate) warned_at: Option<i64>,
        #[serde(skip)]
        pub(crate) details: Vec<u8>,
    }
}

impl Conversation {
    /// The columns that change in the cache, besides the details.
    pub(crate) const CHANGING: [&str; 30] = [
        "domain",
        "routing",
        "hop",
        "continues",
        "stage",
        "owner",
        "agent",
        "queue",
        "queues",
        "priority",
        "wrap_up_until",
        "ended_at",
        "ending",
        "disposition",
        "last_text",
        "idle",
        "has_run",
        "waits_since",
        "snoozed_until",
        "case_id",
        "is_call",
        "is_enquiry",
        "transfer_to",
        "criteria",
        "given_priority",
        "idle_due",
        "answered_at",
        "warned_at",
        "customer_wrote_at",
        "replied_at",
    ];

    /// Whether the store carries messages to and from its customer.
    #[must_use]
    pub fn is_written(&self) -> bool {
        self.origin != Origin::External && !self.is_call
    }

    /// Whether its customer expects no immediate reply, so that it can wait in an inbox.
    #[must_use]
    pub fn can_wait(&self) -> bool {
        self.origin != Origin::External && Channel::WITH_INBOX.contains(&self.channel)
    }

    /// Takes the columns that follow the cluster from another copy.
    pub(super) fn take_routing_from(&mut self, other: Self) {
        let Self { domain, routing, hop, stage, owner, agent, queue, queues, priority, criteria, .. } = other;
        let Self { wrap_up_until, ended_at, ending, disposition, transfer_to, given_priority, .. } = other;
        *self = Self {
            domain,
            routing,
            hop,
            stage,
            owner,
            agent,
            queue,
            queues,
            priority,
            wrap_up_until,
            ended_at,
            ending,
            disposition,
            transfer_to,
            criteria,
            given_priority,
            ..std::mem::take(self)
        };
    }

    /// A customer's text makes it active, and starts the wait for a reply.
    pub(crate) fn note_customer_text(&mut self, number: i64, at: i64) {
        self.last_text = number;
        self.customer_wrote_at = Some(at);
        // No agent owes a reply to a message that a flow takes.
        self.waits_since = (self.stage != Stage::Flow).then(|| self.waits_since.unwrap_or(at));
        self.answered_at = None;
        self.warned_at = None;
        self.end_rest();
    }

    /// An agent's reply ends that wait, and starts the wait for the customer.
    pub(crate) fn note_reply(&mut self, number: i64, at: i64) {
        self.last_text = number;
        self.waits_since = None;
        self.idle_due = (!self.idle).then_some(at + IDLE_AFTER_MS);
        self.answered_at = Some(at);
        self.warned_at = None;
        self.snoozed_until = None;
    }

    /// It is neither idle nor snoozed any more.
    pub(crate) fn end_rest(&mut self) {
        self.idle = false;
        self.idle_due = None;
        self.snoozed_until = None;
    }
}
