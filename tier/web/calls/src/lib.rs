//! Calls: the phones follow what the cluster decides.
//!
//! One instance at a time holds a touchpoint's [`switchboard`], which keeps a dialer open. Each [`call`] is a task. After
//! every event and signal it reads the store and the cluster, and asks the pure [`voice::decision`] for its next step.

#![allow(missing_docs, reason = "only the other crates of the web tier use these items")]

pub mod browser;
mod call;
pub mod conference;
mod dial_rate;
mod dialer_lifecycle;
mod dispatch;
mod known_state;
mod log;
mod log_writer;
mod metrics;
mod orphans;
mod party_events;
pub mod pbx;
pub mod prompts;
pub(crate) mod queue_audio;
pub(crate) mod recording;
mod records;
mod refusals;
pub(crate) mod room;
mod routing;
mod shared;
mod situation;
pub(crate) mod spoken;
mod standbys;
mod stored_values;
mod switchboard;

use metrics::Metrics;
use std::sync::Arc;
use web_base::Tier;

/// Starts the metrics of calls, and takes over the phone lines that no instance holds.
pub fn start(tier: &Arc<Tier>) {
    tier.state::<Metrics>();
    tier.state::<prompts::Prompts>();
    pbx::traces::start(tier);
    tier.spawn(switchboard::take_over(Arc::clone(tier)));
}
