//! Appends that no commit waits for are deferred for a moment, and merged with those that follow.
//!
//! There are two kinds: an append without entries, which only reports a commit, and any append to a follower whose last
//! answer came after the commit. The followers that formed the last quorum are never of the second kind. To Raft a
//! deferral is a slow link: every answer is a follower's own.

use crate::api::GroupId;
use crate::type_config::types::{AppendRequest, Entry, LogId};
use openraft::EntryPayload;
use std::time::Duration;
use tokio::time::Instant;

/// The longest delay.
const DELAY: Duration = Duration::from_millis(5);
/// A deferred append is sent at once when it has this many bytes, so that a follower catches up at full speed.
const BYTES_MAX: usize = 64 << 10;
/// The same, in entries.
const ENTRIES_MAX: usize = 32;

/// The deferred append of one stream to one follower.
pub struct Deferral {
    delay: Duration,
    /// The last commit that an append has reported.
    committed: Option<LogId>,
    /// The last entry that the follower has confirmed.
    matching: Option<LogId>,
    /// That entry was committed without the follower.
    spare: bool,
    /// With the moment at which it is due.
    deferred: Option<(AppendRequest, Instant)>,
}

/// An entry's size on the wire, roughly.
pub fn entry_bytes(entry: &Entry) -> usize {
    match &entry.payload {
        EntryPayload::Normal(batch) => batch.commands.iter().map(|command| command.len() + 8).sum(),
        _ => 0,
    }
}

/// The end of the follower's log after an append.
pub fn last_log_id(append: &AppendRequest) -> Option<LogId> {
    append.entries.last().map(|entry| entry.log_id).or(append.prev_log_id)
}

impl Deferral {
    pub fn new(group: GroupId) -> Self {
        // Every node reads accounts, domains and revoked tokens from its own replica of the meta group.
        let delay = if group == GroupId::META { Duration::ZERO } else { DELAY };
        Self { delay, committed: None, matching: None, spare: false, deferred: None }
    }

    /// Adds the stream's next append. Returns the deferred one if the two cannot be merged.
    #[must_use]
    pub fn add(&mut self, next: AppendRequest, now: Instant) -> Option<AppendRequest> {
        self.committed = next.leader_commit;
        match &mut self.deferred {
            Some((append, _)) if append.vote == next.vote && last_log_id(append) == next.prev_log_id => {
                append.entries.extend(next.entries);
                append.leader_commit = next.leader_commit;
                None
            }
            other => other.replace((next, now + self.delay)).map(|(append, _)| append),
        }
    }

    /// Notes an answer of the follower.
    pub fn confirmed(&mut self, matching: Option<LogId>) {
        if matching > self.matching {
            self.matching = matching;
            self.spare = matching <= self.committed;
        }
    }

    /// When the deferred append must be sent, if there is one.
    pub fn due(&self) -> Option<Instant> {
        self.deferred.as_ref().map(|(_, due)| *due)
    }

    /// Takes the append, unless it may still wait.
    pub fn take(&mut self, now: Instant) -> Option<AppendRequest> {
        let (AppendRequest { entries, .. }, due) = self.deferred.as_ref()?;
        let may_wait = now < *due
            && (entries.is_empty() || self.spare)
            && entries.len() < ENTRIES_MAX
            // A change of leader or members may need another quorum.
            && entries.iter().all(|entry| matches!(entry.payload, EntryPayload::Normal(_)))
            && entries.iter().map(entry_bytes).sum::<usize>() < BYTES_MAX;
        self.deferred.take_if(|_| !may_wait).map(|(append, _)| append)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::Batch;
    use crate::type_config::types::{CommittedLeaderId, Vote};

    fn id(index: u64) -> Option<LogId> {
        Some(LogId::new(CommittedLeaderId::new(1), index))
    }

    /// Entries of these sizes after entry `prev`, which is committed; size 0 is a blank entry.
    fn append(prev: u64, sizes: &[usize]) -> AppendRequest {
        let entry = |(&size, index)| {
            let batch = Batch { time_us: index, wall_ms: 0, commands: vec![vec![0; size]] };
            let payload = if size == 0 { EntryPayload::Blank } else { EntryPayload::Normal(batch) };
            Entry { log_id: id(index).unwrap(), payload }
        };
        let entries = sizes.iter().zip(prev + 1..).map(entry).collect();
        AppendRequest {
            vote: Vote::new_committed(1, 1),
            prev_log_id: id(prev),
            entries,
            leader_commit: id(prev),
        }
    }

    /// A follower that confirms entry 5 after its commit, or before it.
    fn follower(group: GroupId, late: bool) -> Deferral {
        let mut deferral = Deferral { committed: id(if late { 5 } else { 4 }), ..Deferral::new(group) };
        deferral.confirmed(id(5));
        deferral
    }

    #[test]
    fn only_small_appends_that_no_commit_waits_for_are_deferred() {
        let (now, shard) = (Instant::now(), GroupId(1));
        for (group, late, sizes, deferred) in [
            (shard, false, &[][..], true),
            (shard, false, &[9], false),
            (shard, true, &[9], true),
            (shard, true, &[9, 0], false),
            (shard, true, &[BYTES_MAX], false),
            (shard, true, &[9; ENTRIES_MAX], false),
            (GroupId::META, true, &[], false),
        ] {
            let mut deferral = follower(group, late);
            assert!(deferral.add(append(5, sizes), now).is_none());
            assert_eq!(deferral.take(now).is_none(), deferred, "{group} {late} {sizes:?}");
            assert_eq!(deferral.take(now + DELAY).is_some(), deferred);
        }
    }

    #[test]
    fn a_merged_append_has_the_first_deadline_and_the_last_commit_and_no_gap() {
        let (now, mut deferral) = (Instant::now(), follower(GroupId(1), true));
        assert!(deferral.add(append(5, &[9]), now).is_none());
        assert!(deferral.add(append(6, &[9, 9]), now + DELAY / 2).is_none());
        assert_eq!(deferral.due(), Some(now + DELAY));
        let merged = deferral.add(append(9, &[9]), now).expect("entry 9 is missing");
        assert_eq!((merged.prev_log_id, merged.leader_commit), (id(5), id(6)));
        assert_eq!(merged.entries, append(5, &[9; 3]).entries);
    }

    #[test]
    fn the_answer_to_an_empty_append_makes_no_follower_spare() {
        let (now, mut deferral) = (Instant::now(), follower(GroupId(1), false));
        assert!(deferral.add(append(5, &[9]), now).is_none());
        deferral.confirmed(id(5));
        assert!(deferral.take(now).is_some());
    }
}
