//! The work that instances share: following the cluster's events, jobs, maintenance.

mod cases;
mod events;
mod follower;
pub mod jobs;
mod listeners;
pub mod planning;
mod report_aggregates;
pub mod report_mails;
mod service_levels;
#[cfg(debug_assertions)]
pub mod settle;
mod snapshot;

use futures::FutureExt;
use messages::accounts::audit;
use messages::accounts::domains::Domain;
use messages::automations::rules;
use messages::base::due_work::DueWork;
use messages::base::jobs::failures;
use messages::conversations::agent_actions;
use messages::delivery::outbox::Lane;
use messages::delivery::{sending, stored_webhooks};
use messages::maintenance::erasure;
use messages::reporting::facts;
use messages::self_service::runs;
use messages::staff::login_attempts;
use messages::touchpoints::{provider_watch, rate_limits};
use messages::{DAY_MS, Store, blobs};
use service_levels::ServiceLevels;
use std::sync::Arc;
use std::time::Duration;
use web_base::cluster::directory;
use web_base::tasks::periodic_tasks::{
    clean_up, clean_up_accounts, clean_up_domains, repeat, repeat_with_extra_pause,
};
use web_base::tasks::{due, periodic_tasks};
use web_base::{Result, Tier};

/// With this many conversations in a round, indexing pauses for longer, so that more messages share its statements.
const BUSY_INDEX_QUEUE: usize = 10;
const BUSY_INDEX_PAUSE: Duration = Duration::from_secs(8);
const INDEX_RETRY_PAUSE: Duration = Duration::from_secs(60);

pub fn start(tier: &Arc<Tier>) {
    // These have metrics, which must exist before their first use.
    tier.state::<crate::reporting_api::Exports>();
    tier.state::<crate::live::Publishers>();
    tier.state::<crate::bots::Bots>();
    tier.state::<crate::knowledge::Knowledge>();
    tier.state::<ServiceLevels>().export();
    for lane in Lane::ALL {
        tier.spawn(jobs::workers::work(Arc::clone(tier), lane));
    }
    planning::start(tier);
    quality_reviews::start_counting();
    tier.spawn(follower::follow_new_domains(Arc::clone(tier)));
    tier.spawn(build_indexes(Arc::clone(tier)));
    repeat(tier, "caches", Duration::from_secs(1), refresh_caches);
    repeat(tier, due::TASK, due::LOOK_EVERY, due::look);
    repeat_with_extra_pause(tier, "successes", Duration::from_secs(1), save_successes);
    repeat(tier, "leases", Duration::from_millis(500), follower::take_over);
    let running = Arc::new(listeners::Listeners::default());
    repeat(tier, "listeners", Duration::from_millis(500), move |tier| {
        listeners::take_over(tier, Arc::clone(&running))
    });
    repeat(tier, "runs", Duration::from_millis(200), wake_runs);
    repeat(tier, "figures", Duration::from_secs(2), sample);
    repeat(tier, "failures", Duration::from_secs(10), sample_failures);
    repeat(tier, "service levels", Duration::from_secs(15), service_levels::measure);
    repeat(tier, "files", Duration::from_secs(10), sweep_files);
    repeat(tier, "size", Duration::from_secs(30), measure_store);
    repeat(tier, "silences", Duration::from_secs(5), mark_idle);
    repeat(tier, "snoozes", Duration::from_secs(2), end_snoozes);
    cases::start(tier);
    repeat(tier, "group mappings", due::LOOK_EVERY, apply_group_mappings);
    repeat(tier, "configurations", Duration::from_secs(1), planning::configurations::record_due);
    repeat(tier, "adherence", Duration::from_secs(1), planning::adherence::count_due);
    repeat(tier, "embeddings", Duration::from_secs(1), crate::knowledge::indexes::embed_due);
    repeat(tier, "knowledge counts", Duration::from_secs(15), crate::knowledge::insights::save_all);
    repeat(tier, "time-outs", Duration::from_secs(5), time_out);
    repeat(tier, "thresholds", Duration::from_secs(2), watch_thresholds);
    repeat_with_extra_pause(tier, "words", Duration::from_secs(2), index_words);
    tier.activity.mark_continuous(report_aggregates::TASK);
    repeat(tier, report_aggregates::TASK, Duration::from_secs(2), report_aggregates::keep);
    repeat(tier, "report mails", Duration::from_secs(5), report_mails::mail_due);
    repeat(tier, "lines", Duration::from_secs(10), watch_lines);
    repeat(tier, "checks", Duration::from_secs(10), queue_checks);
    repeat(tier, "domains", Duration::from_secs(30), find_domains);
    expire(tier);
}

/// After an upgrade of a large store.
async fn build_indexes(tier: Arc<Tier>) {
    loop {
        match tier.store.build_indexes().await {
            Ok(true) => return,
            Ok(false) => {}
            Err(error) => tracing::warn!(%error, "an index was not built, and will be tried again"),
        }
        tokio::time::sleep(INDEX_RETRY_PAUSE).await;
    }
}

async fn refresh_caches(tier: Arc<Tier>) -> Result {
    Ok(messages::refresh_caches(&tier.store).await?)
}

async fn save_successes(tier: Arc<Tier>) -> Result<Duration> {
    let saved = messages::touchpoints::health::save_successes(&tier.store).await?;
    // With steady traffic, other instances see the successes a few seconds late.
    Ok(Duration::from_millis(250) * saved.saturating_sub(2).min(16) as u32)
}

async fn sample(tier: Arc<Tier>) -> Result {
    tier.metrics.sample(&tier.store).await
}

async fn sample_failures(tier: Arc<Tier>) -> Result {
    tier.metrics.sample_failures(&tier.store).await?;
    tier.metrics.sample_health(&tier.store).await
}

async fn sweep_files(tier: Arc<Tier>) -> Result {
    while blobs::sweep(&tier.store).await? {}
    Ok(())
}

async fn measure_store(tier: Arc<Tier>) -> Result {
    tier.metrics.store_size(tier.store.size_bytes().await?);
    Ok(())
}

async fn mark_idle(tier: Arc<Tier>) -> Result {
    let at = tier.store.now();
    while agent_actions::mark_idle(&tier.store, at).await? {}
    Ok(())
}

async fn end_snoozes(tier: Arc<Tier>) -> Result {
    while tier.due.has(|due| due.has_snoozes)
        && messages::conversations::snoozes::wake_due(&tier.store).await?
    {}
    Ok(())
}

async fn apply_group_mappings(tier: Arc<Tier>) -> Result {
    while tier.due.has(|due| due.has_mappings) && crate::people::provisioning::apply_due(&tier).await? {
        tier.load.yield_to_conversations().await;
    }
    Ok(())
}

async fn time_out(tier: Arc<Tier>) -> Result {
    Ok(messages::conversations::inactivity_timeouts::enforce(&tier.store).await?)
}

async fn watch_thresholds(tier: Arc<Tier>) -> Result {
    Ok(rules::time_triggers::look(&tier.store).await?)
}

/// Older conversations get their turn when no newer one is due.
async fn index_words(tier: Arc<Tier>) -> Result<Duration> {
    use messages::lists::word_index::{carry_out_change, index_due};
    let queued = messages::lists::index_queue::length(&tier.store);
    let mut has_more = queued > 0 || tier.due.has(|due| due.has_words);
    while has_more {
        tier.load.yield_to_conversations().await;
        has_more = index_due(&tier.store).await? || carry_out_change(&tier.store).await?;
    }
    Ok(if queued >= BUSY_INDEX_QUEUE { BUSY_INDEX_PAUSE } else { Duration::ZERO })
}

async fn wake_runs(tier: Arc<Tier>) -> Result {
    let is_due = |due: &DueWork| due.next_run_at.is_some_and(|at| at <= tier.store.now());
    while tier.due.has(is_due) && runs::wake_due(&tier.store).await? {}
    Ok(())
}

async fn watch_lines(tier: Arc<Tier>) -> Result {
    Ok(provider_watch::report(&tier.store).await?)
}

async fn queue_checks(tier: Arc<Tier>) -> Result {
    Ok(provider_watch::queue_checks(&tier.store).await?)
}

/// A failure in one account does not stop the others.
async fn find_domains(tier: Arc<Tier>) -> Result {
    let mut outcome = Ok(());
    for account in periodic_tasks::covered_accounts(&tier.store).await? {
        outcome = outcome.and(directory::sync_domains(&tier, &account).await.map(drop));
    }
    outcome
}

/// Starts the clean-ups, each as a task of its own.
fn expire(tier: &Arc<Tier>) {
    clean_up(tier, "old commit times", |store| store.expire_last_commits().boxed());
    clean_up(tier, "old audit entries", |store| audit::expire(store).boxed());
    clean_up(tier, "old changes", |store| messages::change_feed::expire(store).boxed());
    clean_up(tier, "old sign-in attempts", |store| login_attempts::expire(store).boxed());
    clean_up(tier, "old failures", |store| failures::expire(store).boxed());
    clean_up(tier, "old statuses", |store| sending::expire(store).boxed());
    clean_up(tier, "old webhooks", |store| stored_webhooks::expire(store).boxed());
    clean_up(tier, "old send rates", |store| rate_limits::expire(store).boxed());
    clean_up(tier, "old round trips", |store| messages::touchpoints::test_messages::expire(store).boxed());
    clean_up(tier, "old messages set aside", |store| messages::delivery::set_aside::expire(store).boxed());
    clean_up(tier, "old rule runs", |store| rules::expire(store).boxed());
    clean_up(tier, "old planning jobs", |store| workforce::jobs::expire(store).boxed());
    clean_up_domains(tier, "retention", expire_conversations);
    clean_up_domains(tier, "retention of recordings", expire_recordings);
    clean_up_domains(tier, "retention of facts", expire_facts);
    clean_up_domains(tier, "old knowledge counts and questions", crate::knowledge::insights::expire);
    clean_up_domains(tier, "old forecasts", expire_forecasts);
    clean_up_domains(tier, "old schedules", expire_schedules);
    clean_up_domains(tier, "old leave and swaps", expire_requests);
    clean_up_accounts(tier, "retention of contacts", expire_contacts);
}

/// The time before which data is deleted. With 0 days it is kept.
fn cut_off(store: &Store, days: u16) -> Option<i64> {
    (days > 0).then(|| store.now() - i64::from(days) * DAY_MS)
}

async fn expire_conversations(store: Store, domain: Domain) -> Result {
    if let Some(before) = cut_off(&store, domain.settings.retention_days) {
        while erasure::expire(&store, &domain.id, before).await? {}
    }
    Ok(())
}

async fn expire_recordings(store: Store, domain: Domain) -> Result {
    use messages::voice::recordings::{live, removal, settings};
    let settings = settings::get(&store, &domain.id).await?;
    while live::finish_orphans(&store, &domain.id).await? {}
    if let Some(before) = cut_off(&store, settings.retention_days) {
        while removal::expire(&store, &domain.id, before).await? {}
    }
    Ok(())
}

async fn expire_contacts(store: Store, account: String) -> Result {
    while messages::maintenance::contact_retention::expire(&store, &account).await? {}
    Ok(())
}

async fn expire_forecasts(store: Store, domain: Domain) -> Result {
    Ok(workforce::forecasts::expire(&store, &domain).await?)
}

async fn expire_schedules(store: Store, domain: Domain) -> Result {
    Ok(workforce::schedules::expire(&store, &domain).await?)
}

async fn expire_requests(store: Store, domain: Domain) -> Result {
    Ok(workforce::requests::expire(&store, &domain).await?)
}

async fn expire_facts(store: Store, domain: Domain) -> Result {
    if let Some(before) = cut_off(&store, domain.settings.facts_retention_days) {
        while facts::expire(&store, &domain.id, before).await? {}
        while messages::quality::erasure::expire(&store, &domain.id, before).await? {}
        workforce::configuration::expire(&store, &domain.id, before).await?;
    }
    Ok(())
}
