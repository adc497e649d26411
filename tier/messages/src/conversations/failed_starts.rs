//! The domains in which this instance keeps failing to store new conversations, although the database takes other writes.

use crate::{Db, Result, Tx};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use store::cache::{Doubt, Memory};

/// Fewer failures in a row, or ones within a shorter time, may be those of one bad moment.
const FAILURES_MIN: u32 = 3;
const LASTING_MS: i64 = 10_000;
/// An instance that is out of service gets no new conversation by which to show that it works again.
const FORGOTTEN_AFTER_MS: i64 = 60_000;

/// Failures without a success in between.
#[derive(Debug, Clone, Copy)]
struct Series {
    count: u32,
    first_at: i64,
    last_at: i64,
}

#[derive(Default)]
struct FailedStarts(Mutex<BTreeMap<String, Series>>);

impl Memory for FailedStarts {
    /// The failures of an outage are not this instance's.
    const FORGOTTEN_AFTER: Option<Doubt> = Some(Doubt::Reconnection);
}

impl FailedStarts {
    fn by_domain(&self) -> MutexGuard<'_, BTreeMap<String, Series>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn add(&self, domain: String, now: i64) {
        let mut by_domain = self.by_domain();
        let series = by_domain.entry(domain).or_insert(Series { count: 0, first_at: now, last_at: now });
        series.count += 1;
        series.last_at = now;
    }
}

/// A domain with a lasting series of failures.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FailingDomain {
    /// Its id.
    pub domain: String,
    /// Whether another instance has stored one of its conversations meanwhile. Then the domain's data is not the cause.
    pub works_elsewhere: bool,
}

/// Takes note of the outcome of a transaction that starts a conversation.
pub(super) fn watch(tx: &Tx, domain: &str) {
    let (starts, now) = (tx.memory::<FailedStarts>(), tx.now());
    let (failed_starts, failed_domain) = (Arc::clone(&starts), domain.to_owned());
    tx.after_failure(move || failed_starts.add(failed_domain, now));
    let domain = domain.to_owned();
    tx.after_commit(move || {
        starts.by_domain().remove(&domain);
    });
}

/// The domains that are failing now. It needs no query while there is none.
pub async fn lasting(db: &Db) -> Result<Vec<FailingDomain>> {
    let all = {
        let starts = db.memory::<FailedStarts>();
        let mut by_domain = starts.by_domain();
        by_domain.retain(|_, series| db.now() - series.last_at < FORGOTTEN_AFTER_MS);
        by_domain.clone()
    };
    let mut failing = Vec::new();
    for (domain, Series { count, first_at, last_at }) in all {
        if count >= FAILURES_MIN && last_at - first_at >= LASTING_MS {
            // Only the later half counts, because clocks differ.
            let since = first_at.midpoint(last_at);
            let sql = "SELECT id FROM conversation WHERE domain = $1 AND ended_at IS NULL AND started_at > $2 LIMIT 1";
            failing.push(FailingDomain { works_elsewhere: db.any(sql, args![domain, since]).await?, domain });
        }
    }
    Ok(failing)
}
