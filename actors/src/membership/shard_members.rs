//! Finds out which nodes are members of shards. A departing node leaves the shards first, then the meta group.

use consensus::NodeId;
use std::collections::BTreeSet;

/// A shard's members, as reported by its leader.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum MembersReport {
    /// It was not asked: no node is to leave, or another one decides.
    NotAsked,
    /// There is none that answers.
    Nothing,
    /// These.
    Members(BTreeSet<NodeId>),
}

/// What this node knows of one shard's members.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct KnownMembers {
    /// As its own log names them, which may be behind; none where it has no replica, or one that has nothing yet.
    pub named: BTreeSet<NodeId>,
    /// As the shard's leader says.
    pub said: MembersReport,
}

/// The members of these shards. If a leader does not respond, all departing nodes count as its members, regardless of
/// the local log.
pub(super) fn in_shards(shards: &[KnownMembers], leaving: &BTreeSet<NodeId>) -> BTreeSet<NodeId> {
    let of = |shard: &KnownMembers| {
        let mut all = shard.named.clone();
        match &shard.said {
            MembersReport::NotAsked => {}
            MembersReport::Nothing => all.extend(leaving),
            MembersReport::Members(members) => all.extend(members),
        }
        all
    };
    shards.iter().flat_map(of).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn nodes(ids: &[u64]) -> BTreeSet<NodeId> {
        ids.iter().copied().map(NodeId).collect()
    }

    /// What is known of each shard, and who may be a member of one.
    type Row<'a> = (&'a str, &'a [(&'a [u64], MembersReport)], &'a [u64]);

    #[test]
    fn a_possible_member_of_a_shard_is_not_gone() {
        let members = |ids: &[u64]| MembersReport::Members(nodes(ids));
        let table: &[Row<'_>] = &[
            (
                "by the log here",
                &[(&[1, 2], MembersReport::NotAsked), (&[2, 3], MembersReport::NotAsked)],
                &[1, 2, 3],
            ),
            ("by the leader, where there is no replica", &[(&[], members(&[3, 4]))], &[3, 4]),
            (
                "by the leader, where the replica here has nothing yet",
                &[(&[1, 2], members(&[1, 2])), (&[], members(&[3]))],
                &[1, 2, 3],
            ),
            ("by the leader, where the log here is behind", &[(&[1, 2], members(&[2, 3]))], &[1, 2, 3]),
            ("no leader, no replica", &[(&[], MembersReport::Nothing)], &[3, 9]),
            ("no leader, and a log that may be behind", &[(&[1, 2], MembersReport::Nothing)], &[1, 2, 3, 9]),
            ("no shard", &[], &[]),
        ];
        for (name, shards, expected) in table {
            let shards: Vec<KnownMembers> = shards
                .iter()
                .map(|(named, said)| KnownMembers { named: nodes(named), said: said.clone() })
                .collect();
            assert_eq!(in_shards(&shards, &nodes(&[3, 9])), nodes(expected), "{name}");
        }
    }
}
