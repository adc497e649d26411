//! Webhooks to apps, signed as Standard Webhooks (standardwebhooks.com) describes.

use super::outgoing;
use crate::{Problem, Result, Tier, apps};
use base64::prelude::{BASE64_STANDARD, Engine};
use messages::outbox::Job;
use messages::{Tx, entrances, threads, updates};
use ring::hmac;

/// Age at which a delivery is given up.
const PATIENCE_MS: i64 = 3_600_000;

/// Posts an entry of a feed, and returns the transaction in which the job ends.
pub(super) async fn deliver(tier: &Tier, job: &Job, touchpoint: &str, position: i64) -> Result<Tx> {
    let entrance = entrances::get(&tier.store, touchpoint)
        .await?
        .filter(|entrance| !entrance.settings.webhook.is_empty());
    let entry = updates::after(&tier.store, touchpoint, position - 1, 1)
        .await?
        .pop()
        .filter(|entry| entry.position == position);
    let Some((entrance, entry)) = entrance.zip(entry) else { return Ok(tier.store.begin().await?) };

    let (body, timestamp) =
        (apps::update_json(entry.clone()).to_string(), (tier.store.now() / 1_000).to_string());
    let signature = sign(&entrance.secret(&tier.store)?, &job.id, &timestamp, &body);
    let headers =
        [("webhook-id", job.id.clone()), ("webhook-timestamp", timestamp), ("webhook-signature", signature)];
    let posted =
        outgoing::post(&entrance.settings.webhook, &headers, body, &tier.config.webhook_networks).await;
    let failure = match posted {
        Ok(status) if status.is_success() => None,
        Ok(status) if status.is_server_error() || matches!(status.as_u16(), 408 | 429) => {
            Some(Problem::unavailable(format!("the app answered {status}")))
        }
        Ok(status) => Some(Problem::invalid(format!(
            "the app answered {status}: check the webhook's address and secret"
        ))),
        Err(problem) => Some(problem),
    };
    if let Some(problem) = failure
        .clone()
        .filter(|problem| problem.is_passing() && tier.store.now() - job.created_at < PATIENCE_MS)
    {
        return Err(problem);
    }
    let mut tx = tier.store.begin().await?;
    let thread = threads::lock(&tx, &entry.thread).await?;
    match failure {
        None => threads::acknowledge(&mut tx, &thread, entry.message.head.number, false).await?,
        Some(problem) => updates::fail(&mut tx, &entry.message, &problem.to_string()).await?,
    }
    Ok(tx)
}

fn sign(secret: &str, id: &str, timestamp: &str, body: &str) -> String {
    let key = BASE64_STANDARD
        .decode(secret.trim_start_matches("whsec_"))
        .expect("the store makes secrets in base64");
    let tag =
        hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &key), format!("{id}.{timestamp}.{body}").as_bytes());
    format!("v1,{}", BASE64_STANDARD.encode(tag))
}
