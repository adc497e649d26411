//! Publishes the snapshots of each watched domain, at an interval that adapts to their cost.

use super::snapshot::{Selection, Snapshot};
use super::snapshot_builder::SnapshotBuilder;
use super::viewer_filter::ViewerFilter;
use messages::accounts::domains::Domain;
use messages::base::signals::Topic;
use opentelemetry::metrics::Histogram;
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;
use tokio::sync::{Notify, watch};
use tokio::time::{Instant, sleep};
use web_base::{Problem, Result, Tier};

/// The pause after a snapshot is a multiple of the time that it took, within these bounds.
const PAUSE_MIN: Duration = Duration::from_secs(1);
const PAUSE_MAX: Duration = Duration::from_secs(5);
const PAUSE_FACTOR: u32 = 10;
/// A nudge shortens the pause to this part of it.
const NUDGED_PART: u32 = 5;
/// The time for the store to follow the change behind a nudge.
const SETTLING: Duration = Duration::from_millis(40);
const COMPUTATION_BOUNDS_S: [f64; 9] = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 5.0];

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// What the viewers currently ask of a publisher's task.
#[derive(Default)]
struct Demand {
    selections: Mutex<Vec<Weak<Selection>>>,
    nudges: Notify,
}

impl Demand {
    fn add(&self, selection: Selection) -> Arc<Selection> {
        let selection = Arc::new(selection);
        let mut selections = lock(&self.selections);
        selections.retain(|selection| selection.strong_count() > 0);
        selections.push(Arc::downgrade(&selection));
        self.nudges.notify_one();
        selection
    }

    fn present(&self) -> Vec<Arc<Selection>> {
        lock(&self.selections).iter().filter_map(Weak::upgrade).collect()
    }
}

/// Its viewers hold it, and its task ends with the last of them.
struct Publisher {
    demand: Arc<Demand>,
    snapshots: watch::Receiver<Arc<Snapshot>>,
}

pub struct Publishers {
    by_domain: Mutex<HashMap<String, Weak<Publisher>>>,
    computation: Histogram<f64>,
}

impl Default for Publishers {
    fn default() -> Self {
        let computation = opentelemetry::global::meter("centralita")
            .f64_histogram("centralita.live.computation")
            .with_unit("s")
            .with_description("Time of one snapshot of a domain, for all who watch its live view.")
            .with_boundaries(COMPUTATION_BOUNDS_S.into())
            .build();
        Self { by_domain: Mutex::default(), computation }
    }
}

impl Publishers {
    /// Brings a domain's next snapshot forward, if it has viewers.
    pub fn nudge(&self, domain: &str) {
        if let Some(publisher) = lock(&self.by_domain).get(domain).and_then(Weak::upgrade) {
            publisher.demand.nudges.notify_one();
        }
    }
}

/// One viewer's subscription to a publisher.
pub struct Watch {
    publisher: Arc<Publisher>,
    snapshots: watch::Receiver<Arc<Snapshot>>,
    selection: Arc<Selection>,
}

impl Watch {
    pub fn begin(tier: &Arc<Tier>, domain: &Domain, selection: Selection) -> Self {
        let mut publishers = lock(&tier.state::<Publishers>().by_domain);
        publishers.retain(|_, publisher| publisher.strong_count() > 0);
        let publisher = publishers.get(&domain.id).and_then(Weak::upgrade).unwrap_or_else(|| {
            let (sender, snapshots) = watch::channel(Arc::default());
            let demand = Arc::new(Demand::default());
            tier.spawn(keep(Arc::clone(tier), domain.clone(), Arc::clone(&demand), sender));
            Arc::new(Publisher { demand, snapshots })
        });
        publishers.insert(domain.id.clone(), Arc::downgrade(&publisher));
        Self { snapshots: publisher.snapshots.clone(), selection: publisher.demand.add(selection), publisher }
    }

    pub fn change(&mut self, selection: Selection) {
        self.selection = self.publisher.demand.add(selection);
        self.snapshots.mark_changed();
    }

    /// Waits for the viewer's part of the newest snapshot. A slow reader skips some. Safe to cancel.
    pub async fn next(&mut self) -> Result<ViewerFilter> {
        loop {
            self.snapshots.changed().await.map_err(|_| Problem::unavailable("the live view has stopped"))?;
            if let Some(viewer_filter) =
                ViewerFilter::of(&self.snapshots.borrow_and_update(), &self.selection)
            {
                return Ok(viewer_filter);
            }
        }
    }
}

/// While the store is down no snapshot is published, and pages show the age of their last one.
async fn keep(tier: Arc<Tier>, domain: Domain, demand: Arc<Demand>, snapshots: watch::Sender<Arc<Snapshot>>) {
    let mut directory = tier.store.subscribe_direct(Topic::Directory(&domain.id));
    let mut builder = SnapshotBuilder::new(Arc::clone(&tier), domain.clone());
    let mut restored_at = tier.store.restored_at();
    while !snapshots.is_closed() {
        // Its running totals include what a restore has lost.
        if restored_at != tier.store.restored_at() {
            restored_at = tier.store.restored_at();
            builder = SnapshotBuilder::new(Arc::clone(&tier), domain.clone());
        }
        let began = Instant::now();
        let former = Arc::clone(&snapshots.borrow());
        match builder.build(&former, &demand.present()).await {
            Ok(snapshot) => drop(snapshots.send_replace(Arc::new(snapshot))),
            Err(problem) => tracing::debug!(%problem, "the live view has no new snapshot"),
        }
        tier.state::<Publishers>().computation.record(began.elapsed().as_secs_f64(), &[]);
        let pause = (began.elapsed() * PAUSE_FACTOR).clamp(PAUSE_MIN, PAUSE_MAX);
        let least = pause / NUDGED_PART;
        sleep(least).await;
        tokio::select! {
            () = sleep(pause - least) => {}
            () = demand.nudges.notified() => sleep(SETTLING).await,
            () = directory.next() => {}
        }
    }
}
