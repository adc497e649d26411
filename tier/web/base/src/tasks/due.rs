//! Looks twice a second for work that has fallen due. The periodic tasks ask here before they ask the store.

use crate::{Result, Tier};
use messages::base::due_work::{self, DueWork};
use messages::base::jobs;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

pub const TASK: &str = "due work";
pub const LOOK_EVERY: Duration = Duration::from_millis(jobs::throttle::LOOK_AHEAD_MS.cast_unsigned());

/// The outcome of the last look; `None` before the first, and if it has failed.
#[derive(Default)]
pub struct Due(Mutex<Option<DueWork>>);

impl Due {
    /// Whether some work may be due.
    pub fn has(&self, is_due: impl FnOnce(&DueWork) -> bool) -> bool {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).as_ref().is_none_or(is_due)
    }

    /// Whether a lease of a kind may be free.
    pub fn has_free_lease(&self, kind: &str) -> bool {
        self.has(|due| due.free_leases.iter().any(|free| free == kind))
    }
}

pub async fn look(tier: Arc<Tier>) -> Result {
    let due = due_work::read(&tier.store).await;
    due.iter().flat_map(|due| &due.lanes).for_each(|lane| jobs::wake_due(&tier.store, lane.word()));
    due.iter().for_each(|due| tier.metrics.due_work(due));
    *tier.due.0.lock().unwrap_or_else(PoisonError::into_inner) = due.as_ref().ok().cloned();
    Ok(due.map(drop)?)
}
