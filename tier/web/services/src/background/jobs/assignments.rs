//! Translates a flow's assignment into requests to the cluster.

use flows::format::{Accept, Assign};
use messages::conversations::conversation::{Conversation, Stage};
use serde_json::{Value, json};

/// The time in which a desk confirms an automatic offer.
const CONFIRM_MS: u64 = 5_000;
/// The supervisor in whose name a conversation moves into its inbox.
pub(crate) const INBOX_SUPERVISOR: &str = "flow";

/// Adds its fields to a `Routing/Start`.
pub(crate) fn add_to_start(request: &mut Value, assign: &Assign) {
    request["queues"] = json!(assign.queues);
    request["priority"] = json!(assign.priority);
    request["criteria"] = criteria(assign).unwrap_or_default();
    match assign.accept {
        Accept::Touchpoint | Accept::Inbox => {}
        Accept::Manual => {
            request["accept"] = json!({ "manual": { "ring_ms": u64::from(assign.ring_s) * 1_000 } })
        }
        Accept::Automatic => request["accept"] = json!({ "automatic": { "confirm_ms": CONFIRM_MS } }),
    }
}

/// The request that puts a started conversation into its inbox, if its touchpoint has none.
pub(crate) fn move_to_inbox(assign: &Assign, conversation: &Conversation) -> Option<(&'static str, Value)> {
    let waits = matches!(conversation.stage, Stage::Queued | Stage::Offered) && conversation.agent.is_empty();
    let target = json!({ "inbox": assign.queues.first() });
    let request =
        json!({ "conversation": conversation.routing, "supervisor": INBOX_SUPERVISOR, "target": target });
    waits.then_some(("Supervisor/Transfer", request))
}

/// Turns an assignment that an inbox touchpoint refused into an offer, because an inbox cannot ask for specific agents.
/// Returns false if that does not apply.
pub(crate) fn offer_instead(assign: &mut Assign) -> bool {
    let needs_offer = assign.accept == Accept::Touchpoint && criteria(assign).is_some();
    if needs_offer {
        assign.accept = Accept::Manual;
    }
    needs_offer
}

fn criteria(assign: &Assign) -> Option<Value> {
    let mut step = match (assign.agent.as_str(), &assign.skills[..]) {
        ("", []) => return None,
        ("", skills) => {
            json!({ "required": skills.iter().map(|name| json!({ "name": name, "level": 1 })).collect::<Value>() })
        }
        (agent, _) => json!({ "agents": [agent] }),
    };
    step["lasts_ms"] = json!(u64::from(assign.insist_s) * 1_000);
    Some(json!({ "steps": [step] }))
}
