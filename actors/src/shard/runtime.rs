//! Holds all components of one shard on this node.

use super::reads::read_at;
use super::{Counting, Desks, Leases, SharedReplica, Subscribers};
use crate::events::EventStore;
use crate::injected_bugs::Seeded;
use crate::metrics::Outlet;
use crate::{Answer, DomainQuotas, Query};
use consensus::Group;
use routing::{LogTime, Rejected, ShardId};
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use tokio_util::sync::CancellationToken;

/// One shard on this node.
pub(crate) struct ShardRuntime {
    pub(crate) id: ShardId,
    pub(crate) group: Group,
    pub(crate) replica: SharedReplica,
    pub(crate) events: EventStore,
    pub(crate) desks: Arc<Desks>,
    pub(crate) leases: Arc<Leases>,
    pub(crate) subscribers: Arc<Subscribers>,
    pub(crate) outlet: Option<Arc<Outlet>>,
    /// Clients' commands that are proposed here and not yet answered.
    pub(crate) commands: Arc<DomainQuotas>,
    /// Counts the state where it may be too large for what a command adds.
    pub(crate) counting: Counting,
    pub(crate) counters: Arc<Counters>,
    pub(crate) seeded: Seeded,
    /// Ends what goes on as long as the replica is here.
    pub(crate) stop: CancellationToken,
}

impl ShardRuntime {
    /// The present log time, by which waits and ages are shown.
    pub(crate) fn read_time(&self) -> LogTime {
        LogTime(self.group.read_time_us())
    }

    /// Answers a query from this node's replica.
    pub(crate) fn read(&self, query: &Query) -> Result<Answer, Rejected> {
        read_at(&self.replica.read().shard, self.read_time(), query)
    }
}

/// What a node counts.
#[derive(Debug, Default)]
pub(crate) struct Counters {
    pub(crate) actors: AtomicU64,
    pub(crate) overloaded: AtomicU64,
    pub(crate) agents_silent: AtomicU64,
    pub(crate) nodes_unreachable: AtomicU64,
}
