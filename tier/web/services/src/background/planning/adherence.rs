//! Compares the days that are due with their forecasts and schedules, for the reports.

use std::sync::Arc;
use web_base::{Result, Tier};
use workforce::adherence::{counting, due};

/// Counts one day at a time. A day that fails is put off, so the next round reaches the others.
pub(crate) async fn count_due(tier: Arc<Tier>) -> Result {
    let mut previous_domain = String::new();
    while tier.due.has(|due| due.has_adherence) {
        tier.load.yield_to_conversations().await;
        let Some(day) = due::take(&tier.store, &previous_domain).await? else { break };
        counting::count(&tier.store, &day).await?;
        previous_domain = day.domain;
    }
    Ok(())
}
