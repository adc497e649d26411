//! Incoming webhooks that were acknowledged and wait to be processed.

use crate::base::jobs::{self, Lane, Place};
use crate::customers::opt_outs;
use crate::delivery::outbox::Task;
use crate::encryption::Key;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{DAY_MS, Result, Store, Tx, Write, new_id};
use channels::VerifiedWebhook;

/// As long as the failure of its job is kept.
const KEPT_MS: i64 = 31 * DAY_MS;

/// A larger body would hold up the other transactions of its batch.
const BATCHED_BYTES_MAX: usize = 64 << 10;

fn key(store: &Store) -> Key {
    store.tickets.derive("arrivals")
}

/// Where a webhook joins a backlog.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Urgency {
    /// At its end.
    Normal,
    /// Ahead of the normal ones, because it continues a conversation.
    Urgent,
}

/// Stores a webhook with its job. The jobs of one `customer`, who is optional, run in their order.
pub async fn keep(
    store: &Store,
    config: &TouchpointConfig,
    arrival: &VerifiedWebhook,
    customer: &str,
    urgency: Urgency,
) -> Result {
    let id = new_id();
    let body = key(store).encrypt(&id, &arrival.body);
    let task = Task::ProcessWebhook(id.clone());
    let place = Place { thread: order_key(store, config, customer), ..task.place_at(config) };
    let row = || {
        values![id, touchpoint = config.touchpoint, query = arrival.query, came_at = arrival.came_at, body]
    };
    transact!(store, |tx| {
        if body.len() > BATCHED_BYTES_MAX {
            tx.require_locks("a large webhook")?;
        }
        Write::insert("arrival", row()).run(tx).await?;
        match urgency {
            Urgency::Normal => jobs::push(tx, &place, &task, None).await,
            Urgency::Urgent => jobs::push_urgent(tx, &place, &task).await,
        }
    })
    .await
}

/// What the jobs of a customer's webhooks have in place of a thread.
fn order_key(store: &Store, config: &TouchpointConfig, customer: &str) -> String {
    if customer.is_empty() { String::new() } else { opt_outs::key(&store.plan(), config, customer) }
}

/// Whether a stored webhook of a customer is still to be processed. A later one must not overtake it.
pub async fn has_waiting(store: &Store, config: &TouchpointConfig, customer: &str) -> Result<bool> {
    Ok(!customer.is_empty()
        && jobs::has_any(store, &order_key(store, config, customer), Lane::Intake.word()).await?)
}

record! {
    pub struct Stored { query: String, came_at: i64, body: Vec<u8> }
}

/// A webhook, unless it was worked on already.
pub async fn get(store: &Store, id: &str) -> Result<Option<VerifiedWebhook>> {
    let stored = store.one("SELECT query, came_at, body FROM arrival WHERE id = $1", args![id]).await?;
    let Some(Stored { query, came_at, body }) = stored else { return Ok(None) };
    Ok(Some(VerifiedWebhook { query, came_at, body: key(store).decrypt(id, body)? }))
}

/// Deletes a webhook whose events are stored.
pub async fn delete(tx: &Tx, id: &str) -> Result {
    Write::delete("arrival", values![id]).run(tx).await
}

/// Deletes the webhooks whose jobs were given up long ago.
pub async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM arrival WHERE came_at < $1", args![store.now() - KEPT_MS]).await
}
