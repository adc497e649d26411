//! Makes a verified webhook durable. A small one is applied at once. Any other is stored for a job, as is one that would
//! have to wait for something.

use crate::{Result, Tier};
use channels::VerifiedWebhook;
use channels::incoming::Event;
use messages::delivery::{ingest, stored_webhooks};
use messages::touchpoints::health::{self, Kind, Measurement};
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::timeout;

const EVENTS_MAX: usize = 8;
/// Providers repeat a webhook whose response takes much longer.
const APPLYING_MAX: Duration = Duration::from_secs(1);
static APPLYING: Semaphore = Semaphore::const_new(256);

/// `events` is empty for a webhook that was too large to read here.
pub(super) async fn take(
    tier: &Tier,
    config: &TouchpointConfig,
    webhook: &VerifiedWebhook,
    events: Vec<Event>,
) -> Result {
    let customer = ingest::only_customer(&events).map(str::to_owned);
    let has_message = events.iter().any(|event| matches!(event, Event::Message(_)));
    // A message may start a conversation, and the provider cannot be asked to come back later.
    let is_deferred = has_message && (customer.is_none() || tier.load.refuses_new_conversations());
    // If its time ran out, the job would not recognise such a message as stored.
    let has_no_id =
        events.iter().any(|event| matches!(event, Event::Message(message) if message.id.is_empty()));
    let customer = customer.unwrap_or_default();
    if (1..=EVENTS_MAX).contains(&events.len())
        && !is_deferred
        && !has_no_id
        && let Ok(_permit) = APPLYING.try_acquire()
        && timeout(APPLYING_MAX, apply(tier, config, &customer, events)).await == Ok(Ok(true))
    {
        health::count_success(&tier.store, config, Kind::Receive, Measurement::default());
        return Ok(());
    }
    // Events that were stored meanwhile are recognised as repeats.
    Ok(stored_webhooks::keep(&tier.store, config, webhook, &customer).await?)
}

/// False if an earlier webhook of the customer is still waiting.
async fn apply(
    tier: &Tier,
    config: &TouchpointConfig,
    customer: &str,
    events: Vec<Event>,
) -> messages::Result<bool> {
    if stored_webhooks::has_waiting(&tier.store, config, customer).await? {
        return Ok(false);
    }
    ingest::take_all(&tier.store.may_lock(false), config, events).await.map(|()| true)
}
