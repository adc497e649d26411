//! The messages between nodes above the consensus layer, and the contents of the groups' logs.

use crate::meta::{MetaDone, MetaRequest};
use crate::{
    Answer, CallError, PlacedDomain, Query, SessionEnd, SessionHello, SessionMessage, ShardState, WatchError,
};
use consensus::NodeId;
use routing::entry::Request;
use routing::{AgentId, DomainId, Done, Epoch, Event, Outcome, Sequence, ShardId};
use serde::{Deserialize, Serialize};

/// A shard's answer to a command of its log; the error is a bug's description.
pub(crate) type ShardAnswer = Result<Outcome, String>;

/// The destination of a desk's messages: one attachment of one session.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Seat {
    pub(crate) agent: AgentId,
    /// Identifies the session on the desk's node.
    pub(crate) session: u64,
    /// Grows with each attachment, so that what a former leader still sends is recognised.
    pub(crate) attempt: u32,
}

/// A call from one node to another. Variants only grow at the end, as those of the answer do.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) enum PeerCall {
    Execute {
        shard: ShardId,
        request: Box<Request>,
    },
    Query {
        shard: ShardId,
        query: Query,
    },
    Meta(MetaRequest),
    /// Where a domain is, for a node whose replica of the meta group lags.
    Place(DomainId),
    /// Opens or resumes a session and attaches it.
    Open {
        shard: ShardId,
        hello: SessionHello,
        seat: Seat,
    },
    /// Attaches open sessions again, all of one shard.
    Attach {
        shard: ShardId,
        seats: Vec<(Seat, Epoch)>,
    },
    /// How far the node has applied its groups.
    Status,
    /// Events of a domain from a sequence on (0: from the present on), as the receiver's replica has them.
    Events {
        shard: ShardId,
        domain: DomainId,
        from: Sequence,
        /// Until there is one, for a while; without, no event is read.
        wait: bool,
    },
    /// Who the members of a shard's group are, as its leader knows.
    Members(ShardId),
    /// The node is about to be a member of a shard's group, whose change of members `at` does not name
    /// it: it has a replica from now on.
    OpenReplica {
        shard: ShardId,
        at: u64,
    },
    /// The committed change of members `at` of a shard's group does not name the node: it has no replica
    /// any more.
    CloseReplica {
        shard: ShardId,
        at: u64,
    },
    /// How far the node has applied its groups, and how the shards stand that it leads.
    Look,
}

/// The answer to a call.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) enum PeerAnswer {
    Done(Done),
    Answer(Box<Answer>),
    Meta(MetaDone),
    Place(Option<PlacedDomain>),
    Opened(Epoch),
    Attached(Vec<Attached>),
    /// Group and last applied index.
    Status(Vec<(u32, u64)>),
    /// Certainly not done: ask this node.
    NotLeader(Option<NodeId>),
    Failed(CallError),
    Events(Result<EventsPart, WatchError>),
    Members(Vec<NodeId>),
    /// Whether a replica was opened or closed.
    Replica(Result<(), String>),
    /// Group and last applied index, and how the shards stand that the node leads.
    Look(Vec<(u32, u64)>, Vec<ShardState>),
}

/// A part of a domain's record.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct EventsPart {
    /// In order and without a gap; none if there are none yet.
    pub(crate) events: Vec<Event>,
    /// Where a watch that was asked for goes on.
    pub(crate) next: Sequence,
    /// The last event stored.
    pub(crate) present: Sequence,
}

/// The outcome of attaching one seat.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Attached {
    Yes,
    Ended(SessionEnd),
    /// This node's state is behind what the session knows, or its domain is on its way.
    TryAgain,
    /// Its domain is on another shard.
    Moved(ShardId),
}

/// A one-way message.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) enum PeerCast {
    /// Desks the sender heard of since its last beat.
    Beats { shard: ShardId, desks: Vec<(AgentId, Epoch)> },
    /// Messages for a desk at the receiver.
    Deliver(Parcel),
    /// These sessions are no longer at the sender.
    Detach { shard: ShardId, seats: Vec<Seat> },
    /// Desks with user activity since the sender's last heartbeat.
    People { shard: ShardId, desks: Vec<(AgentId, Epoch)> },
    /// What the sender's replica of a shard is like.
    StateHash(StateHash),
}

/// The hash of a replica's state after an entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StateHash {
    pub(crate) shard: ShardId,
    pub(crate) index: u64,
    pub(crate) hash: u64,
}

/// The leader that numbers an attachment's parcels. A retried attach call may be executed by two successive leaders,
/// and each counts from 0.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Source {
    /// Raft term in which the desk was attached.
    pub(crate) term: u64,
    /// Another number each time that a process starts to lead.
    pub(crate) life: u64,
}

/// Messages for one desk.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Parcel {
    pub(crate) seat: Seat,
    pub(crate) source: Source,
    /// Dense from 0 for each attachment and source: a hole means that one was lost.
    pub(crate) number: u64,
    pub(crate) messages: Vec<SessionMessage>,
}
