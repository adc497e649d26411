//! The jobs that tell administrators by mail of a touchpoint that keeps failing.

use super::retry;
use crate::{Result, Tier};
use channels::{Cause, Class};
use messages::health::{self, Health};
use messages::jobs::failures;
use messages::outbox::Job;
use messages::users::{self, Role};
use messages::{DAY_MS, resources};

const PATIENCE_MS: i64 = DAY_MS;
const PAUSE_MAX_MS: i64 = 300_000;

/// Sends the mails while the failure lasts. After a setback, those who have theirs get it again.
pub(super) async fn send(tier: &Tier, job: &Job) -> Result {
    let (store, place) = (&tier.store, &job.place);
    let lasting = health::lasting(store, Some(&place.domain)).await?;
    let failure = lasting.into_iter().filter(|one| one.touchpoint == place.destination);
    let failure = failure.max_by_key(|one| one.failing_since);
    let Some((postbox, failure)) = tier.config.smtp.as_ref().zip(failure) else {
        return retry::never(store, job).await;
    };
    let name = resources::name(store, &place.destination).await?;
    let text = text(&name, &failure, &format!("{}/admin/touchpoints?domain={}", tier.url, place.domain));
    for user in users::list(store, &place.account).await? {
        if user.role != Role::Administrator || user.disabled {
            continue;
        }
        let fault = match postbox.send(&user.email, &format!("{name} is failing"), &text).await {
            Err(fault) if fault.cause.class() != Class::Message => fault,
            _ => continue,
        };
        let tx = store.begin().await?;
        if tx.now() - job.created_at < PATIENCE_MS {
            retry::later(&tx, job, &fault, retry::pause_after(&fault, job, PAUSE_MAX_MS)).await?;
        } else {
            failures::give_up(&tx, job, &fault.setback()).await?;
        }
        return Ok(tx.commit().await?);
    }
    retry::never(store, job).await
}

fn text(name: &str, Health { cause, detail, .. }: &Health, link: &str) -> String {
    let remedy = Cause::from_word(cause).unwrap_or_default().remedy();
    format!(
        "The touchpoint {name} keeps failing, so messages may not leave or arrive.\n\nCause: {detail}\nRemedy: {remedy}\n\n{link}\n"
    )
}
