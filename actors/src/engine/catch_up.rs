//! Waits for this node's replica to catch up. A follower learns of a commit up to 5 ms after the command's caller does
//! (docs/contribute/decisions/0048-light-load.md).

use super::Engine;
use crate::remote_reads;
use routing::{DomainId, Sequence};
use std::time::Duration;
use tokio::time::timeout;

/// A node that is cut off or far behind serves its replica as it is after this long.
const CATCH_UP_MAX: Duration = Duration::from_millis(100);

impl Engine {
    /// Waits briefly until this node's replica has the events that the domain has at its leader, so that a caller reads
    /// its own writes. Returns the last event known to precede the call; `None` if this node is no follower.
    pub async fn catch_up(&self, domain: DomainId) -> Option<Sequence> {
        let (router, shard) = (&self.inner.router, self.inner.shard_of(domain)?);
        self.inner.leader(shard).filter(|leader| *leader != router.this)?;
        let mut stored = self.inner.replica_here(shard)?.events.changes(domain);
        let mut last = *stored.borrow();
        let wait = async {
            last = last
                .max(remote_reads::events(router, (shard, domain), Sequence(0), false).await.ok()?.present);
            stored.wait_for(|stored| *stored >= last).await.map(drop).ok()
        };
        let _ = timeout(CATCH_UP_MAX, wait).await;
        Some(last)
    }
}
