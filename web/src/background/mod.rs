//! The work that instances share: following the cluster's events, jobs, upkeep.

mod assignments;
mod calls;
mod deeds;
mod errands;
mod events;
mod follower;
mod intake;
mod jobs;
mod listeners;
mod media;
mod picture;
mod requests;
mod retry;
mod sends;
mod sums;
mod unread;
mod warnings;
mod webhooks;

use crate::cluster::directory;
use crate::{Result, Tier};
use messages::jobs::failures;
use messages::outbox::Lane;
use messages::{
    DAY_MS, agent, arrivals, audit, automations, blobs, domains, erasure, facts, guesses, pace, runs,
    sending, silence,
};
use std::sync::Arc;
use std::time::Duration;

pub(crate) fn start(tier: &Arc<Tier>) {
    tier.spawn(crate::health::watch(Arc::clone(tier)));
    tier.spawn(crate::calls::take_over(Arc::clone(tier)));
    for lane in Lane::ALL {
        tier.spawn(jobs::work(Arc::clone(tier), lane));
    }
    repeat(tier, "leases", Duration::from_millis(500), follower::take_over);
    repeat(tier, "listeners", Duration::from_millis(500), listeners::take_over);
    repeat(tier, "runs", Duration::from_millis(200), wake_runs);
    repeat(tier, "figures", Duration::from_secs(2), sample);
    repeat(tier, "failures", Duration::from_secs(10), sample_failures);
    repeat(tier, "files", Duration::from_secs(10), sweep_files);
    repeat(tier, "size", Duration::from_secs(30), measure_store);
    repeat(tier, "silences", Duration::from_secs(5), mark_idle);
    repeat(tier, "snoozes", Duration::from_secs(2), end_snoozes);
    repeat(tier, "time-outs", Duration::from_secs(5), time_out);
    repeat(tier, "thresholds", Duration::from_secs(2), watch_thresholds);
    repeat(tier, "words", Duration::from_secs(2), index_words);
    repeat(tier, "sums", Duration::from_secs(2), sums::keep);
    repeat(tier, "report mails", Duration::from_secs(5), crate::report_mails::mail_due);
    repeat(tier, "lines", Duration::from_secs(10), watch_lines);
    repeat(tier, "domains", Duration::from_secs(30), find_domains);
    repeat(tier, "retention", Duration::from_secs(600), expire);
}

fn repeat<F: Future<Output = Result> + Send + 'static>(
    tier: &Arc<Tier>,
    task: &'static str,
    pause: Duration,
    work: fn(Arc<Tier>) -> F,
) {
    let own = Arc::clone(tier);
    tier.spawn(async move {
        loop {
            if let Err(problem) = work(Arc::clone(&own)).await {
                tracing::warn!(task, %problem, "upkeep failed, and will be retried");
            }
            tokio::time::sleep(pause).await;
        }
    });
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
    while agent::mark_idle(&tier.store, at).await? {}
    Ok(())
}

async fn end_snoozes(tier: Arc<Tier>) -> Result {
    while messages::snoozes::wake_due(&tier.store).await? {}
    Ok(())
}

async fn time_out(tier: Arc<Tier>) -> Result {
    Ok(messages::time_outs::enforce(&tier.store).await?)
}

async fn watch_thresholds(tier: Arc<Tier>) -> Result {
    Ok(automations::watches::look(&tier.store).await?)
}

/// Older conversations get their turn when no newer one is due.
async fn index_words(tier: Arc<Tier>) -> Result {
    use messages::word_index::{carry_out_change, index_due};
    while index_due(&tier.store).await? || carry_out_change(&tier.store).await? {}
    Ok(())
}

async fn wake_runs(tier: Arc<Tier>) -> Result {
    while runs::wake_due(&tier.store).await? {}
    Ok(())
}

async fn watch_lines(tier: Arc<Tier>) -> Result {
    silence::report(&tier.store).await?;
    Ok(silence::queue_checks(&tier.store).await?)
}

async fn find_domains(tier: Arc<Tier>) -> Result {
    for (account, _) in domains::accounts(&tier.store).await? {
        directory::sync_domains(&tier, &account).await?;
    }
    Ok(())
}

async fn expire(tier: Arc<Tier>) -> Result {
    audit::expire(&tier.store).await?;
    guesses::expire(&tier.store).await?;
    failures::expire(&tier.store).await?;
    sending::expire(&tier.store).await?;
    arrivals::expire(&tier.store).await?;
    pace::expire(&tier.store).await?;
    messages::set_aside::expire(&tier.store).await?;
    automations::expire(&tier.store).await?;
    for (account, _) in domains::accounts(&tier.store).await? {
        for domain in domains::list(&tier.store, &account).await? {
            let (store, settings) = (&tier.store, &domain.settings);
            let before = |days: u16| (days > 0).then(|| store.now() - i64::from(days) * DAY_MS);
            if let Some(before) = before(settings.retention_days) {
                while erasure::expire(store, &domain.id, before).await? {}
            }
            if let Some(before) = before(settings.facts_retention_days) {
                while facts::expire(store, &domain.id, before).await? {}
            }
        }
    }
    Ok(())
}
