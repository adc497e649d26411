//! The background job that keeps all domains' aggregates up to date. While there is work, one instance holds its lease.

use super::refresh::{Progress, advance};
use super::survey::Survey;
use messages::leases::{self, LEASE_MS, Lease};
use messages::{Error, Result, Store};
use std::time::Duration;
use tokio::time::{Instant, sleep};

const KIND: &str = "sums";
/// The lease is about all domains.
const SUBJECT: &str = "";
const PAUSE_MIN: Duration = Duration::from_secs(2);
const PAUSE_MAX: Duration = Duration::from_secs(30);
const REST_PER_WORK: u32 = 4;
/// A round reads all facts of each changed minute. In a large centre, rarer rounds read each fact fewer times.
const REST_PER_FACT: Duration = Duration::from_micros(200);
/// A round that reads this many facts is a sign of steady traffic.
const STEADY_FACTS: usize = 200;
/// A round costs about 25 statements however little has changed, so with steady traffic more messages share one.
const STEADY_PAUSE_MIN: Duration = Duration::from_secs(6);

/// Runs until a failure. `record_age` gets the age of the oldest aggregates, in milliseconds.
pub async fn keep_up(store: &Store, record_age: fn(i64)) -> Result {
    let tx = store.begin().await?;
    leases::add(&tx, KIND, SUBJECT).await?;
    tx.commit().await?;
    loop {
        let domains = busy_domains(store, record_age).await?;
        if !domains.is_empty()
            && !leases::free(store, KIND).await?.is_empty()
            && let Some((lease, ())) = leases::take(store, KIND, SUBJECT).await?
        {
            let outcome = tokio::select! {
                lost = hold(store, &lease) => lost,
                done = make_rounds(store, domains, record_age) => done,
            };
            match outcome {
                Ok(()) => lease.release(store).await?,
                // Another instance continues.
                Err(Error::Conflict(_)) => {}
                Err(error) => return Err(error),
            }
        }
        sleep(PAUSE_MIN).await;
    }
}

async fn busy_domains(store: &Store, record_age: fn(i64)) -> Result<Vec<String>> {
    let survey = Survey::take(store).await?;
    record_age(survey.age_ms);
    Ok(survey.busy)
}

async fn hold(store: &Store, lease: &Lease) -> Result {
    loop {
        sleep(Duration::from_millis(LEASE_MS as u64 / 3)).await;
        lease.renew(store, &()).await?;
    }
}

fn pause_after(work: Duration, facts_read: usize) -> Duration {
    let shortest = if facts_read < STEADY_FACTS { PAUSE_MIN } else { STEADY_PAUSE_MIN };
    let of_facts = REST_PER_FACT.saturating_mul(facts_read.try_into().unwrap_or(u32::MAX));
    (work * REST_PER_WORK).max(of_facts).clamp(shortest, PAUSE_MAX)
}

/// Gives each domain a round in turn, so that one that is rebuilt holds up no other. Returns when none has work.
async fn make_rounds(store: &Store, mut domains: Vec<String>, record_age: fn(i64)) -> Result {
    while !domains.is_empty() {
        let (began, mut is_behind, mut facts_read) = (Instant::now(), false, 0);
        for domain in &domains {
            match advance(store, domain).await {
                Ok(round) => {
                    is_behind |= round.progress == Progress::Behind;
                    facts_read += round.facts_read;
                }
                Err(problem) => tracing::warn!(domain, %problem, "sums failed, and will be retried"),
            }
        }
        if !is_behind {
            sleep(pause_after(began.elapsed(), facts_read)).await;
        }
        domains = busy_domains(store, record_age).await?;
    }
    Ok(())
}
