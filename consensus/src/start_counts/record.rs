//! The stored record of a node's own starts and those of its peers. It does no I/O and is written as a whole.

use crate::api::{GroupId, NodeId};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// Own runs that are kept, the last ones. An older one that a peer names is taken for known.
const OWN_MAX: usize = 1_000;
/// Peers of which the last start is kept.
pub const PEERS_MAX: usize = 256;

/// One start of a node. An old copy of its folder counts on from its own number, so the random mark tells two
/// starts with the same number apart.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Start {
    /// Counts from 1.
    pub number: u64,
    /// Drawn when the process started. The starts that it counts while it runs keep the mark.
    pub mark: u64,
}

/// The content of the file.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    /// The mark of each own run, by the last number of that run.
    own: BTreeMap<u64, u64>,
    /// What was missing of the starts up to this number was found out; later losses lack later numbers.
    found_out: u64,
    /// The last start of each peer that was heard of.
    peers: BTreeMap<NodeId, Start>,
    /// Groups in which this node may have less than it had confirmed.
    reduced: BTreeSet<GroupId>,
    /// The reason for which this folder must not be started again.
    barred: Option<String>,
}

impl Record {
    /// The present start.
    pub fn present(&self) -> Start {
        let (number, mark) = self.own.last_key_value().map_or((0, 0), |(number, mark)| (*number, *mark));
        Start { number, mark }
    }

    /// Counts a start.
    pub fn begin(&mut self, mark: u64) {
        self.count(self.present().number + 1, mark);
    }

    /// Counts a start of the run that goes on. It takes no room, so a long run pushes no earlier one out.
    pub fn count_running(&mut self) {
        if let Some((number, mark)) = self.own.pop_last() {
            self.own.insert(number + 1, mark);
        }
    }

    fn count(&mut self, number: u64, mark: u64) {
        self.own.insert(number, mark);
        while self.own.len() > OWN_MAX {
            self.own.pop_first();
        }
    }

    /// Whether a peer knows a start of this node that is not in this folder's past: then the folder is an older
    /// copy, or was emptied, and what the node confirmed since is missing. Starts between the copy and its discovery
    /// are missing too, but were counted when they were found out.
    pub fn lacks(&self, known: Start) -> bool {
        if known.number <= self.found_out {
            return false;
        }
        let is_before_all_kept = self.own.keys().next().is_some_and(|first| known.number < *first);
        if is_before_all_kept && self.own.len() >= OWN_MAX {
            return false;
        }
        let run = self.own.range(known.number..).next();
        run.is_none_or(|(_, mark)| *mark != known.mark)
    }

    /// Goes on after a start that is missing here: from now on every group may have less than it had confirmed.
    pub fn go_on_after(&mut self, missing: Start, mark: u64, groups: impl Iterator<Item = GroupId>) {
        self.found_out = self.present().number.max(missing.number);
        self.count(self.found_out + 1, mark);
        self.reduced.extend(groups);
    }

    /// The reason for which this folder must not be started again.
    pub fn barred(&self) -> Option<&str> {
        self.barred.as_deref()
    }

    /// Bars further starts. False when they are barred already: the first reason stays.
    pub fn bar(&mut self, why: String) -> bool {
        let first = self.barred.is_none();
        self.barred.get_or_insert(why);
        first
    }

    /// The last start of a peer that was heard of.
    pub fn peer(&self, peer: NodeId) -> Option<Start> {
        self.peers.get(&peer).copied()
    }

    /// A peer has introduced itself, and knows by now what is remembered of it. False when nothing changes: it
    /// is the same start, or an earlier one.
    pub fn remember(&mut self, peer: NodeId, start: Start) -> bool {
        if self.peer(peer).is_some_and(|former| former.number >= start.number) {
            return false;
        }
        self.peers.insert(peer, start);
        while self.peers.len() > PEERS_MAX {
            // Ids are given out in order: the lowest is most likely to be gone.
            self.peers.pop_first();
        }
        true
    }

    /// A node was removed: its id is never used again.
    pub fn forget(&mut self, peer: NodeId) -> bool {
        self.peers.remove(&peer).is_some()
    }

    /// Groups in which this node may have less than it had confirmed.
    pub fn reduced(&self) -> &BTreeSet<GroupId> {
        &self.reduced
    }

    /// This node has less of a group than it had confirmed. False when that was known.
    pub fn reduce(&mut self, group: GroupId) -> bool {
        self.reduced.insert(group)
    }

    /// It has all of it again. False when it was not known to have less.
    pub fn make_whole(&mut self, group: GroupId) -> bool {
        self.reduced.remove(&group)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn started(marks: &[u64]) -> Record {
        let mut record = Record::default();
        for mark in marks {
            record.begin(*mark);
        }
        record
    }

    #[test]
    fn an_older_copy_is_told_by_what_peers_remember() {
        let known = |number, mark| Start { number, mark };
        let cases = [
            ("the present start", vec![5, 6, 7], known(3, 7), false),
            ("an earlier one", vec![5, 6, 7], known(1, 5), false),
            ("a later one", vec![5, 6, 7], known(4, 8), true),
            ("the same number, another start", vec![5, 6, 7], known(3, 8), true),
            ("a copy that was started twice", vec![5, 6, 7], known(2, 9), true),
            ("an emptied folder", vec![7], known(1, 5), true),
        ];
        for (what, marks, known, lacks) in cases {
            assert_eq!(started(&marks).lacks(known), lacks, "{what}");
        }
    }

    #[test]
    fn a_copy_of_a_running_node_lacks_the_later_starts_of_its_run() {
        let mut record = started(&[5, 6]);
        record.count_running();
        let mut copy = record.clone();
        record.count_running();
        let known = record.present();
        assert_eq!(known, Start { number: 4, mark: 6 });
        record.begin(7);
        copy.begin(8);
        for _ in 0..2 * OWN_MAX {
            assert!(copy.lacks(known) && !record.lacks(known));
            record.count_running();
            copy.count_running();
        }
        for earlier in
            [Start { number: 1, mark: 5 }, Start { number: 2, mark: 6 }, Start { number: 3, mark: 6 }]
        {
            assert!(!copy.lacks(earlier) && !record.lacks(earlier), "{earlier:?}");
        }
        assert_eq!(record.own.len(), 3);
    }

    #[test]
    fn a_loss_is_counted_once() {
        let mut record = started(&[1, 2]);
        let missing = Start { number: 6, mark: 60 };
        record.go_on_after(missing, 70, [GroupId(0), GroupId(1)].into_iter());
        assert_eq!(record.present(), Start { number: 7, mark: 70 });
        assert_eq!(record.reduced().len(), 2);
        assert!(!record.lacks(missing) && !record.lacks(Start { number: 5, mark: 50 }));
        assert!(record.make_whole(GroupId(1)) && !record.make_whole(GroupId(1)));
        assert_eq!(record.reduced().iter().copied().collect::<Vec<_>>(), [GroupId(0)]);
    }

    /// An old copy counts on from its own number, and comes to those of the starts that it lacks.
    #[test]
    fn a_loss_with_the_number_of_an_own_start_is_counted_once() {
        let mut record = started(&[1, 2, 3]);
        let (missing, earlier) = (Start { number: 3, mark: 30 }, Start { number: 2, mark: 20 });
        assert!(record.lacks(missing) && record.lacks(earlier));
        record.go_on_after(missing, 40, std::iter::empty());
        record.begin(50);
        assert!(!record.lacks(missing), "a peer that has heard of no later start names it again");
        assert!(!record.lacks(earlier), "so does one that was down for longer");
        assert!(record.lacks(Start { number: 5, mark: 51 }) && record.lacks(Start { number: 6, mark: 60 }));
    }

    #[test]
    fn only_a_later_start_of_a_peer_is_remembered_and_of_few() {
        let mut record = Record::default();
        let peer = NodeId(2);
        assert!(record.remember(peer, Start { number: 2, mark: 1 }));
        assert!(
            !record.remember(peer, Start { number: 2, mark: 9 }),
            "an old copy does not pass for the former"
        );
        assert!(!record.remember(peer, Start { number: 1, mark: 9 }));
        assert_eq!(record.peer(peer), Some(Start { number: 2, mark: 1 }));
        for id in 0..2 * PEERS_MAX as u64 {
            record.remember(NodeId(id), Start { number: 3, mark: 1 });
        }
        for mark in 0..2 * OWN_MAX as u64 {
            record.begin(mark);
        }
        assert_eq!((record.peers.len(), record.own.len()), (PEERS_MAX, OWN_MAX));
        assert!(!record.lacks(Start { number: 1, mark: 99 }), "of long ago nothing is known");
        assert!(record.forget(NodeId(2 * PEERS_MAX as u64 - 1)));
    }
}
