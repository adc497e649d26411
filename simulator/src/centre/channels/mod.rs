//! The customers' channels: their touchpoints, and a customer's visit at each.

pub(super) mod app;
pub(super) mod chat;
pub(super) mod mail;
pub(super) mod phone_numbers;
pub(super) mod sms;
pub(super) mod voice;
pub(super) mod webhooks;
pub(super) mod whatsapp;

use super::account::create;
use super::http::{Caller, Fault};
use super::layout::{Assignment, Queue};
use super::message_marker::Marker;
use serde::Deserialize;
use serde_json::{Value, json};

const RING_MS: u64 = 30_000;
/// A touchpoint's own rate at its provider must not be the limit that is found.
const SENDS_PER_SECOND: u16 = 1_000;

/// One customer's way to write. Answers come to [`super::shared::Shared::hear`].
pub(super) trait Visit: Sync {
    /// It may be repeated with the same mark.
    fn send(&self, mark: Marker) -> impl Future<Output = Result<(), Fault>> + Send;

    fn show_typing(&self) {}
}

/// The parts of a touchpoint that its channel decides.
struct Kind {
    /// Its name at the tier.
    channel: &'static str,
    has_inbox: bool,
    settings: Value,
    credentials: Value,
}

#[derive(Deserialize)]
struct Touchpoint {
    #[serde(rename = "touchpoint")]
    id: String,
    public_key: String,
    hook_address: String,
}

/// Adds a queue's touchpoint of one channel.
async fn add_touchpoint(admin: &Caller, queue: &Queue, kind: Kind) -> Result<Touchpoint, Fault> {
    let Kind { channel, has_inbox, mut settings, credentials } = kind;
    let mut routed = json!({
        "address": format!("{}, {channel}", queue.name),
        "channel": format!("CHANNEL_{}", channel.to_uppercase()),
    });
    match &queue.way {
        Assignment::Inbox if has_inbox => routed["simplified"] = json!({ "queues": [queue.id] }),
        _ => {
            routed["to_queue"] =
                json!({ "queues": [queue.id], "accept": { "manual": { "ring_ms": RING_MS } } })
        }
    }
    if let Assignment::Flow(flow) = &queue.way {
        settings["flow"] = json!(flow);
    }
    let touchpoint = create(admin, "Touchpoint", routed).await?;
    let client = json!({ "touchpoint": touchpoint, "channel": channel, "settings": settings, "credentials": credentials });
    admin.call("/api/entrances/save", client).await
}

/// The sender's id of a message.
fn id_of(mark: Marker) -> String {
    format!("message-{}", mark.index)
}
