//! The jobs that post an app's feed to its webhook.

use super::retry;
use crate::apps;
use messages::DAY_MS;
use messages::base::jobs;
use messages::base::jobs::failures::{self, LATE_MS};
use messages::conversations::threads;
use messages::delivery::app_updates::{self, Report};
use messages::delivery::outbox::{Job, Task};
use messages::touchpoints::health::{self, Kind};
use messages::touchpoints::touchpoint_configs;
use outside::Retry;
use web_base::{Result, Tier};

/// Age at which a delivery is given up.
const GIVE_UP_AFTER_MS: i64 = 3 * DAY_MS;
const PAUSE_MAX_MS: i64 = DAY_MS / 24;

/// Posts an entry of a feed. Then it ends the job, puts it back, or gives it up.
pub(crate) async fn deliver(tier: &Tier, job: &mut Job, position: i64) -> Result {
    let (store, touchpoint) = (&tier.store, &job.place.destination);
    let touchpoint_config = touchpoint_configs::get(store, touchpoint).await?.filter(apps::has_webhook);
    let entry = app_updates::after(store, touchpoint, position - 1, 1).await?.pop();
    let Some((touchpoint_config, entry)) =
        touchpoint_config.zip(entry.filter(|entry| entry.position == position))
    else {
        return retry::never(store, job).await;
    };
    let outcome = apps::post(tier, &touchpoint_config, &job.id, entry.clone()).await?;

    let mut tx = store.begin().await?;
    let thread = threads::lock(&tx, &entry.thread).await?;
    health::record(&mut tx, &touchpoint_config, Kind::Send, outcome.as_ref().err());
    let age_ms = tx.now() - job.created_at;
    let was_reported = matches!(job.task, Task::Redeliver(_));
    match outcome {
        Ok(()) => {
            threads::acknowledge(&mut tx, &thread, entry.message.head.number, false).await?;
            jobs::finish(&tx, job).await?;
            if was_reported {
                app_updates::report(&mut tx, &entry.message, Report::Arrived).await?;
            }
        }
        Err(fault) if fault.cause.retry() == Retry::Automatic && age_ms < GIVE_UP_AFTER_MS => {
            let pause_ms = retry::pause_after(&fault, job, PAUSE_MAX_MS);
            let turns_late = !was_reported && age_ms + pause_ms >= LATE_MS;
            if turns_late {
                job.task = Task::Redeliver(position);
            }
            if retry::later(&tx, job, &fault, pause_ms).await? && turns_late {
                app_updates::report(&mut tx, &entry.message, Report::Late(&fault.detail)).await?;
            }
        }
        Err(fault) => {
            job.task = Task::Redeliver(position);
            if failures::give_up(&tx, job, &fault.job_error()).await? {
                app_updates::report(&mut tx, &entry.message, Report::Failed(&fault)).await?;
            }
        }
    }
    Ok(tx.commit().await?)
}
