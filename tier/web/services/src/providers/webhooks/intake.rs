//! Makes a verified webhook durable. A small one is applied at once. Any other is stored for a job, as is one that would
//! have to wait for something.

use channels::VerifiedWebhook;
use channels::incoming::{Event, Message, Sender};
use messages::delivery::ingest;
use messages::delivery::stored_webhooks::{self, Urgency};
use messages::touchpoints::health::{self, Kind, Measurement};
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::timeout;
use web_base::{Result, Tier};

const EVENTS_MAX: usize = 8;
/// Providers repeat a webhook whose response takes much longer.
const APPLYING_MAX: Duration = Duration::from_secs(1);
/// An open conversation is usually in the caches.
const ASKING_MAX: Duration = Duration::from_millis(250);
static APPLYING: Semaphore = Semaphore::const_new(256);

/// `events` is empty for a webhook that was too large to read here.
pub(super) async fn take(
    tier: &Tier,
    config: &TouchpointConfig,
    webhook: &VerifiedWebhook,
    events: Vec<Event>,
) -> Result {
    let customer = ingest::only_customer(&events).map(str::to_owned);
    let first_message = messages_of(&events).next();
    // It has several senders, or an amendment.
    let is_mixed = first_message.is_some() && customer.is_none();
    let sender = first_message.filter(|_| !is_mixed).map(|message| message.from.clone());
    // If its time ran out, the job would not recognise such a message as stored.
    let has_no_id = messages_of(&events).any(|message| message.id.is_empty());
    let is_simple = (1..=EVENTS_MAX).contains(&events.len()) && !is_mixed && !has_no_id;
    let customer = customer.unwrap_or_default();
    if is_simple
        && let Ok(_permit) = APPLYING.try_acquire()
        && timeout(APPLYING_MAX, apply(tier, config, &customer, sender.as_ref(), events)).await
            == Ok(Ok(true))
    {
        health::count_success(&tier.store, config, Kind::Receive, Measurement::default());
        return Ok(());
    }
    let urgency = urgency(tier, config, sender.as_ref()).await;
    // Events that were stored meanwhile are recognised as repeats.
    Ok(stored_webhooks::keep(&tier.store, config, webhook, &customer, urgency).await?)
}

/// A failure counts as `Normal`, because the webhook must be stored in any case.
async fn urgency(tier: &Tier, config: &TouchpointConfig, sender: Option<&Sender>) -> Urgency {
    let Some(sender) = sender else { return Urgency::Normal };
    let is_open = timeout(ASKING_MAX, ingest::has_open_conversation(&tier.store, config, sender)).await;
    if is_open == Ok(Ok(true)) { Urgency::Urgent } else { Urgency::Normal }
}

fn messages_of(events: &[Event]) -> impl Iterator<Item = &Message> {
    events
        .iter()
        .filter_map(|event| if let Event::Message(message) = event { Some(&**message) } else { None })
}

/// False if the webhook has to wait: behind an earlier one of its customer, or because it may start a conversation
/// under overload. A provider cannot be asked to come back later.
async fn apply(
    tier: &Tier,
    config: &TouchpointConfig,
    customer: &str,
    sender: Option<&Sender>,
    events: Vec<Event>,
) -> messages::Result<bool> {
    if let Some(sender) = sender
        && tier.load.refuses_new_conversations()
        && !ingest::has_open_conversation(&tier.store, config, sender).await?
    {
        return Ok(false);
    }
    if stored_webhooks::has_waiting(&tier.store, config, customer).await? {
        return Ok(false);
    }
    ingest::take_all(&tier.store.may_lock(false), config, events).await.map(|()| true)
}
