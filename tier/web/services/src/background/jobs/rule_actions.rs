//! The jobs that make the requests of rules and flows.

use super::retry;
use crate::connections::Opened;
use async_trait::async_trait;
use automations::{Attempt, Gate, Outcome};
use messages::Store;
use messages::automations::rules::attempts::{self, ReadyAttempt};
use messages::delivery::outbox::Job;
use outside::{Cause, Fault};
use web_base::{Result, Tier};

const PAUSE_MAX_MS: i64 = 900_000;

/// Makes one attempt at an action run. Afterwards the job has ended, or is queued for a retry.
pub(crate) async fn perform(tier: &Tier, job: &mut Job, action_run: &str) -> Result {
    let Some(departure) = attempts::begin(&tier.store, job, action_run, &tier.url).await? else {
        return Ok(());
    };
    let ReadyAttempt { connection, request, links, is_repeat, is_unrepeatable, tries } = departure;
    let opened = Opened::of(tier, &connection)?;
    let attempt = Attempt { is_repeat, links: &links };
    let gate = OwnJob { store: &tier.store, job, is_unrepeatable };
    let performed =
        automations::perform(&opened.outside(), &opened.connection, &request, attempt, &gate).await;
    // If the store fails now, the job comes back with this mark.
    job.may_be_sent =
        matches!(performed.outcome, Outcome::Done { .. } | Outcome::Partial { .. } | Outcome::Unclear(_));
    let pause_ms = retry::pause_ms(tries, PAUSE_MAX_MS);
    Ok(attempts::settle(&tier.store, job, action_run, performed, pause_ms, &tier.url).await?)
}

/// Lets a request pass while this instance has its job.
struct OwnJob<'a> {
    store: &'a Store,
    job: &'a Job,
    is_unrepeatable: bool,
}

#[async_trait]
impl Gate for OwnJob<'_> {
    async fn pass(&self) -> std::result::Result<(), Fault> {
        attempts::pass(self.store, self.job, self.is_unrepeatable)
            .await
            .map_err(|error| Cause::Store.with(error))
    }
}
