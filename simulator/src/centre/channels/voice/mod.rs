//! Calls. The generator is the PBX of one line, and plays the callers and the agents' phones. No audio is sent.

mod pbx;
mod sip;

pub(in crate::centre) use pbx::Pbx;

use super::{RING_MS, Touchpoint};
use crate::centre::account::create;
use crate::centre::http::{Caller, Fault};
use crate::centre::layout::Queue;
use anyhow::{Context, Result};
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::timeout;

/// The line's own rate must not be the limit that is found.
const CALLS_PER_SECOND: u32 = 1_000;
const REGISTRATION_MAX: Duration = Duration::from_secs(30);
/// The first digit of the agents' extensions.
const EXTENSIONS: &str = "2";

/// The phone of the agent with a number.
pub(in crate::centre) fn extension(number: u64) -> String {
    format!("{EXTENSIONS}{number:05}")
}

pub(in crate::centre) struct ChannelClient {
    pub(in crate::centre) touchpoint: String,
    pbx: Arc<Pbx>,
}

impl ChannelClient {
    pub(in crate::centre) async fn add(admin: &Caller, queue: &Queue, pbx: Arc<Pbx>) -> Result<Self> {
        let to_queue = json!({ "queues": [queue.id], "accept": { "manual": { "ring_ms": RING_MS } } });
        let routed = json!({ "address": queue.name, "channel": "CHANNEL_VOICE", "to_queue": to_queue });
        let line = json!({
            "touchpoint": create(admin, "Touchpoint", routed).await?,
            "channel": "voice",
            "connector": "sip",
            "settings": {
                "is_enabled": true,
                "server": pbx.address.to_string(),
                "user": pbx::LINE,
                "prefixes": [EXTENSIONS],
                "calls_per_second": CALLS_PER_SECOND,
            },
            "credentials": { "password": "unchecked" },
        });
        let Touchpoint { id: touchpoint, .. } = admin.call("/api/entrances/save", line).await?;
        eprintln!("waiting for the phone line to register at the generator");
        timeout(REGISTRATION_MAX, pbx.registration()).await.context("the line has not registered")?;
        Ok(Self { touchpoint, pbx })
    }

    /// Calls the line, and waits until an agent has answered.
    pub(in crate::centre) async fn dial(&self, customer: u64) -> Result<pbx::Call<'_>, Fault> {
        self.pbx.dial(&format!("+346{:08}", customer % 100_000_000)).await
    }
}
