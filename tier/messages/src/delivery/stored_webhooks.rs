//! Incoming webhooks that were acknowledged and wait to be processed.

use crate::base::jobs;
use crate::customers::opt_outs;
use crate::delivery::outbox::Task;
use crate::encryption::Key;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{DAY_MS, Result, Store, Tx, Write, new_id};
use channels::VerifiedWebhook;

/// As long as the failure of its job is kept.
const KEPT_MS: i64 = 31 * DAY_MS;

fn key(store: &Store) -> Key {
    store.tickets.derive("arrivals")
}

/// Stores a webhook with its job. The jobs of one `customer`, who is optional, run in their order.
pub async fn keep(
    store: &Store,
    config: &TouchpointConfig,
    arrival: &VerifiedWebhook,
    customer: &str,
) -> Result {
    let id = new_id();
    let body = key(store).encrypt(&id, &arrival.body);
    let mut tx = store.begin().await?;
    let row =
        values![id, touchpoint = config.touchpoint, query = arrival.query, came_at = arrival.came_at, body];
    Write::insert("arrival", row).run(&tx).await?;
    let task = Task::ProcessWebhook(id);
    let mut place = task.place_at(config);
    if !customer.is_empty() {
        place.thread = opt_outs::key(&tx, config, customer);
    }
    jobs::push(&mut tx, &place, &task, None).await?;
    tx.commit().await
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
    tx.run("DELETE FROM arrival WHERE id = $1", args![id]).await
}

/// Deletes the webhooks whose jobs were given up long ago.
pub async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM arrival WHERE came_at < $1", args![store.now() - KEPT_MS]).await
}
