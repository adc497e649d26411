//! The periodic tasks of cases.

mod notices;

use futures::FutureExt;
use messages::Store;
use messages::accounts::domains::Domain;
use messages::cases::{backfill, bulk, check, recalculation, timers};
use messages::maintenance::removed_cases;
use messages::reporting::facts::backlog_hours;
use std::sync::Arc;
use std::time::Duration;
use web_base::tasks::periodic_tasks::{self, clean_up, clean_up_domains, repeat};
use web_base::{Result, Tier};

pub(super) fn start(tier: &Arc<Tier>) {
    let (second, half_minute) = (Duration::from_secs(1), Duration::from_secs(30));
    repeat(tier, "case timers", second, fire_timers);
    repeat(tier, "deadlines", second, recalculate_deadlines);
    repeat(tier, "earlier cases", second, backfill);
    repeat(tier, "bulk changes", second, change_in_bulk);
    repeat(tier, "case owners", half_minute, check_owners);
    repeat(tier, "case places", half_minute, check_places);
    repeat(tier, "backlog history", half_minute, count_backlog);
    repeat(tier, "notices", second, notices::send_due);
    clean_up(tier, "old bulk changes", |store| bulk::expire(store).boxed());
    clean_up_domains(tier, "spam and deleted cases", erase_removed);
}

async fn fire_timers(tier: Arc<Tier>) -> Result {
    while tier.due.has(|due| due.has_case_timers) && timers::fire_due(&tier.store).await? {}
    Ok(())
}

async fn recalculate_deadlines(tier: Arc<Tier>) -> Result {
    while tier.due.has(|due| due.has_recalculations) && recalculation::advance(&tier.store).await? {
        tier.load.yield_to_conversations().await;
    }
    Ok(())
}

async fn backfill(tier: Arc<Tier>) -> Result {
    while tier.due.has(|due| due.lacks_cases) && backfill::advance(&tier.store).await? {
        tier.load.yield_to_conversations().await;
    }
    Ok(())
}

async fn change_in_bulk(tier: Arc<Tier>) -> Result {
    while tier.due.has(|due| due.has_bulk_changes) && bulk::advance(&tier.store, &tier.url).await? {
        tier.load.yield_to_conversations().await;
    }
    Ok(())
}

async fn check_owners(tier: Arc<Tier>) -> Result {
    Ok(check::check_owners(&tier.store).await.map(drop)?)
}

/// A failure in one domain does not stop the others.
async fn check_places(tier: Arc<Tier>) -> Result {
    let mut outcome = Ok(());
    for domain in check::due_domains(&tier.store).await?.iter().filter(|id| periodic_tasks::covers(id)) {
        tier.load.yield_to_conversations().await;
        if check::claim(&tier.store, domain).await? {
            outcome = outcome.and(check::check_domain(&tier.store, domain).await.map(drop));
        }
    }
    Ok(outcome?)
}

async fn count_backlog(tier: Arc<Tier>) -> Result {
    for domain in
        backlog_hours::due_domains(&tier.store).await?.iter().filter(|id| periodic_tasks::covers(id))
    {
        tier.load.yield_to_conversations().await;
        backlog_hours::count(&tier.store, domain).await?;
    }
    Ok(())
}

async fn erase_removed(store: Store, domain: Domain) -> Result {
    while removed_cases::expire(&store, &domain.id).await? {}
    Ok(())
}
