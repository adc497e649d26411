//! The ended conversations with which the example's History starts. The cluster never sees them.

use super::company::{APP, COLLEAGUE, DOMAIN, ORDERS};
use messages::accounts::domains;
use messages::content::message::Draft;
use messages::conversations::conversation::{Ending, Stage};
use messages::conversations::routing_events::{self, Arrival, Change, End, Wait};
use messages::conversations::threads::Details;
use messages::conversations::{agent_actions, customer_actions, tags};
use messages::customers::contacts::Identity;
use messages::delivery::ingest::{self, Slot};
use messages::touchpoints::touchpoint_configs;
use messages::{ConversationId, new_id};
use web_base::{Problem, Result, Tier};

#[derive(serde::Deserialize)]
struct Script {
    name: String,
    subject: String,
    /// Of the customer and of the agent, in turn.
    lines: Vec<String>,
    tags: Vec<String>,
    disposition: String,
}

/// Returns their IDs, in the order of `past.json`.
pub(super) async fn write(tier: &Tier) -> Result<Vec<ConversationId>> {
    let scripts: Vec<Script> = serde_json::from_str(include_str!("past.json")).map_err(Problem::invalid)?;
    let mut ids = Vec::new();
    for script in scripts {
        ids.push(play(tier, script).await?);
    }
    Ok(ids)
}

/// In one transaction, so that its start is withdrawn before a worker can see it.
async fn play(tier: &Tier, script: Script) -> Result<ConversationId> {
    let domain = domains::get(&tier.store, DOMAIN).await?;
    let touchpoint_config =
        touchpoint_configs::get(&tier.store, APP).await?.ok_or_else(|| Problem::unknown("touchpoint"))?;
    let identity = Identity { name: script.name, addresses: Vec::new() };
    let details = Details { subject: script.subject, ..Details::default() };
    let mut tx = tier.store.begin().await?;
    let slot = Slot::lock(&tx, &new_id()).await?;
    let mut thread = slot.enter(&mut tx, &touchpoint_config, &identity, &details).await?;
    let id = customer_actions::begin(&mut tx, &touchpoint_config, &mut thread, Vec::new()).await?.id;

    let now = tx.now();
    let arrival =
        Arrival { reference: id.clone(), customer: thread.contact.to_string(), ..Arrival::default() };
    routing_events::arrive(&mut tx, &domain, &arrival, now).await?;
    let wait = Wait { stage: Stage::Inbox, queues: vec![ORDERS.to_owned()], ..Wait::default() };
    routing_events::apply(&mut tx, &id, Change::Waiting(wait), now).await?;
    routing_events::apply(&mut tx, &id, Change::Assigned(COLLEAGUE.to_owned()), now).await?;
    for (turn, line) in script.lines.iter().enumerate() {
        let draft = Draft::new(&new_id(), line, Vec::new())?;
        if turn % 2 == 0 {
            ingest::write(&mut tx, &touchpoint_config, &mut thread, draft).await?;
        } else {
            agent_actions::answer(&mut tx, &id, COLLEAGUE, draft).await?;
        }
    }
    tags::change(&mut tx, &id, &script.tags, &[]).await?;
    let end = End { ending: Ending::Completed, disposition: script.disposition, ..End::default() };
    let after_all_lines = tx.now() + 1;
    routing_events::apply(&mut tx, &id, Change::Ended(end), after_all_lines).await?;
    tx.commit().await?;
    Ok(id)
}
