//! Finds groups that have lost their quorum.

use crate::router::Router;
use crate::wire::PeerCall;
use crate::{CallError, Engine, Query};
use consensus::{GroupId, NodeId};
use futures::future::BoxFuture;
use routing::{DomainId, ShardId};
use std::fmt;
use std::time::Duration;

/// Too few voters of a group, as one node sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Minority {
    group: GroupId,
    voters: usize,
    silent: Vec<NodeId>,
}

impl Minority {
    /// `None` where a majority is reached, and where no voters are known.
    fn of(group: GroupId, voters: &[NodeId], reached: impl Fn(NodeId) -> bool) -> Option<Self> {
        let silent: Vec<NodeId> = voters.iter().copied().filter(|voter| !reached(*voter)).collect();
        let lost = !voters.is_empty() && (voters.len() - silent.len()) * 2 <= voters.len();
        lost.then_some(Self { group, voters: voters.len(), silent })
    }
}

impl fmt::Display for Minority {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { group, voters, silent } = self;
        match *group {
            GroupId::META => write!(f, "the meta group")?,
            GroupId(shard) => write!(f, "shard {shard}")?,
        }
        let silent: Vec<String> = silent.iter().map(ToString::to_string).collect();
        let reached = voters - silent.len();
        write!(f, " has lost its quorum: {reached} of {voters} voters reached, not {}", silent.join(" and "))
    }
}

impl Router {
    /// Whether the voters of a group that are reached from here are too few. `None` where they are not, and where this node
    /// has no replica of it.
    pub(crate) fn minority(&self, group: GroupId) -> Option<Minority> {
        let voters = self.consensus.group(group)?.status().voters;
        Minority::of(group, &voters, |voter| voter == self.this || self.peers.connected(voter))
    }
}

impl Engine {
    /// Whether a group answers, wherever it is led: a read that finds nothing, for which its leader asks a majority.
    pub fn answers(&self, group: GroupId, patience: Duration) -> BoxFuture<'_, bool> {
        // No domain has this id.
        const NONE: DomainId = DomainId(0);
        Box::pin(async move {
            let call = match group {
                GroupId::META => PeerCall::Place(NONE),
                GroupId(shard) => PeerCall::Query { shard: ShardId(shard), query: Query::Domain(NONE) },
            };
            let answer = self.inner.router.to_leader_of(group, call, patience, true).await;
            matches!(answer, Ok(_) | Err(CallError::Rejected(_)))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn half_of_the_voters_are_too_few() {
        let of = |voters: &[u64], reached: &[u64]| {
            let voters: Vec<NodeId> = voters.iter().copied().map(NodeId).collect();
            Minority::of(GroupId(3), &voters, |voter| reached.contains(&voter.0)).map(|few| few.to_string())
        };
        assert_eq!(of(&[1], &[1]), None);
        assert_eq!(of(&[1, 2, 3], &[1, 3]), None);
        assert_eq!(of(&[], &[]), None, "nothing is known");
        let few = "shard 3 has lost its quorum: 1 of 3 voters reached, not node_2 and node_3";
        assert_eq!(of(&[1, 2, 3], &[1]).as_deref(), Some(few));
        assert!(of(&[1, 2], &[1]).is_some() && of(&[1, 2, 3, 4, 5], &[1, 2]).is_some());
    }
}
