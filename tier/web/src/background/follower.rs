//! Follows a domain's events at the cluster, on one instance at a time. Their effects commit together with the position.

use super::{events, snapshot};
use crate::cluster::{Actor, Cluster, directory};
use crate::{Result, Tier};
use client::{Follow, Followed};
use futures::FutureExt;
use messages::accounts::cluster_config::{self, Resource};
use messages::accounts::domains::{self, Domain, EVENTS, Position};
use messages::accounts::follower_lag;
use messages::leases::{self, LEASE_MS, Lease};
use messages::maintenance::restore;
use messages::{Tx, transact};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, timeout};

/// Events of one transaction; their threads are locked meanwhile.
const BATCH_MAX: usize = 64;
const BATCH_MIN: usize = 4;
/// Batches shrink on a slow database. A long one would outlast the lease, and make writers of its threads time out.
const BATCH_TIME_MAX: Duration = Duration::from_millis(500);
/// [`BATCH_MAX`] older events without a pause are a backlog. Their age alone could be a difference between clocks.
const BACKLOG_MS: i64 = 3_000;
const RENEW: Duration = Duration::from_millis(LEASE_MS as u64 / 3);

/// Starts to follow each domain whose lease has expired.
pub(super) async fn take_over(tier: Arc<Tier>) -> Result {
    if !tier.due.has_free_lease(EVENTS) {
        return Ok(());
    }
    for domain in leases::free(&tier.store, EVENTS).await? {
        let Some((lease, place)) = leases::take(&tier.store, EVENTS, &domain).await? else { continue };
        let follower = Follower { tier: Arc::clone(&tier), domain, lease, place, batch_size: BATCH_MAX };
        tier.tasks.spawn(follower.run());
    }
    Ok(())
}

/// What one transaction stores.
struct Batch {
    domain: Domain,
    followed: Vec<Followed>,
    /// The resources that the events have changed, unless they are deleted by now.
    changed: Vec<Option<Resource>>,
    /// The position after the events.
    place: Position,
    lag_ms: i64,
    is_backlog: bool,
}

struct Follower {
    tier: Arc<Tier>,
    domain: String,
    lease: Lease,
    place: Position,
    batch_size: usize,
}

impl Follower {
    async fn run(mut self) {
        if let Some(Err(problem)) = self.tier.stop.clone().run_until_cancelled(self.follow()).await {
            tracing::warn!(domain = self.domain, %problem, "stopped following events, and will resume");
            if !problem.is_transient() {
                // The rest of the lease is the pause before the next attempt.
                return;
            }
        }
        let _ = self.lease.release(&self.tier.store).await;
    }

    async fn follow(&mut self) -> Result {
        self.mark_gaps().await?;
        let account = domains::get(&self.tier.store, &self.domain).await?.account;
        let cluster = self.tier.cluster.acting(Actor::service(&account));
        self.complete_resources(&cluster).await?;
        let mut source = cluster.client.follow(&self.domain, self.place.into());
        // Events since the last batch that had room for more.
        let mut unbroken = 0;
        loop {
            let batch = self.next_batch(&mut source).await?;
            let (mut changed, mut lag) = (Vec::new(), 0);
            for followed in &batch {
                let Followed::Event(event) = followed else { continue };
                lag = lag.max(self.tier.store.now() - event.wall_ms.cast_signed());
                if events::changes_resource(event) {
                    changed.push(directory::fetch(&cluster, &event.subject));
                }
            }
            let changed = futures::future::try_join_all(changed).await?;
            let domain = domains::get(&self.tier.store, &self.domain).await?;
            let (place, count) = (Position::from(source.place()), batch.len());
            unbroken = if count == self.batch_size { unbroken + count } else { 0 };
            let batch = Batch {
                domain,
                followed: batch,
                changed,
                place,
                lag_ms: lag,
                is_backlog: unbroken >= BATCH_MAX && lag > BACKLOG_MS,
            };
            let took = transact!(self.tier.store, |tx| self.apply(tx, &batch).boxed().await).await?;
            self.batch_size = batch_size_after(self.batch_size, count, took);
            self.place = place;
        }
    }

    /// Returns the time that the events took. The commit is not counted: a smaller batch would not shorten it.
    async fn apply(&self, tx: &mut Tx, batch: &Batch) -> Result<Duration> {
        self.lease.advance(tx, &batch.place, batch.lag_ms).await?;
        for resource in batch.changed.iter().flatten() {
            tx.require_locks("a change of a resource")?;
            messages::automations::rules::follow_rename(tx, resource).await?;
            cluster_config::save(tx, resource).await?;
        }
        let began = Instant::now();
        for followed in &batch.followed {
            match followed {
                Followed::Event(event) => events::apply(tx, &batch.domain, (**event).clone()).await?,
                Followed::Picture(whole) => {
                    tx.require_locks("a snapshot")?;
                    snapshot::apply(tx, &batch.domain, (**whole).clone()).await?
                }
            }
        }
        if batch.is_backlog {
            follower_lag::note(tx, &self.domain).await?;
        }
        Ok(began.elapsed())
    }

    /// Once after the upgrade from a release that did not store targets and capacities.
    async fn complete_resources(&self, cluster: &Cluster) -> Result {
        let store = &self.tier.store;
        for id in cluster_config::incomplete(store, &self.domain).await? {
            let Some(resource) = directory::fetch(cluster, &id).await? else { continue };
            let mut tx = store.begin().await?;
            self.lease.advance(&tx, &self.place, 0).await?;
            cluster_config::save(&mut tx, &resource).await?;
            tx.commit().await?;
        }
        Ok(())
    }

    /// After a restore of the store, before the events that came since its backup.
    async fn mark_gaps(&self) -> Result {
        let store = &self.tier.store;
        let Some(conversations) = restore::unmarked(store, &self.domain).await? else { return Ok(()) };
        for batch in conversations.chunks(BATCH_MAX) {
            let mut tx = store.begin().await?;
            self.lease.advance(&tx, &self.place, 0).await?;
            for id in batch {
                restore::mark_gap(&mut tx, id).await?;
            }
            tx.commit().await?;
        }
        let tx = store.begin().await?;
        restore::finish(&tx, &self.domain).await?;
        Ok(tx.commit().await?)
    }

    /// Waits for events, and keeps the lease meanwhile.
    async fn next_batch(&self, source: &mut Follow) -> Result<Vec<Followed>> {
        let mut batch = {
            let mut first = std::pin::pin!(source.next());
            loop {
                if let Ok(first) = timeout(RENEW, &mut first).await {
                    break vec![first?];
                }
                transact!(self.tier.store, |tx| self.lease.advance(tx, &self.place, 0).await).await?;
            }
        };
        while batch.len() < self.batch_size
            && matches!(batch.last(), Some(Followed::Event(_)))
            && let Some(next) = source.next().now_or_never()
        {
            batch.push(next?);
        }
        Ok(batch)
    }
}

/// The size of the next batch, after one with `count` events.
fn batch_size_after(size: usize, count: usize, took: Duration) -> usize {
    let fitting = count as u128 * BATCH_TIME_MAX.as_micros() / took.as_micros().max(1);
    (fitting.min(size as u128 * 2) as usize).clamp(BATCH_MIN, BATCH_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_batch_is_as_large_as_fits_its_time() {
        for (size, count, took_ms, next) in
            [(64, 1, 2, 64), (64, 64, 2_000, 16), (64, 1, 9_000, 4), (4, 4, 1, 8)]
        {
            assert_eq!(batch_size_after(size, count, Duration::from_millis(took_ms)), next, "{took_ms} ms");
        }
    }
}
