//! The jobs that fetch customers' files from providers.

use super::retry;
use crate::providers::Opened;
use futures::TryStreamExt;
use messages::DAY_MS;
use messages::base::jobs::{self, failures};
use messages::content::uploads::{Missing, Receiver, Upload};
use messages::conversations::threads;
use messages::delivery::ingest::media;
use messages::delivery::outbox::{Fetch, Job};
use messages::touchpoints::health::{self, Kind};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use outside::{Cause, Download, Fault, Retry};
use web_base::{Result, Tier};

/// Age at which a file is given up. WhatsApp keeps files this long.
const GIVE_UP_AFTER_MS: i64 = 7 * DAY_MS;
/// Age at which a file that the provider has announced, but does not have, counts as gone.
const NOT_READY_MS: i64 = 600_000;
const PAUSE_MAX_MS: i64 = 300_000;

/// The result of one attempt.
enum Outcome {
    Stored(Upload),
    /// The touchpoint does not take it.
    Unwanted(Missing),
    Failed(Fault),
}

/// Fetches a file. Then it ends the job, puts it back, or gives it up.
pub(crate) async fn fetch(tier: &Tier, job: &Job, fetch: &Fetch) -> Result {
    let store = &tier.store;
    let thread = threads::get(store, &job.place.thread.clone().into()).await?;
    let Some(touchpoint_config) = touchpoint_configs::get(store, &thread.touchpoint).await? else {
        let mut tx = store.begin().await?;
        media::settle(&mut tx, &thread.id, fetch, Err(Missing::Lost)).await?;
        jobs::finish(&tx, job).await?;
        return Ok(tx.commit().await?);
    };
    let opened = Opened::of(tier, &touchpoint_config).await?;
    let wanted = media::wanted(store, &thread, fetch).await?;
    let age_ms = store.now() - job.created_at;
    let outcome = match opened.provider.fetch(&wanted.reference).await {
        Ok(download) => receive(tier, &touchpoint_config, &wanted.name, download).await?,
        Err(fault) if is_gone(fault.cause, age_ms) => {
            Outcome::Failed(Fault { cause: Cause::FileGone, ..fault })
        }
        Err(fault) => Outcome::Failed(fault.repeatable()),
    };

    let mut tx = store.begin().await?;
    let (file, fault) = match outcome {
        Outcome::Stored(upload) => (Ok(upload), None),
        Outcome::Unwanted(missing) => (Err(missing), None),
        Outcome::Failed(fault) => (Err(Missing::Lost), Some(opened.redact(fault))),
    };
    health::record(&mut tx, &touchpoint_config, Kind::Fetch, fault.as_ref());
    match fault {
        Some(fault) if may_succeed_later(fault.cause) && age_ms < GIVE_UP_AFTER_MS => {
            retry::later(&tx, job, &fault, retry::pause_after(&fault, job, PAUSE_MAX_MS)).await?;
        }
        Some(fault) => {
            media::settle(&mut tx, &thread.id, fetch, file).await?;
            failures::give_up(&tx, job, &fault.job_error()).await?;
        }
        None => {
            media::settle(&mut tx, &thread.id, fetch, file).await?;
            jobs::finish(&tx, job).await?;
        }
    }
    Ok(tx.commit().await?)
}

fn is_gone(cause: Cause, age_ms: i64) -> bool {
    cause == Cause::BadAddress || cause == Cause::FileNotReady && age_ms >= NOT_READY_MS
}

/// A file also waits for new credentials. Its address, however, is not among the touchpoint's settings.
fn may_succeed_later(cause: Cause) -> bool {
    cause.retry() != Retry::Never && cause != Cause::PrivateAddress
}

async fn receive(
    tier: &Tier,
    touchpoint_config: &TouchpointConfig,
    name: &str,
    mut download: Download,
) -> Result<Outcome> {
    let rules = touchpoint_config.settings.file_rules();
    let bytes_max = rules.bytes_max;
    // The rules may have changed since its message came.
    let Ok(mut receiver) = Receiver::new(&tier.store, rules, name) else {
        return Ok(Outcome::Unwanted(Missing::WrongType));
    };
    let mut size = 0;
    loop {
        let bytes = match download.try_next().await {
            Ok(Some(bytes)) => bytes,
            Ok(None) if size == 0 => return Ok(Outcome::Unwanted(Missing::Empty)),
            Ok(None) => return Ok(Outcome::Stored(receiver.finish().await?)),
            Err(fault) => return Ok(Outcome::Failed(fault)),
        };
        size += bytes.len();
        if size > bytes_max {
            return Ok(Outcome::Unwanted(Missing::TooLarge));
        }
        receiver.write(&bytes).await?;
    }
}
