//! The reading end of a shard's metrics.

use super::Report;
use super::recorder::REPORTS_MAX;
use super::ring_buffer::Reader;
use crate::Engine;
use consensus::{Group, NodeId};
use futures::future::BoxFuture;
use routing::entry::Request;
use routing::{Command, DomainId, ShardId};
use std::collections::BTreeMap;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::sync::{Arc, Mutex, PoisonError};

/// Shared by recorder and feed. The flags guard no data: a stale one delays a census by one look.
pub(crate) struct Outlet {
    /// Locked by readers only.
    reader: Mutex<Reader<Report>>,
    pub(super) changed: AtomicBool,
    pub(super) wanted: AtomicBool,
    pub(super) dropped: AtomicU64,
}

impl Outlet {
    pub(super) fn new(reader: Reader<Report>) -> Self {
        Self { reader: Mutex::new(reader), changed: true.into(), wanted: false.into(), dropped: 0.into() }
    }
}

/// The figures of one replica.
pub struct Feed {
    /// Its shard.
    pub shard: ShardId,
    group: Group,
    outlet: Arc<Outlet>,
}

impl Feed {
    /// Whether this node leads the shard.
    #[must_use]
    pub fn leading(&self) -> bool {
        self.group.leadership().borrow().leading
    }

    /// Takes the waiting reports.
    #[must_use]
    pub fn reports(&self) -> Vec<Report> {
        let mut reader = self.outlet.reader.lock().unwrap_or_else(PoisonError::into_inner);
        std::iter::from_fn(|| reader.pop()).take(REPORTS_MAX).collect()
    }

    /// Reports that found the ring full since the last call.
    #[must_use]
    pub fn dropped(&self) -> u64 {
        self.outlet.dropped.swap(0, Relaxed)
    }

    /// Whether the state has changed since the last census started.
    #[must_use]
    pub fn changed(&self) -> bool {
        self.outlet.changed.load(Relaxed)
    }

    /// Asks for a census, which the next batches take.
    pub fn want_census(&self) {
        self.outlet.wanted.store(true, Relaxed);
    }

    /// Whether a census is asked for and not finished.
    #[must_use]
    pub fn census_wanted(&self) -> bool {
        self.outlet.wanted.load(Relaxed)
    }

    /// Proposes a tick, so that an idle shard applies a batch.
    #[must_use]
    pub fn tick(self) -> BoxFuture<'static, ()> {
        let tick =
            Request { id: None, domain: DomainId::SHARD, expected_version: None, command: Command::Tick };
        // After a refusal the census is still wanted, and the reader tries again.
        Box::pin(async move { drop(self.group.propose(tick.encode()).await) })
    }
}

impl Engine {
    /// The feeds of this node's replicas; none without [`EngineConfig::figures`](crate::EngineConfig::figures).
    #[must_use]
    pub fn feeds(&self) -> Vec<Feed> {
        let shards = self.inner.shards.all().into_iter();
        shards
            .filter_map(|shard| {
                Some(Feed { shard: shard.id, group: shard.group.clone(), outlet: shard.outlet.clone()? })
            })
            .collect()
    }

    /// How far the clock of each linked node is ahead of this node's.
    #[must_use]
    pub fn clocks_ahead_ms(&self) -> BTreeMap<NodeId, i64> {
        self.inner.consensus.clocks_ahead_ms()
    }
}
