//! A thread's state, and the pure functions that change it.

use crate::cases::row::Case;
use crate::content::head::{Head, Kind};
use crate::conversations::activity::Activity;
use crate::conversations::conversation_row::{Author, Conversation};
use crate::conversations::thread_row::Thread;
use crate::delivery::delivery_state::StoredDelivery;
use crate::reporting::leg_row::Leg;
use crate::self_service::run_row::Row as Run;
use crate::voice::call_row::Call;
use crate::{CaseId, ConversationId, encryption};
use std::sync::Arc;

/// The latest messages that a state keeps.
pub(super) const RECENT_MAX: usize = 16;
pub(super) const RECENT_BYTES_MAX: usize = 16 << 10;
/// The low bits of a version are random. A restore or a failover may take a version back, and the next change then does
/// not get the same one.
const RANDOM_BITS: u32 = 20;
/// What each change adds to a version.
pub(crate) const VERSION_STEP: i64 = 1 << RANDOM_BITS;
/// About the memory of a conversation, a message or a case without its texts.
const CONVERSATION_BYTES: usize = 2_000;
const MESSAGE_BYTES: usize = 300;
const CASE_BYTES: usize = 1_000;

/// A message as it is stored.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct StoredMessage {
    pub(crate) head: Head,
    /// Encrypted.
    pub(crate) body: Vec<u8>,
    pub(crate) delivery: Option<StoredDelivery>,
}

record! {
    /// How far an agent has read a conversation, and what has come since.
    pub struct Seen in "seen" {
        pub(crate) agent: String,
        pub(crate) number: i64,
        pub(crate) unread_texts: i64,
        pub(crate) unread_notes: i64,
    }
}

record! {
    /// What lists and reports need to know of a conversation's messages.
    pub struct Totals in "message" {
        pub(crate) customer_texts: i64,
        pub(crate) notes: i64,
        pub(crate) last_customer_text_at: Option<i64>,
        /// The start of the last text.
        pub(crate) preview: String,
        /// The time of the oldest message that awaits a reply.
        pub(crate) unanswered_since: Option<i64>,
        /// These three are of the current segment.
        pub(crate) first_reply_at: Option<i64>,
        pub(crate) agent_messages: i64,
        pub(crate) customer_messages: i64,
    }
}

/// A conversation, with the rows that belong to it.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ConversationState {
    pub(crate) row: Conversation,
    pub(crate) totals: Totals,
    /// Its last segments, in their order.
    pub(crate) legs: Vec<Leg>,
    pub(crate) seen: Vec<Seen>,
    /// In alphabetical order.
    pub(crate) tags: Vec<String>,
    pub(crate) run: Option<Run>,
    pub(crate) call: Option<Call>,
    /// Counts the changes that may give it new words for the search. It is not stored.
    pub(crate) word_changes: u64,
    /// Whether a new conversation has a subject, which the search must index. It is not stored.
    pub(crate) has_subject: bool,
}

/// A thread, with its live conversations and its last one.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ThreadState {
    pub(crate) thread: Thread,
    /// As it is stored in the thread's row. The conversations have the present values.
    pub(crate) stored_activity: Activity,
    pub(crate) conversations: Vec<ConversationState>,
    /// Copies of the cases of those conversations. Only [`Self::exact_case`] is sure to be up to date.
    pub(crate) cases: Vec<Case>,
    /// All messages from the number `recent_from` on, in order.
    pub(crate) recent: Vec<Arc<StoredMessage>>,
    pub(crate) recent_from: i64,
    /// No message before those has changed after this change.
    pub(crate) older_change: i64,
}

fn is_customer_text(head: &Head) -> bool {
    head.author == Author::Customer && head.kind == Kind::Text
}

impl Seen {
    /// A mark at a number, before the messages that follow it are counted.
    pub(crate) fn at(agent: &str, number: i64) -> Self {
        Self { agent: agent.to_owned(), number, ..Self::default() }
    }

    pub(crate) fn count(&mut self, head: &Head) {
        if head.number > self.number {
            self.unread_texts += i64::from(is_customer_text(head));
            self.unread_notes += i64::from(head.kind == Kind::Note);
        }
    }
}

impl Totals {
    /// Counts a message that reports count. `is_current` tells whether it is of the current segment.
    pub(crate) fn count_traffic(&mut self, author: Author, sent_at: i64, is_earlier: bool, is_current: bool) {
        match author {
            Author::Agent => self.unanswered_since = None,
            Author::Customer if !is_earlier => {
                self.unanswered_since = self.unanswered_since.or(Some(sent_at))
            }
            _ => {}
        }
        match author {
            _ if is_earlier || !is_current => {}
            Author::Agent => {
                self.agent_messages += 1;
                self.first_reply_at = Some(self.first_reply_at.map_or(sent_at, |first| first.min(sent_at)));
            }
            Author::Customer => self.customer_messages += 1,
            Author::System | Author::Bot => {}
        }
    }
}

impl ConversationState {
    pub(super) fn count(&mut self, head: &Head) {
        if is_customer_text(head) {
            self.totals.customer_texts += 1;
            self.totals.last_customer_text_at = self.totals.last_customer_text_at.max(Some(head.sent_at));
        }
        self.totals.notes += i64::from(head.kind == Kind::Note);
        self.seen.iter_mut().for_each(|seen| seen.count(head));
    }

    /// The mark of an agent, or without one the furthest of all.
    pub(crate) fn seen_by(&self, agent: &str) -> Option<&Seen> {
        self.seen.iter().filter(|seen| agent.is_empty() || seen.agent == agent).max_by_key(|seen| seen.number)
    }

    pub(crate) fn set_seen(&mut self, seen: Seen) {
        self.seen.retain(|other| other.agent != seen.agent);
        self.seen.push(seen);
        self.seen.sort_by(|one, other| one.agent.cmp(&other.agent));
    }

    /// Its segment that has not ended.
    pub(crate) fn open_leg(&mut self) -> Option<&mut Leg> {
        self.legs.last_mut().filter(|leg| leg.ended_at.is_none())
    }

    /// The number of the segment that it is in, or is about to start.
    pub(crate) fn current_part(&self) -> i64 {
        self.legs.last().map_or(1, |leg| leg.part + i64::from(leg.ended_at.is_some()))
    }
}

impl ThreadState {
    /// The state of a thread without messages.
    pub(crate) fn new(thread: Thread) -> Self {
        Self { thread, ..Self::default() }
    }

    pub(crate) fn conversation(&self, id: &ConversationId) -> Option<&ConversationState> {
        self.conversations.iter().find(|conversation| conversation.row.id == *id)
    }

    pub(super) fn conversation_mut(&mut self, id: &ConversationId) -> Option<&mut ConversationState> {
        self.conversations.iter_mut().find(|conversation| conversation.row.id == *id)
    }

    pub(crate) fn case(&self, id: &CaseId) -> Option<&Case> {
        self.cases.iter().find(|case| case.id == *id)
    }

    /// A case that has no other thread, and so changes only under this thread's lock.
    pub(super) fn exact_case(&self, id: &CaseId) -> Option<&Case> {
        self.case(id).filter(|case| case.thread == self.thread.id && !case.has_several_threads)
    }

    /// Replaces its copy of a case. [`Self::trim`] drops it if no conversation belongs to it.
    pub(super) fn set_case(&mut self, case: &Case) {
        self.cases.retain(|other| other.id != case.id);
        self.cases.push(case.clone());
        self.cases.sort_by(|one, other| one.id.cmp(&other.id));
    }

    /// What the thread's row is to store of its last conversation.
    pub(super) fn activity(&self) -> Activity {
        let of = |last: &ConversationState| {
            Activity::of(&last.row, last.seen_by(&last.row.owner).map(|seen| seen.number))
        };
        self.conversation(&self.thread.conversation).map(of).unwrap_or_default()
    }

    /// A conversation as its own row stores it.
    pub(super) fn stored_row(&self, conversation: &ConversationState) -> Conversation {
        let row = conversation.row.clone();
        if row.id == self.thread.conversation { self.stored_activity.rest_of(row) } else { row }
    }

    /// The read marks of a conversation that the table `seen` stores: each agent, and the number.
    pub(super) fn stored_marks<'a>(&self, conversation: &'a ConversationState) -> Vec<(&'a str, i64)> {
        let has_owners =
            conversation.row.id == self.thread.conversation && self.stored_activity.has_read_mark();
        let others =
            conversation.seen.iter().filter(|seen| !has_owners || seen.agent != conversation.row.owner);
        others.map(|seen| (seen.agent.as_str(), seen.number)).collect()
    }

    /// The live conversation with an id of the cluster.
    pub(crate) fn routed(&self, routing: &str) -> Option<&ConversationState> {
        self.conversations.iter().find(|one| one.row.routing == routing && one.row.ended_at.is_none())
    }

    /// The messages after a number, if it has them all.
    pub(crate) fn messages_after(&self, number: i64) -> Option<&[Arc<StoredMessage>]> {
        let start = self.recent.partition_point(|message| message.head.number <= number);
        (number.saturating_add(1) >= self.recent_from).then(|| &self.recent[start..])
    }

    /// A message, if it is among the recent ones.
    pub(crate) fn message(&self, number: i64) -> Option<&StoredMessage> {
        self.recent.iter().map(Arc::as_ref).find(|message| message.head.number == number)
    }

    /// Adds the thread's next message.
    pub(crate) fn append(&mut self, head: Head, body: Vec<u8>) {
        debug_assert!(head.number > self.thread.last_number);
        self.thread.last_number = head.number;
        if let Some(conversation) = self.conversation_mut(&head.conversation) {
            conversation.count(&head);
        }
        self.recent.push(Arc::new(StoredMessage { head, body, delivery: None }));
    }

    /// Has the row of a conversation written if that is not the thread's last, so that the feed of changes lists it.
    pub(crate) fn note_late_message(&mut self, id: &ConversationId) {
        if *id != self.thread.conversation
            && let Some(conversation) = self.conversation_mut(id)
        {
            conversation.word_changes += 1;
        }
    }

    pub(crate) fn set_delivery(&mut self, delivery: StoredDelivery) {
        match self.recent.iter_mut().find(|message| message.head.number == delivery.number) {
            Some(message) => Arc::make_mut(message).delivery = Some(delivery),
            None => self.older_change = self.older_change.max(delivery.change),
        }
    }

    pub(super) fn raise_version(&mut self) {
        let random = i64::from(u32::from_le_bytes(encryption::random()) >> (u32::BITS - RANDOM_BITS));
        self.thread.version = (((self.thread.version >> RANDOM_BITS) + 1) << RANDOM_BITS) | random;
    }

    /// Drops what a transaction has needed, but the cache does not keep.
    pub(super) fn trim(&mut self) {
        let last = &self.thread.conversation;
        self.conversations.retain(|one| one.row.ended_at.is_none() || one.row.id == *last);
        self.cases.retain(|case| self.conversations.iter().any(|one| one.row.case_id == case.id));
        for conversation in &mut self.conversations {
            // A new segment may correct the outcome of the one before it.
            conversation.legs.drain(..conversation.legs.len().saturating_sub(2));
        }
        let mut bytes = 0;
        let fits = |message: &&Arc<StoredMessage>| {
            bytes += message.body.len();
            bytes <= RECENT_BYTES_MAX
        };
        let kept = self.recent.iter().rev().take(RECENT_MAX).take_while(fits).count();
        self.drop_oldest_messages(self.recent.len() - kept);
    }

    pub(super) fn drop_oldest_messages(&mut self, count: usize) {
        for message in self.recent.drain(..count) {
            self.recent_from = message.head.number + 1;
            self.older_change = self.older_change.max(message.delivery.as_ref().map_or(0, |own| own.change));
        }
    }

    /// About the memory that it takes.
    pub(super) fn bytes(&self) -> usize {
        let of_conversation = |one: &ConversationState| {
            CONVERSATION_BYTES + one.row.details.len() + one.run.as_ref().map_or(0, |run| run.state.len())
        };
        let conversations: usize = self.conversations.iter().map(of_conversation).sum();
        let messages: usize = self.recent.iter().map(|message| MESSAGE_BYTES + message.body.len()).sum();
        let cases: usize = self.cases.iter().map(|case| CASE_BYTES + case.content.len()).sum();
        CONVERSATION_BYTES + self.thread.details.len() + conversations + cases + messages
    }
}
