//! Follows a domain's events at the cluster, on one instance at a time. Their effects commit together with the position.

use super::planning::configurations;
use super::{events, snapshot};
use crate::background::ServiceLevels;
use client::{Follow, Followed};
use futures::FutureExt;
use messages::accounts::cluster_config::{self, Resource};
use messages::accounts::domains::{self, Domain, EVENTS, Position};
use messages::accounts::follower_lag;
use messages::base::signals::Topic;
use messages::cases::policies;
use messages::conversations::read_ahead;
use messages::leases::{self, LEASE_MS, Lease};
use messages::maintenance::restore;
use messages::{Patience, Tx, transact};
use proto::v1::Event;
use std::sync::{Arc, LazyLock};
use std::time::Duration;
use tokio::time::{Instant, timeout, timeout_at};
use web_base::cluster::{Actor, Cluster, directory, schedules};
use web_base::{Result, Tier};

/// Events of one transaction; their threads are locked meanwhile.
const BATCH_MAX: usize = 512;
/// The same if they are known to need locks.
const LOCKED_MAX: usize = 64;
const BATCH_MIN: usize = 4;
/// Batches shrink on a slow database. A long one would outlast the lease, and make writers of its threads time out.
const BATCH_TIME_MAX: Duration = Duration::from_millis(500);
/// This many older events without a pause are a backlog. Their age alone could be a difference between clocks.
const BACKLOG_EVENTS: usize = 64;
const BACKLOG_MS: i64 = 3_000;
/// In a smaller batch, events make their own reads.
const READ_AHEAD_MIN: usize = 24;
/// One command causes several events, which should share a batch.
const GATHER: Duration = Duration::from_millis(10);
/// Changes of status wait for each other until this long after the last batch, unless another event comes.
const GATHER_STATUSES: Duration = Duration::from_millis(200);
const RENEW: Duration = Duration::from_millis(LEASE_MS as u64 / 3);

/// In debug builds, tests delay each batch by the milliseconds in `TEST_FOLLOWER_LAG_MS`. The lease is not renewed
/// meanwhile, so that limits the delay.
static TEST_LAG: LazyLock<Option<Duration>> = LazyLock::new(|| {
    let lag_ms = std::env::var("TEST_FOLLOWER_LAG_MS").ok().filter(|_| cfg!(debug_assertions))?;
    Some(Duration::from_millis(lag_ms.parse().ok()?).min(RENEW))
});

/// Starts to follow each domain whose lease has expired.
pub(super) async fn take_over(tier: Arc<Tier>) -> Result {
    if !tier.due.has_free_lease(EVENTS) {
        return Ok(());
    }
    take_free_leases(&tier).await
}

/// Starts to follow each domain that this instance adds, without waiting for [`take_over`].
pub(super) async fn follow_new_domains(tier: Arc<Tier>) {
    loop {
        tier.domain_added.notified().await;
        if let Err(problem) = take_free_leases(&tier).await {
            tracing::warn!(%problem, "following a new domain failed, and will be retried");
        }
    }
}

async fn take_free_leases(tier: &Arc<Tier>) -> Result {
    for domain in leases::free(&tier.store, EVENTS).await? {
        let Some((lease, place)) = leases::take(&tier.store, EVENTS, &domain).await? else { continue };
        let follower = Follower { tier: Arc::clone(tier), domain, lease, place, batch_size: BATCH_MAX };
        tier.tasks.spawn(follower.run());
    }
    Ok(())
}

/// An event or a snapshot, and the position after it.
struct Item {
    followed: Followed,
    place: Position,
}

impl Item {
    fn event(&self) -> Option<&Event> {
        if let Followed::Event(event) = &self.followed { Some(event) } else { None }
    }

    fn needs_locks(&self) -> bool {
        self.event().is_none_or(events::needs_locks)
    }

    fn changes_configuration(&self) -> bool {
        self.event().is_none_or(configurations::is_changed_by)
    }
}

/// Cuts a batch so that a change of the configuration does not make the events around it take locks.
fn parts<T>(items: &[T], needs_locks: impl Fn(&T) -> bool) -> Vec<&[T]> {
    let runs = items.chunk_by(|one, next| needs_locks(one) == needs_locks(next));
    runs.flat_map(|run| run.chunks(if needs_locks(&run[0]) { LOCKED_MAX } else { BATCH_MAX })).collect()
}

/// What one transaction stores.
struct Batch<'a> {
    domain: Domain,
    items: &'a [Item],
    /// The resources that the events have changed, unless they are deleted by now.
    changed: Vec<Option<Resource>>,
    /// The position after the events.
    place: Position,
    lag_ms: i64,
    is_backlog: bool,
    patience: Patience,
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
        let _measured = self.tier.state::<ServiceLevels>().register(&self.domain);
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
        self.copy_schedules(&cluster).await?;
        let mut source = cluster.client.follow(&self.domain, self.place.into());
        // Events since the last batch that had room for more.
        let mut unbroken = 0;
        let mut began = Instant::now();
        loop {
            let all = self.next_batch(&mut source, unbroken > 0, began + GATHER_STATUSES).await?;
            if let Some(lag) = *TEST_LAG {
                tokio::time::sleep(lag).await;
            }
            let is_full = all.len() >= self.batch_size.min(BACKLOG_EVENTS);
            unbroken = if is_full { unbroken + all.len() } else { 0 };
            began = Instant::now();
            let mut took = Duration::ZERO;
            if all.len() >= READ_AHEAD_MIN || unbroken > 0 {
                let subjects = events::subjects(all.iter().filter_map(Item::event));
                read_ahead::fill_caches(&self.tier.store, &subjects).await?;
            }
            let parts = parts(&all, Item::needs_locks);
            // The waits of several parts would add up.
            let patience = if parts.len() == 1 { Patience::Short } else { Patience::None };
            for part in parts {
                let batch = self.prepare(&cluster, part, unbroken >= BACKLOG_EVENTS, patience).await?;
                took += transact!(self.tier.store, |tx| self.apply(tx, &batch).boxed().await).await?;
                self.place = batch.place;
            }
            if all.iter().any(|item| item.event().is_none()) {
                self.copy_schedules(&cluster).await?;
            }
            tracing::debug!(events = all.len(), applying = ?took, in_all = ?began.elapsed(), "followed events");
            self.batch_size = batch_size_after(self.batch_size, all.len(), took);
        }
    }

    async fn prepare<'a>(
        &self,
        cluster: &Cluster,
        items: &'a [Item],
        is_unbroken: bool,
        patience: Patience,
    ) -> Result<Batch<'a>> {
        let (mut changed, mut lag_ms) = (Vec::new(), 0);
        for event in items.iter().filter_map(Item::event) {
            lag_ms = lag_ms.max(self.tier.store.now() - event.wall_ms.cast_signed());
            if events::changes_resource(event) {
                changed.push(directory::fetch(cluster, &event.subject));
            }
        }
        Ok(Batch {
            changed: futures::future::try_join_all(changed).await?,
            domain: domains::get(&self.tier.store, &self.domain).await?,
            items,
            place: items.last().map_or(self.place, |last| last.place),
            lag_ms,
            is_backlog: is_unbroken && lag_ms > BACKLOG_MS,
            patience,
        })
    }

    /// Returns the time that the events took. The commit is not counted: a smaller batch would not shorten it.
    async fn apply(&self, tx: &mut Tx, batch: &Batch<'_>) -> Result<Duration> {
        if batch.items.iter().any(Item::needs_locks) {
            tx.require_locks("a snapshot, or a change of a resource")?;
        }
        tx.patience = batch.patience;
        self.lease.advance(tx, &batch.place, batch.lag_ms).await?;
        tx.wake(Topic::Followed(&self.domain));
        for resource in batch.changed.iter().flatten() {
            messages::automations::rules::follow_rename(tx, resource).await?;
            cluster_config::save(tx, resource).await?;
        }
        let began = Instant::now();
        events::lock_ahead(tx, &Vec::from_iter(batch.items.iter().filter_map(Item::event))).await?;
        for Item { followed, .. } in batch.items {
            match followed {
                Followed::Event(event) => events::apply(tx, &batch.domain, (**event).clone()).await?,
                Followed::Picture(whole) => snapshot::apply(tx, &batch.domain, (**whole).clone()).await?,
            }
        }
        if batch.items.iter().any(Item::changes_configuration) {
            workforce::configuration::due::mark(tx, &self.domain).await?;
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

    /// Events keep the schedules up to date, but a snapshot has none, and an earlier release stored none.
    async fn copy_schedules(&self, cluster: &Cluster) -> Result {
        let schedules = schedules::all(cluster, &self.domain).await?;
        let tx = self.tier.store.begin().await?;
        self.lease.advance(&tx, &self.place, 0).await?;
        policies::replace_schedules(&tx, &self.domain, &schedules).await?;
        Ok(tx.commit().await?)
    }

    /// After a restore of the store, before the events that came since its backup.
    async fn mark_gaps(&self) -> Result {
        let store = &self.tier.store;
        let Some(conversations) = restore::unmarked(store, &self.domain).await? else { return Ok(()) };
        for batch in conversations.chunks(LOCKED_MAX) {
            let mut tx = store.begin().await?;
            self.lease.advance(&tx, &self.place, 0).await?;
            for id in batch {
                restore::mark_gap(&mut tx, id).await?;
            }
            tx.commit().await?;
        }
        let mut tx = store.begin().await?;
        restore::finish(&mut tx, &self.domain).await?;
        Ok(tx.commit().await?)
    }

    /// Waits for events, and keeps the lease meanwhile.
    async fn next_batch(
        &self,
        source: &mut Follow,
        is_behind: bool,
        statuses_due: Instant,
    ) -> Result<Vec<Item>> {
        let mut followed = {
            let mut first = std::pin::pin!(source.next());
            loop {
                if let Ok(first) = timeout(RENEW, &mut first).await {
                    break first?;
                }
                self.lease.renew(&self.tier.store, &self.place).await?;
            }
        };
        let (mut batch, mut has_only_statuses) = (Vec::new(), !is_behind);
        loop {
            let item = Item { followed, place: source.place().into() };
            let is_event = item.event().is_some();
            if has_only_statuses && !item.event().is_some_and(events::is_about_status) {
                has_only_statuses = false;
                tokio::time::sleep(GATHER).await;
            }
            batch.push(item);
            if batch.len() >= self.batch_size || !is_event {
                return Ok(batch);
            }
            let next = match has_only_statuses {
                true => timeout_at(statuses_due, source.next()).await.ok(),
                false => source.next().now_or_never(),
            };
            let Some(next) = next else { return Ok(batch) };
            followed = next?;
        }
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
    fn a_batch_is_cut_around_its_events_that_need_locks() {
        for (events, expected) in [
            ("....".to_owned(), vec![4]),
            ("..LL.".to_owned(), vec![2, 2, 1]),
            (".L.L.L".to_owned(), vec![1; 6]),
            (".......L".repeat(4), [7, 1].repeat(4)),
            (".".repeat(80) + &"L".repeat(80), vec![80, 64, 16]),
        ] {
            let parts = parts(events.as_bytes(), |event| *event == b'L');
            assert_eq!(parts.iter().map(|part| part.len()).collect::<Vec<_>>(), expected, "{events}");
        }
    }

    #[test]
    fn a_batch_is_as_large_as_fits_its_time() {
        for (size, count, took_ms, next) in
            [(512, 2, 1, 512), (64, 64, 2_000, 16), (64, 1, 9_000, 4), (4, 4, 1, 8)]
        {
            assert_eq!(batch_size_after(size, count, Duration::from_millis(took_ms)), next, "{took_ms} ms");
        }
    }
}
