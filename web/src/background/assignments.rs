//! A flow's assignment in the cluster's terms.

use flows::format::{Accept, Assign};
use messages::conversations::{Conversation, Stage};
use serde_json::{Value, json};

/// The time in which a desk confirms an automatic offer.
const CONFIRM_MS: u64 = 5_000;
/// A skill that no agent has. It keeps a conversation from ringing on its way into an inbox.
const HOLD_SKILL: &str = "flow: for the inbox";
/// If that way fails, it is offered after this time.
const HOLD_MS: u64 = 120_000;

/// Adds its fields to a `Routing/Start`.
pub(super) fn add_to_start(request: &mut Value, assign: &Assign) {
    request["queues"] = json!(assign.queues);
    request["priority"] = json!(assign.priority);
    request["criteria"] = criteria(assign).unwrap_or_default();
    match assign.accept {
        Accept::Touchpoint => {}
        Accept::Manual => {
            request["accept"] = json!({ "manual": { "ring_ms": u64::from(assign.ring_s) * 1_000 } })
        }
        Accept::Automatic => request["accept"] = json!({ "automatic": { "confirm_ms": CONFIRM_MS } }),
        Accept::Inbox => {
            request["queues"] = json!(assign.queues.first().as_slice());
            request["criteria"] =
                json!({ "steps": [{ "required": [skill(HOLD_SKILL)], "lasts_ms": HOLD_MS }] });
        }
    }
}

/// The call that puts a started conversation into its inbox; at an inbox touchpoint, that only ends its hold.
pub(super) fn shelving(assign: &Assign, conversation: &Conversation) -> Option<(&'static str, Value)> {
    let criteria = criteria(assign).unwrap_or(json!({}));
    let mut request =
        json!({ "conversation": conversation.routing, "supervisor": "flow", "criteria": criteria });
    match conversation.stage {
        Stage::Inbox => Some(("Supervisor/ChangeCriteria", request)),
        Stage::Queued if conversation.agent.is_empty() => {
            request["target"] = json!({ "inbox": assign.queues.first() });
            Some(("Supervisor/Transfer", request))
        }
        _ => None,
    }
}

fn skill(name: &str) -> Value {
    json!({ "name": name, "level": 1 })
}

fn criteria(assign: &Assign) -> Option<Value> {
    let mut step = match (assign.agent.as_str(), &assign.skills[..]) {
        ("", []) => return None,
        ("", skills) => json!({ "required": skills.iter().map(|name| skill(name)).collect::<Value>() }),
        (agent, _) => json!({ "agents": [agent] }),
    };
    step["lasts_ms"] = json!(u64::from(assign.insist_s) * 1_000);
    Some(json!({ "steps": [step] }))
}
