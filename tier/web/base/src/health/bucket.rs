//! Checks the file bucket and reports its outages. Readiness does not depend on it: new files go to the database
//! meanwhile.

use crate::Tier;
use std::time::Duration;
use tokio::time::sleep;

/// Servers charge for each request. These checks also renew the credentials of an idle instance.
const CHECK_EVERY_MS: i64 = 300_000;
const CHECK_AFTER_FAILURE_MS: i64 = 10_000;
/// A shorter outage needs no person.
const ERROR_EVERY_MS: i64 = 300_000;
const LOOK_EVERY: Duration = Duration::from_millis(500);

/// Checks the bucket at the start, periodically, and soon after a request to it has failed.
pub(super) async fn watch(tier: &Tier) {
    let store = &tier.store;
    tier.metrics.bucket_failing(false);
    let Some(bucket) = store.bucket() else { return };
    // Set during an outage.
    let mut reported_at: Option<i64> = None;
    loop {
        let checked_at = store.now();
        let outcome = bucket.check().await;
        tier.metrics.bucket_failing(outcome.is_err());
        match (outcome, reported_at) {
            (Err(cause), None) => {
                tracing::warn!(%cause, "the bucket fails its check");
                reported_at = Some(checked_at);
            }
            (Err(cause), Some(at)) if checked_at - at >= ERROR_EVERY_MS => {
                tracing::error!(%cause, "the bucket still fails: see docs/operate/bucket.md");
                reported_at = Some(checked_at);
            }
            (Ok(()), Some(_)) => {
                tracing::info!(
                    "the bucket works again: `centralita store offload` moves the files of the outage there"
                );
                reported_at = None;
            }
            (Ok(()), None) | (Err(_), Some(_)) => {}
        }
        let interval_ms = || {
            if reported_at.is_some() || bucket.has_failed() { CHECK_AFTER_FAILURE_MS } else { CHECK_EVERY_MS }
        };
        while store.now() < checked_at + interval_ms() {
            sleep(LOOK_EVERY).await;
        }
    }
}
