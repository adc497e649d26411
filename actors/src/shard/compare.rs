//! Compares the replicas' state hashes periodically, since equal logs must produce equal states.
//!
//! Every replica takes the hash of its state after the same entry, the first one of each hour of log time, from a
//! copy that shares its pages with the state. The nodes tell each other, and each raises an alarm when two differ.

use crate::alarms::Alarms;
use crate::wire::{PeerCast, StateHash};
use consensus::{Consensus, NodeId};
use routing::{Frozen, LogTime, ShardId};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::mpsc;

/// States that wait for their hash. With more, one is left out: the next hour has another.
const QUEUE: usize = 4;
/// Nodes whose last hash of a shard is kept.
const NODES_MAX: usize = 256;

/// A state whose hash is to be taken, and after which entry it was so.
pub(crate) type Taken = (ShardId, u64, Frozen);

/// The state hashes that each shard's replicas have reported.
pub(crate) struct StateHashes {
    node: NodeId,
    every_us: u64,
    alarms: Alarms,
    queue: mpsc::Sender<Taken>,
    last: Mutex<BTreeMap<ShardId, BTreeMap<NodeId, StateHash>>>,
}

impl StateHashes {
    /// Takes a hash each time that so much log time has passed; what is to be hashed comes out of the receiver.
    pub(crate) fn new(node: NodeId, every: Duration, alarms: Alarms) -> (Arc<Self>, mpsc::Receiver<Taken>) {
        let (queue, taken) = mpsc::channel(QUEUE);
        let every_us = u64::try_from(every.as_micros()).unwrap_or(u64::MAX).max(1);
        (Arc::new(Self { node, every_us, alarms, queue, last: Mutex::default() }), taken)
    }

    fn last(&self) -> MutexGuard<'_, BTreeMap<ShardId, BTreeMap<NodeId, StateHash>>> {
        self.last.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether the state after an entry is compared, by the log time before and after it: alike on all replicas.
    pub(crate) fn is_due(&self, before: LogTime, after: LogTime) -> bool {
        before.0 / self.every_us != after.0 / self.every_us
    }

    /// Takes a state as it is after this entry.
    pub(crate) fn take(&self, shard: ShardId, index: u64, state: Frozen) {
        let _ = self.queue.try_send((shard, index, state));
    }

    /// Hashes what is taken, and tells the others.
    pub(crate) async fn run(self: Arc<Self>, mut taken: mpsc::Receiver<Taken>, consensus: Arc<Consensus>) {
        while let Some((shard, index, state)) = taken.recv().await {
            let said = StateHash { shard, index, hash: state.state_hash() };
            drop(state);
            self.heard(self.node, said);
            let peers = consensus.peers();
            for peer in consensus.leads().into_keys() {
                // A replica that misses this one receives the next.
                let _ = peers.cast(peer, codec::encode(&PeerCast::StateHash(said)).into());
            }
        }
    }

    /// A node says so of its replica.
    pub(crate) fn heard(&self, from: NodeId, said: StateHash) {
        let mut last = self.last();
        let nodes = last.entry(said.shard).or_default();
        if nodes.len() < NODES_MAX || nodes.contains_key(&from) {
            nodes.insert(from, said);
        }
        let same_entry = nodes.iter().filter(|(_, other)| other.index == said.index);
        let mut states: BTreeMap<u64, Vec<String>> = BTreeMap::new();
        for (node, other) in same_entry {
            states.entry(other.hash).or_default().push(node.0.to_string());
        }
        drop(last);
        if states.len() > 1 {
            let parts: Vec<String> =
                states.into_values().map(|nodes| format!("node {}", nodes.join(" and "))).collect();
            self.alarms.raise(format!(
                "the replicas of {} differ after entry {}: {} have different states. Export the log at each \
                 (`centralita ctl export-log --shard {} FILE`) and see by `centralita-sim replay` which is right; remove the \
                 others, empty their folders and let them join anew",
                said.shard,
                said.index,
                parts.join(", "),
                said.shard.0
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus::Clock;

    struct Still;

    impl Clock for Still {
        fn monotonic_us(&self) -> u64 {
            0
        }
        fn wall_ms(&self) -> u64 {
            0
        }
    }

    #[test]
    fn only_different_states_after_the_same_entry_are_an_alarm() {
        let alarms = Alarms::new(Arc::new(Still));
        let (hashes, _taken) = StateHashes::new(NodeId(1), Duration::from_secs(3_600), alarms.clone());
        let say = |node, index, hash| {
            hashes.heard(NodeId(node), StateHash { shard: ShardId(2), index, hash });
            alarms.list().len()
        };
        assert_eq!(say(1, 10, 7), 0);
        assert_eq!(say(2, 10, 7), 0);
        assert_eq!(say(3, 20, 8), 0, "another entry");
        assert_eq!(say(1, 20, 9), 1);
        assert_eq!(say(2, 20, 9), 2);
        let text = alarms.list().pop().unwrap().text;
        assert!(text.contains("after entry 20: node 3, node 1 and 2 have different states"), "{text}");
        hashes.heard(NodeId(3), StateHash { shard: ShardId(3), index: 20, hash: 1 });
        assert_eq!(alarms.list().len(), 2, "another shard");
    }

    #[test]
    fn a_state_is_taken_once_an_hour_of_log_time() {
        let (hashes, _taken) =
            StateHashes::new(NodeId(1), Duration::from_secs(3_600), Alarms::new(Arc::new(Still)));
        let hour = 3_600_000_000;
        let due = |before, after| hashes.is_due(LogTime(before), LogTime(after));
        assert!(!due(5, hour - 1) && due(hour - 1, hour) && !due(hour, hour + 1) && due(hour, 5 * hour));
    }
}
