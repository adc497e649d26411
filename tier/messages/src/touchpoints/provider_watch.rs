//! Detects provider failures that no failed request shows: an expired token, and webhooks that stop arriving.

use crate::base::jobs;
use crate::delivery::outbox::Task;
use crate::touchpoints::health::{self, Kind};
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::{Result, Store, Tx, Write};
use outside::{Cause, Fault};

const HOUR_MS: i64 = 3_600_000;
/// A provider reports on each message well within this time.
const REPORT_MAX_MS: i64 = 900_000;

/// Records at the commit that a provider has taken a message, and so owes a webhook.
pub(crate) fn expect_webhook(tx: &mut Tx, touchpoint: &str, left_at: i64) {
    let row = values![touchpoint, direction = "in", awaited_since = left_at];
    let upsert = Write::insert("health", row)
        .on_conflict_update("touchpoint, direction", &["awaited_since"])
        .only_if("COALESCE(health.awaited_since, 0) <= COALESCE(health.succeeded_at, 0)");
    tx.write_last(format!("health {touchpoint}"), move |tx| Box::pin(upsert.run(tx)));
}

record! {
    pub struct WebhookTimes { succeeded_at: Option<i64>, awaited_since: Option<i64> }
}

fn judge(
    config: &TouchpointConfig,
    WebhookTimes { succeeded_at, awaited_since }: &WebhookTimes,
    now: i64,
) -> Option<Fault> {
    if awaited_since > succeeded_at && awaited_since.is_some_and(|since| since + REPORT_MAX_MS <= now) {
        return Some(Cause::Silent.with("the provider takes messages, and reports on none"));
    }
    let (silent_ms, silence_ms) = (now - (*succeeded_at)?, config.line().silence_ms?);
    (silent_ms >= silence_ms)
        .then(|| Cause::Silent.with(format!("no webhook for {} hours", silent_ms / HOUR_MS)))
}

/// Gives a lasting failure to each touchpoint whose webhooks have fallen silent.
pub async fn report(store: &Store) -> Result {
    let sql = format!(
        "SELECT {}, h.succeeded_at, h.awaited_since FROM entrance e
        JOIN health h ON h.touchpoint = e.touchpoint AND h.direction = 'in' AND h.is_lasting = 0
        WHERE e.touchpoint IN (SELECT touchpoint FROM line) AND COALESCE(h.succeeded_at, 0) <= $1",
        TouchpointConfig::columns("e")
    );
    for (config, times) in
        store.all::<(TouchpointConfig, WebhookTimes)>(&sql, args![store.now() - REPORT_MAX_MS]).await?
    {
        let Some(fault) = judge(&config, &times, store.now()) else { continue };
        let mut tx = store.begin().await?;
        health::record(&mut tx, &config, Kind::Receive, Some(&fault));
        tx.commit().await?;
    }
    Ok(())
}

/// Queues a test of each touchpoint's credentials, once an hour.
pub async fn queue_checks(store: &Store) -> Result {
    let due = "touchpoint IN (SELECT touchpoint FROM line) AND COALESCE(checked_at, 0) <= $1";
    let before = store.now() - HOUR_MS;
    for touchpoint in
        store.all::<String>(&format!("SELECT touchpoint FROM entrance WHERE {due}"), args![before]).await?
    {
        let mut tx = store.begin().await?;
        let sql = format!(
            "UPDATE entrance SET checked_at = $2 WHERE {due} AND touchpoint = $3 RETURNING touchpoint"
        );
        if !tx.all_uncached::<String>(&sql, args![before, tx.now(), touchpoint]).await?.is_empty()
            && let Some(config) = touchpoint_configs::get(&tx, &touchpoint).await?
        {
            jobs::push(&mut tx, &Task::Check.place_at(&config), &Task::Check, None).await?;
        }
        tx.commit().await?;
    }
    Ok(())
}
