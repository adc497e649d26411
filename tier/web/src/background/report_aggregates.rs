//! The task that keeps the aggregates of reports up to date. One instance at a time holds its lease.

use crate::{Result, Tier};
use messages::Store;
use messages::accounts::domains;
use messages::leases::{self, LEASE_MS, Lease};
use opentelemetry::metrics::Gauge;
use reports::aggregates::{self, Progress};
use std::sync::{Arc, LazyLock};
use std::time::Duration;
use tokio::time::{Instant, sleep};

const KIND: &str = "sums";
/// The lease is about all domains.
const SUBJECT: &str = "";
/// The pause after a round that finds the aggregates current, and between checks of another instance's lease.
const PAUSE: Duration = Duration::from_secs(2);
/// A round reads all facts of the current hour. With many of them, the figures age instead of the job taking a core.
const REST_PER_WORK: u32 = 4;
const PAUSE_MAX: Duration = Duration::from_secs(30);

static AGE: LazyLock<Gauge<f64>> = LazyLock::new(|| {
    opentelemetry::global::meter("centralita")
        .f64_gauge("centralita.report.sums.age")
        .with_unit("s")
        .with_description("Age of the reports' figures, in the domain where they are oldest.")
        .build()
});

/// Waits for the lease and works under it. It returns only with a failure.
pub(super) async fn keep(tier: Arc<Tier>) -> Result {
    let store = &tier.store;
    let tx = store.begin().await?;
    leases::add(&tx, KIND, SUBJECT).await?;
    tx.commit().await?;
    loop {
        if !leases::free(store, KIND).await?.is_empty()
            && let Some((lease, ())) = leases::take(store, KIND, SUBJECT).await?
        {
            match work(store, &lease).await {
                // Another instance continues.
                Err(messages::Error::Conflict(_)) => {}
                failed => failed?,
            }
        }
        measure_age(store).await?;
        sleep(PAUSE).await;
    }
}

async fn work(store: &Store, lease: &Lease) -> messages::Result {
    tokio::try_join!(hold(store, lease), make_rounds(store)).map(drop)
}

async fn hold(store: &Store, lease: &Lease) -> messages::Result {
    loop {
        sleep(Duration::from_millis(LEASE_MS as u64 / 3)).await;
        lease.renew(store, &()).await?;
    }
}

/// Gives each domain a round in turn, so that one that is rebuilt holds up no other.
async fn make_rounds(store: &Store) -> messages::Result {
    loop {
        let (began, mut is_behind) = (Instant::now(), false);
        for (account, _) in domains::accounts(store).await? {
            for domain in domains::list(store, &account).await? {
                match aggregates::advance(store, &domain.id).await {
                    Ok(progress) => is_behind |= progress == Progress::Behind,
                    Err(problem) => {
                        tracing::warn!(domain = domain.id, %problem, "sums failed, and will be retried")
                    }
                }
            }
        }
        measure_age(store).await?;
        if !is_behind {
            sleep((began.elapsed() * REST_PER_WORK).clamp(PAUSE, PAUSE_MAX)).await;
        }
    }
}

async fn measure_age(store: &Store) -> messages::Result {
    AGE.record(aggregates::age_ms(store).await? as f64 / 1_000.0, &[]);
    Ok(())
}
