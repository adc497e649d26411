//! A follower's check that its leader has all that the follower knows to be committed.
//!
//! Raft promises that, so openraft takes any entry up to the commit mark for the follower's own. A leader that was
//! elected with the vote of an unnoticed old copy breaks the promise, and the follower would go on with a state that
//! the others do not have. It stops instead. See docs/contribute/decisions/0045.

use crate::api::{GroupId, NodeId};
use crate::failure::report;
use crate::start_counts::Starts;
use crate::type_config::types::{AppendRequest, LogId, Raft, Vote};
use openraft::rt::WatchReceiver;
use std::cmp::Ordering;
use std::sync::Arc;
use tokio::sync::watch;

/// The check for one group.
#[derive(Clone)]
pub struct CommitMark {
    group: GroupId,
    raft: Raft,
    starts: Arc<Starts>,
    failed: watch::Sender<Option<String>>,
}

impl CommitMark {
    /// `failed`: takes the reason for which the node must stop.
    pub fn new(
        group: GroupId,
        raft: Raft,
        starts: Arc<Starts>,
        failed: watch::Sender<Option<String>>,
    ) -> Self {
        Self { group, raft, starts, failed }
    }

    /// [`CommitMark::admits`] for all entries that an append names.
    pub fn admits_append(&self, append: &AppendRequest) -> bool {
        let entries = append.entries.iter().map(|entry| entry.log_id);
        self.admits(append.vote, entries.chain(append.prev_log_id).chain(append.leader_commit))
    }

    /// Whether a message may reach openraft that names these entries of its leader's log. If not, the node stops.
    pub fn admits(&self, leader: Vote, named: impl IntoIterator<Item = LogId>) -> bool {
        let Some(contradiction) = self.contradiction(leader, named) else { return true };
        let why = format!(
            "{} leads {} with another history: {contradiction}. An old copy of a data folder was put back, and \
             acknowledged work may be lost. Keep this folder, which has that work, and see 'A leader with another \
             history' in docs/operate/incidents.md",
            NodeId(leader.leader_id().voted_for),
            self.group,
        );
        let (starts, failed) = (Arc::clone(&self.starts), self.failed.clone());
        tokio::spawn(async move {
            // Durable first: under a later leader the two histories may look alike.
            if let Err(error) = starts.bar(why.clone()).await {
                tracing::warn!("the next start of this node is not barred: {error}");
            }
            report(&failed, why);
        });
        false
    }

    fn contradiction(&self, leader: Vote, named: impl IntoIterator<Item = LogId>) -> Option<String> {
        let (term, own_vote, committed) = {
            let metrics = self.raft.metrics();
            let metrics = metrics.borrow_watched();
            (metrics.current_term, metrics.vote, metrics.local_committed)
        };
        let (leader, followed) = (leader.leader_id(), own_vote.leader_id());
        // A former leader may lack later commits, and openraft refuses it.
        if leader.term < term {
            return None;
        }
        // The entries of two leaders of one term have the same ids.
        if own_vote.is_committed() && followed.term == leader.term && followed.voted_for != leader.voted_for {
            return Some(format!(
                "{} was the leader of its term {}",
                NodeId(followed.voted_for),
                leader.term
            ));
        }
        let committed = committed?;
        let foreign = named.into_iter().find(|entry| !fit_one_log(*entry, committed))?;
        Some(format!("it has {}, and this node has committed {}", describe(foreign), describe(committed)))
    }
}

fn describe(entry: LogId) -> String {
    format!("entry {} of term {}", entry.index, entry.committed_leader_id().term)
}

/// Whether one log can have both entries: terms never fall along it.
fn fit_one_log(one: LogId, other: LogId) -> bool {
    let terms = one.committed_leader_id().term.cmp(&other.committed_leader_id().term);
    terms == Ordering::Equal || terms == one.index.cmp(&other.index)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::golden::log_id;

    #[test]
    fn terms_never_fall_along_one_log() {
        let committed = log_id(3, 10);
        for (term, index) in [(2, 9), (3, 9), (3, 10), (3, 11), (4, 11)] {
            assert!(fit_one_log(log_id(term, index), committed), "term {term}, index {index}");
        }
        for (term, index) in [(4, 9), (4, 10), (2, 10), (2, 11)] {
            assert!(!fit_one_log(log_id(term, index), committed), "term {term}, index {index}");
        }
    }
}
