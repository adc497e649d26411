//! Transfer targets, and the messages that carry a conversation or a whole domain to another shard.

use super::By;
use crate::{
    AccountId, AgentId, Channel, ConversationId, Event, MovePiece, Priority, QueueId, ShardId, Span,
    TouchpointId,
};
use serde::{Deserialize, Serialize};

/// Where a transfer goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransferTarget {
    /// Another agent gets an offer; the source keeps the conversation until it is accepted.
    Agent(AgentId),
    /// It waits in this queue at its original age.
    Queue(QueueId),
    /// It waits in the inbox of this queue's agents at its original age.
    Inbox(QueueId),
    /// It goes to another domain of the account, as if it had reached this touchpoint there, at its
    /// original age and priority. It is `transferring` until that domain has it.
    Touchpoint(TouchpointId),
}

/// Why a conversation on its way to another domain is called back. The first one counts, but for
/// `TimedOut`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Recall {
    /// The other domain did not answer in time: the fallback follows, if it has not arrived.
    TimedOut,
    /// The customer left.
    Abandoned,
    /// It was closed.
    Closed {
        /// Why.
        reason: String,
        /// Who did it.
        by: By,
    },
}

/// Names one transfer between two domains, forever: who retries it names it again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Crossing {
    /// The conversation that leaves.
    pub from: ConversationId,
    /// Counts the transfers from its domain to the other one, from 1.
    pub number: u64,
    /// The smallest number of that count that is not settled: what is smaller may be forgotten.
    pub floor: u64,
}

/// A conversation as another domain is to take it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Incoming {
    /// Which transfer.
    pub crossing: Crossing,
    /// Whose it is: nothing crosses accounts.
    pub account: AccountId,
    /// The touchpoint whose routing applies.
    pub to: TouchpointId,
    /// How it came in.
    pub channel: Channel,
    /// Its priority.
    pub priority: Priority,
    /// The customer, in the caller's own terms.
    pub customer: String,
    /// The caller's own reference.
    pub reference: String,
    /// Time since it arrived at the first domain.
    pub age: Span,
    /// Transfers so far, this one included.
    pub hop: u32,
    /// As in [`crate::command::Arrival`]. A shard below that feature level ignores it.
    pub stays_with_agent: bool,
}

/// A message to a shard about a moving domain. `number` is the move's, given by the meta group: larger than that of any
/// move of the shard before.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum MovePart {
    /// To the shard that has it: the domain rests until the move ends.
    Freeze {
        /// The move.
        number: u64,
        /// Where it is to go.
        to: ShardId,
    },
    /// To the shard where it goes: a part of it, in order from 0. Answered with how many are there.
    Take {
        /// The move.
        number: u64,
        /// Which part.
        part: u32,
        /// Whether there is none after it.
        last: bool,
        /// What is in it.
        pieces: Vec<MovePiece>,
    },
    /// To the shard where it goes: events of before, dense.
    Record {
        /// The move.
        number: u64,
        /// The events.
        events: Vec<Event>,
    },
    /// To both: it is decided. Placed, the domain is in service where it went and gone from where it was;
    /// else it stays.
    End {
        /// The move.
        number: u64,
        /// Whether it has its new place.
        placed: bool,
    },
}

/// The fallback for a transfer to an agent that is refused, times out or is lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransferFallback {
    /// The source keeps it. If the source is gone, it waits in its last queues.
    Source,
    /// It waits in its last queues at its original age.
    LastQueues,
    /// It waits in this queue at its original age.
    Queue(QueueId),
    /// Nothing: the target is asked for advice, and the source keeps it. What [`super::Command::Consult`] makes an offer
    /// under; `Transfer` refuses it.
    Advice {
        /// How long the consultation may last once the target has accepted.
        lasts: Span,
    },
}
