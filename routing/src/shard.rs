//! The state machine of one Raft group.

mod apply;
#[cfg(test)]
mod apply_test;
mod domain_snapshot;
#[cfg(test)]
mod ids_test;
mod injected_bugs;
mod metrics;
#[cfg(test)]
mod moved_test;
pub(crate) mod moves;
mod read_time;
mod reads;
#[cfg(test)]
mod reads_test;
mod restore;
mod restore_moves;
mod restore_transfers;
mod snapshot;

pub use domain_snapshot::DomainSnapshot;
pub use injected_bugs::{PlantedBug, UnknownBug};
pub use metrics::{ConversationFigures, QueueFigures};
pub use moves::{Leaving, Whereabouts};
pub use read_time::Reading;
pub use restore_moves::Gathered;
pub use restore_transfers::Reconciled;
pub use snapshot::Frozen;

use crate::domain::{Derived, Domain};
use crate::{DomainId, LogTime, ShardId, feature_level};
use moves::Moves;
use std::collections::{BTreeMap, BTreeSet};

/// All domains of one Raft group. The same entries make the same state, on every replica and in
/// every replay.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Shard {
    id: ShardId,
    pub(crate) now: LogTime,
    pub(crate) level: u32,
    pub(crate) domains: BTreeMap<DomainId, Domain>,
    pub(crate) moves: Moves,
    /// The domain that is on its way here, as far as it has come; without indexes.
    pub(crate) coming: Option<Box<Domain>>,
    index: Derived<ShardIndex>,
}

/// The indexes that are derived from the shard's domains.
#[derive(Debug, Clone, Default)]
struct ShardIndex {
    /// The next deadline of each domain.
    deadlines: BTreeSet<(LogTime, DomainId)>,
    /// Where each domain stands in `deadlines`.
    listed: BTreeMap<DomainId, LogTime>,
    /// When queues of each domain open or their hours end next, in Unix milliseconds.
    changes: BTreeSet<(u64, DomainId)>,
    /// Where each domain stands in `changes`.
    changing: BTreeMap<DomainId, u64>,
    /// Wall time of the last entry of this run, Unix milliseconds; 0: there was none.
    wall_ms: u64,
    /// Domains with matching left over.
    unmatched: BTreeSet<DomainId>,
    /// Domains that owe something to others.
    owing: BTreeSet<DomainId>,
    planted: Option<PlantedBug>,
    /// Expiries that an entry may do, where it is not what the limits say.
    expiries_most: Option<usize>,
    /// Memory that the hashing of requests reuses.
    scratch: codec::Writer,
}

impl Shard {
    /// An empty shard.
    #[must_use]
    pub fn new(id: ShardId) -> Self {
        Self {
            id,
            now: LogTime::default(),
            level: feature_level::FIRST,
            domains: BTreeMap::new(),
            moves: Moves::default(),
            coming: None,
            index: Derived(ShardIndex::default()),
        }
    }

    /// Brings what the shard knows of a domain's deadlines and left-over work up to date.
    fn reindex(&mut self, id: DomainId) {
        let Some(domain) = self.domains.get_mut(&id) else { return };
        if domain.quarantined.is_none() {
            domain.settle_deadlines();
        }
        if let Whereabouts::Moving = self.whereabouts(id) {
            self.unlist(id);
            return;
        }
        let domain = &self.domains[&id];
        let next = domain.next_deadline().map(|next| self.time_here(id, next));
        let index = &mut self.index.0;
        if index.listed.get(&id).copied() != next {
            if let Some(before) = index.listed.remove(&id) {
                index.deadlines.remove(&(before, id));
            }
            if let Some(next) = next {
                index.listed.insert(id, next);
                index.deadlines.insert((next, id));
            }
        }
        let change = domain.next_change_ms();
        if index.changing.get(&id).copied() != change {
            if let Some(before) = index.changing.remove(&id) {
                index.changes.remove(&(before, id));
            }
            if let Some(change) = change {
                index.changing.insert(id, change);
                index.changes.insert((change, id));
            }
        }
        if domain.dirty.is_empty() || domain.quarantined.is_some() {
            index.unmatched.remove(&id);
        } else {
            index.unmatched.insert(id);
        }
        if domain.crossings.is_leaving() && domain.quarantined.is_none() {
            index.owing.insert(id);
        } else {
            index.owing.remove(&id);
        }
    }

    /// Takes a domain that is not in service out of what has to be looked at.
    fn unlist(&mut self, id: DomainId) {
        let index = &mut self.index.0;
        if let Some(before) = index.listed.remove(&id) {
            index.deadlines.remove(&(before, id));
        }
        if let Some(before) = index.changing.remove(&id) {
            index.changes.remove(&(before, id));
        }
        index.unmatched.remove(&id);
        index.owing.remove(&id);
    }

    /// The same without one domain, as if that were on another shard.
    #[cfg(test)]
    pub(crate) fn without(mut self, id: DomainId) -> Self {
        self.domains.remove(&id);
        self.index = Derived(ShardIndex::default());
        let ids: Vec<DomainId> = self.domains.keys().copied().collect();
        ids.into_iter().for_each(|id| self.reindex(id));
        self
    }

    /// The same but for a domain's rules between channels.
    #[cfg(test)]
    pub(crate) fn forget_rules(&mut self, id: DomainId) {
        self.domains.get_mut(&id).expect("here").settings.channel_rules.clear();
    }

    /// How many expiries an entry may do, for tests of what is left to later ones; the limits say 256. Not replicated, not
    /// in snapshots.
    #[doc(hidden)]
    pub fn bound_expiries(&mut self, most: usize) {
        self.index.0.expiries_most = Some(most);
    }

    /// Switches on a fault for tests of the checkers. Not replicated, not in snapshots.
    #[doc(hidden)]
    pub fn plant(&mut self, bug: PlantedBug) {
        self.index.0.planted = Some(bug);
        for domain in self.domains.values_mut() {
            domain.index.0.planted = Some(bug);
        }
    }
}
