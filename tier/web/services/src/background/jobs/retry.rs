//! The pauses between the attempts of a job.

use messages::base::jobs;
use messages::delivery::outbox::Job;
use messages::{DAY_MS, Result, Store, Tx, encryption};
use messages::{Patience, transact};
use outside::Fault;

const FIRST_PAUSE_MS: i64 = 500;

/// A pause that doubles with each attempt. Up to a quarter is taken off at random, so that jobs which failed together
/// come back apart.
pub(crate) fn pause_ms(attempts: i64, max_ms: i64) -> i64 {
    let whole = (FIRST_PAUSE_MS << (attempts - 1).clamp(0, 20)).min(max_ms);
    whole - whole * i64::from(encryption::random::<1>()[0]) / 1_024
}

/// The pause after an error: no shorter than the outside party has asked for.
pub(crate) fn pause_after(fault: &Fault, job: &Job, max_ms: i64) -> i64 {
    pause_ms(job.attempts, max_ms).max(asked_ms(fault))
}

/// The pause that the outside party has asked for. No provider's limit lasts longer than a day.
pub(crate) fn asked_ms(fault: &Fault) -> i64 {
    fault.wait_ms.clamp(0, DAY_MS)
}

/// Ends a job that has lost its purpose.
pub(crate) async fn never(store: &Store, job: &Job) -> web_base::Result {
    let finished = transact!(store, |tx| {
        tx.patience = Patience::Long;
        jobs::finish(tx, job).await
    });
    Ok(finished.await?)
}

/// Puts a job back. False if another instance has taken it meanwhile.
pub(crate) async fn later(tx: &Tx, job: &Job, fault: &Fault, pause_ms: i64) -> Result<bool> {
    if job.attempts > 1 && job.attempts.cast_unsigned().is_power_of_two() {
        tracing::warn!(
            lane = job.place.lane,
            touchpoint = job.place.destination,
            conversation = job.place.subject,
            waited_ms = tx.now() - job.created_at,
            cause = fault.cause.word(),
            problem = fault.codes_only().detail,
            "a call keeps failing"
        );
    }
    jobs::retry(tx, job, &fault.job_error(), pause_ms).await
}

#[cfg(test)]
mod tests {
    use super::pause_ms;
    use std::collections::BTreeSet;

    #[test]
    fn pauses_double_up_to_their_limit_and_differ() {
        for (attempts, whole) in [(1, 500), (2, 1_000), (8, 64_000), (14, 3_600_000), (500, 3_600_000)] {
            let pauses: BTreeSet<i64> = (0..100).map(|_| pause_ms(attempts, 3_600_000)).collect();
            assert!(pauses.len() > 10 && pauses.iter().all(|pause| (whole * 3 / 4..=whole).contains(pause)));
        }
    }
}
