//! Checks all invariants from inside, while replicas of shards apply their logs.
//!
//! A [`ReplicaChecker`] receives what every replica applies. On the *first replica* to reach a position, every
//! invariant is checked once, against the checker's own views and history. All other replicas, and the same one when it
//! replays after a restart, are *compared*: same position, entry, outcome, events, and now and then same state. It
//! knows nothing of the network, of consensus, of actors or of time. What is checked when, and what it costs, is in
//! `docs/contribute/simulator-checks.md`.

mod domain_state;
mod domain_transfers;
mod figures;
mod findings;
mod first_replica;
mod hash_chain;
mod moves;
mod options;
mod shard_progress;
mod states;
#[cfg(test)]
mod tests;
mod violation;

pub use figures::Figures;
pub use options::Options;
pub use violation::Broken;

use findings::Findings;
use routing::{Entry, Event, Outcome, Position, Shard, ShardId};
use shard_progress::ShardProgress;
use std::collections::BTreeMap;

/// One command that a replica has just applied.
#[derive(Debug, Clone, Copy)]
pub struct Applied<'a> {
    /// Whose replica.
    pub node: u64,
    /// The entry.
    pub entry: &'a Entry,
    /// What it answered.
    pub outcome: &'a Outcome,
    /// Its events alone, in order.
    pub events: &'a [Event],
    /// The state right after it.
    pub shard: &'a Shard,
    /// Whether it is the last of its index.
    pub last_of_index: bool,
}

/// Watches all replicas of all shards of one cluster.
///
/// Each replica must call it in log order: [`ReplicaChecker::began`], then for every index its commands
/// ([`ReplicaChecker::applied`]) or that it has none ([`ReplicaChecker::passed`]); after [`ReplicaChecker::restored`]
/// the indexes go on behind the snapshot's.
#[derive(Debug)]
pub struct ReplicaChecker {
    options: Options,
    shards: BTreeMap<ShardId, ShardProgress>,
    findings: Findings,
}

impl ReplicaChecker {
    /// A replica checker that has seen nothing.
    #[must_use]
    pub fn new(options: Options) -> Self {
        Self { findings: Findings::new(options.broken_kept), options, shards: BTreeMap::new() }
    }

    fn progress(&mut self, shard: ShardId) -> (&mut ShardProgress, &mut Findings) {
        let progress = self.shards.entry(shard).or_insert_with(|| ShardProgress::new(shard, self.options));
        (progress, &mut self.findings)
    }

    /// A replica starts, empty: for the first time, or because its node lost its memory. It comes to
    /// the log's beginning again, unless a snapshot follows.
    pub fn began(&mut self, node: u64, shard: ShardId) {
        let (progress, findings) = self.progress(shard);
        findings.figures.replicas_begun += 1;
        progress.began(node);
    }

    /// A replica applied a command.
    pub fn applied(&mut self, seen: &Applied<'_>) {
        let (progress, findings) = self.progress(seen.shard.id());
        progress.applied(seen, findings);
    }

    /// A replica came to a command that it cannot read. That breaks agreement by itself: what one
    /// replica cannot read, another may.
    pub fn unreadable(
        &mut self,
        node: u64,
        shard: ShardId,
        position: Position,
        last_of_index: bool,
        why: &str,
    ) {
        let (progress, findings) = self.progress(shard);
        progress.unreadable(node, position, last_of_index, why, findings);
    }

    /// A replica came to an index without commands.
    pub fn passed(&mut self, node: u64, shard: &Shard, index: u64) {
        let (progress, findings) = self.progress(shard.id());
        progress.passed(node, shard, index, findings);
    }

    /// This is a replica's state after the whole of this index: to be equal to every other's. For
    /// snapshots that are taken, and for the end of a run.
    pub fn state(&mut self, node: u64, shard: &Shard, index: u64) {
        let (progress, findings) = self.progress(shard.id());
        progress.state(node, shard, index, findings);
    }

    /// A replica's state was replaced by the snapshot of this index.
    pub fn restored(&mut self, node: u64, shard: &Shard, index: u64) {
        let (progress, findings) = self.progress(shard.id());
        findings.figures.snapshots_restored += 1;
        progress.restored(node, shard, index, findings);
    }

    /// What is broken, in the order in which it was seen; the first [`Options::broken_kept`].
    #[must_use]
    pub fn broken(&self) -> &[Broken] {
        &self.findings.broken
    }

    /// What was seen and done, for coverage.
    #[must_use]
    pub fn figures(&self) -> Figures {
        self.findings.figures
    }
}
