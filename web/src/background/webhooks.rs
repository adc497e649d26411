//! Webhooks to apps, signed as Standard Webhooks (standardwebhooks.com) describes.

use super::retry;
use crate::{Result, Tier, apps};
use access::http::{Answer, Failure};
use axum::http::{HeaderMap, Request, StatusCode, header};
use base64::prelude::{BASE64_STANDARD, Engine};
use messages::entrances::{self, Entrance};
use messages::jobs::failures::{self, LATE_MS};
use messages::jobs::{self, Setback};
use messages::outbox::{Cause, Job, Task};
use messages::updates::{self, Entry, Report};
use messages::{DAY_MS, threads};
use ring::hmac;

/// Age at which a delivery is given up.
const PATIENCE_MS: i64 = 3 * DAY_MS;
const PAUSE_MAX_MS: i64 = DAY_MS / 24;

/// The result of one attempt.
#[derive(Debug, PartialEq)]
enum Verdict {
    Delivered,
    /// It may succeed later, and no sooner than the app has asked for.
    Again {
        setback: Setback,
        asked_ms: i64,
    },
    /// It needs an administrator.
    Hopeless(Setback),
}

/// Posts an entry of a feed. Then it ends the job, puts it back, or gives it up.
pub(super) async fn deliver(tier: &Tier, job: &mut Job, position: i64) -> Result {
    let (store, touchpoint) = (&tier.store, &job.place.destination);
    let entrance = entrances::get(store, touchpoint).await?.filter(|one| !one.settings.webhook.is_empty());
    let entry = updates::after(store, touchpoint, position - 1, 1).await?.pop();
    let Some((entrance, entry)) = entrance.zip(entry.filter(|entry| entry.position == position)) else {
        let tx = store.begin().await?;
        jobs::finish(&tx, job).await?;
        return Ok(tx.commit().await?);
    };
    let verdict = post(tier, &entrance, &job.id, &entry).await?;

    let mut tx = store.begin().await?;
    let thread = threads::lock(&tx, &entry.thread).await?;
    let age_ms = tx.now() - job.created_at;
    let was_reported = matches!(job.task, Task::Redeliver(_));
    match verdict {
        Verdict::Delivered => {
            threads::acknowledge(&mut tx, &thread, entry.message.head.number, false).await?;
            jobs::finish(&tx, job).await?;
            if was_reported {
                updates::report(&mut tx, &entry.message, Report::Arrived).await?;
            }
        }
        Verdict::Again { setback, asked_ms } if age_ms < PATIENCE_MS => {
            let pause_ms = retry::pause_ms(job.attempts, PAUSE_MAX_MS).max(asked_ms.min(PAUSE_MAX_MS));
            let turns_late = !was_reported && age_ms + pause_ms >= LATE_MS;
            if turns_late {
                job.task = Task::Redeliver(position);
            }
            if retry::later(&tx, job, &setback, pause_ms).await? && turns_late {
                updates::report(&mut tx, &entry.message, Report::Late(&setback.detail)).await?;
            }
        }
        Verdict::Again { setback, .. } | Verdict::Hopeless(setback) => {
            job.task = Task::Redeliver(position);
            if failures::give_up(&tx, job, &setback).await? {
                updates::report(&mut tx, &entry.message, Report::Failed(&setback.detail)).await?;
            }
        }
    }
    Ok(tx.commit().await?)
}

async fn post(tier: &Tier, entrance: &Entrance, id: &str, entry: &Entry) -> Result<Verdict> {
    let uri = match access::http::target(&entrance.settings.webhook) {
        Ok(uri) => uri,
        Err(fault) => return Ok(Verdict::Hopeless(Cause::BadAddress.with(format!("the webhook {fault}")))),
    };
    let body = apps::update_json(entry.clone()).to_string();
    let timestamp = (tier.store.now() / 1_000).to_string();
    let secrets = entrance.webhook_secrets(&tier.store).await?;
    let signatures: Vec<String> = secrets.iter().map(|secret| sign(secret, id, &timestamp, &body)).collect();
    let request = Request::post(uri)
        .header("webhook-id", id)
        .header("webhook-timestamp", timestamp)
        .header("webhook-signature", signatures.join(" "))
        .header(header::CONTENT_TYPE, "application/json")
        .body(body)
        .expect("ids, digits and base64 fit a header");
    Ok(match tier.outgoing.send(request).await {
        Ok(Answer { status, headers, .. }) => judge(status, &headers, tier.store.now()),
        Err(Failure::Private) => Verdict::Hopeless(
            Cause::PrivateAddress
                .with("the webhook has a private address: an operator can allow it with --webhook-networks"),
        ),
        Err(Failure::Insecure) => {
            Verdict::Hopeless(Cause::BadAddress.with("a webhook on the internet needs https://"))
        }
        Err(Failure::Unreachable(cause)) => Verdict::Again {
            setback: Cause::Unreachable.with(format!("the app cannot be reached: {cause}")),
            asked_ms: 0,
        },
    })
}

fn judge(status: StatusCode, headers: &HeaderMap, now: i64) -> Verdict {
    let detail = format!("the app answered {status}");
    let cause = match status.as_u16() {
        200..300 => return Verdict::Delivered,
        300..400 => return Verdict::Hopeless(Cause::Redirected.with(detail)),
        410 => return Verdict::Hopeless(Cause::Gone.with(detail)),
        429 => Cause::Throttled,
        400..500 => Cause::Refused,
        _ => Cause::AppFailed,
    };
    Verdict::Again { setback: cause.with(detail), asked_ms: retry_after_ms(headers, now).unwrap_or(0) }
}

/// `Retry-After` has seconds or a date.
fn retry_after_ms(headers: &HeaderMap, now: i64) -> Option<i64> {
    let text = headers.get(header::RETRY_AFTER)?.to_str().ok()?.trim();
    match text.parse::<i64>() {
        Ok(seconds) => Some(seconds.saturating_mul(1_000)),
        Err(_) => {
            let date = jiff::fmt::rfc2822::DateTimeParser::new().parse_timestamp(text).ok()?;
            Some(date.as_millisecond() - now)
        }
    }
}

fn sign(secret: &str, id: &str, timestamp: &str, body: &str) -> String {
    let key = BASE64_STANDARD
        .decode(secret.trim_start_matches("whsec_"))
        .expect("the store makes secrets in base64");
    let tag =
        hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &key), format!("{id}.{timestamp}.{body}").as_bytes());
    format!("v1,{}", BASE64_STANDARD.encode(tag))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_redirect_and_410_end_the_attempts_and_retry_after_is_heeded() {
        // Fri, 15 Jan 2027 08:00:00 GMT
        let now = 1_800_000_000_000;
        for (status, retry_after, expected) in [
            (204, "", "delivered"),
            (302, "", "redirected"),
            (410, "5", "gone"),
            (404, "", "refused 0"),
            (429, " 60", "throttled 60000"),
            (503, "Fri, 15 Jan 2027 08:02:00 GMT", "app_failed 120000"),
            (500, "soon", "app_failed 0"),
        ] {
            let headers = HeaderMap::from_iter([(header::RETRY_AFTER, retry_after.parse().unwrap())]);
            let verdict = match judge(StatusCode::from_u16(status).unwrap(), &headers, now) {
                Verdict::Delivered => "delivered".to_owned(),
                Verdict::Again { setback, asked_ms } => format!("{} {asked_ms}", setback.cause),
                Verdict::Hopeless(setback) => setback.cause,
            };
            assert_eq!(verdict, expected);
        }
    }
}
