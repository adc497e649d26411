//! A hook through which checkers and simulators observe the entries that each replica applies.
//!
//! An observer only reads. It is called from the applying task while the replica is locked, so it must be quick and
//! must not call back into the engine. A node in production has none.

use consensus::NodeId;
use routing::{DomainId, Entry, Event, Outcome, Sequence, Shard, ShardId};
use std::fmt::Debug;

/// One command that a replica has just applied.
#[derive(Debug, Clone, Copy)]
pub struct Applied<'a> {
    /// Whose replica.
    pub node: NodeId,
    /// Raft term of the log entry.
    pub term: u64,
    /// The entry, with its position: the index of the log entry, and the place in its batch.
    pub entry: &'a Entry,
    /// What the command answered.
    pub outcome: &'a Outcome,
    /// The events of this command alone, in order.
    pub events: &'a [Event],
    /// The state right after this command.
    pub shard: &'a Shard,
    /// Commands in the batch, at least 1.
    pub batch_len: usize,
    /// Whether this is the last command of its batch: the state is then the state at that index.
    pub last_of_batch: bool,
}

/// The position of a replica at a step that is not a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReplicaPosition {
    /// Whose replica.
    pub node: NodeId,
    /// Of which shard.
    pub shard: ShardId,
    /// Index of the log entry; the first is 0.
    pub index: u64,
    /// Raft term of the log entry.
    pub term: u64,
}

/// Observes replication. Every replica of every shard on a node calls it.
///
/// Of one replica the calls come in the order of its log, each index once: [`Observer::began`], then for every index
/// either one [`Observer::applied`] per command of its batch or one [`Observer::passed`]; after [`Observer::restored`]
/// the indexes go on behind the snapshot's. A node that starts again starts again.
pub trait Observer: Send + Sync + Debug {
    /// A replica was made, empty. Its snapshot, if it has one, follows as restored.
    fn began(&self, node: NodeId, shard: &Shard) {
        let _ = (node, shard);
    }

    /// A node has closed its replica and has nothing of it any more. It may start again, with nothing.
    fn closed(&self, node: NodeId, shard: ShardId) {
        let _ = (node, shard);
    }

    /// A command was applied.
    fn applied(&self, seen: &Applied<'_>);

    /// A command does not decode: the node stops before it.
    fn undecodable(&self, spot: ReplicaPosition, ordinal: u32, error: &str) {
        let _ = (spot, ordinal, error);
    }

    /// An index without commands: the first entry of a term, a change of members, or the empty
    /// batch of a leader without work (which moves the log's clock and nothing else).
    fn passed(&self, spot: ReplicaPosition, shard: &Shard) {
        let _ = (spot, shard);
    }

    /// A snapshot of the state at this index is being taken.
    fn snapshot(&self, spot: ReplicaPosition, shard: &Shard) {
        let _ = (spot, shard);
    }

    /// At its start a node finds that it lacks events of a domain, from and to these sequences, that are part of its
    /// snapshot's state.
    fn events_lacking(&self, node: NodeId, shard: ShardId, domain: DomainId, range: (Sequence, Sequence)) {
        let _ = (node, shard, domain, range);
    }

    /// The state was replaced by a snapshot's: the node's own when it starts, or one that the
    /// leader sent.
    fn restored(&self, spot: ReplicaPosition, shard: &Shard);
}
