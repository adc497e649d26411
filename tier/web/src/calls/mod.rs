//! Calls: the phones follow what the cluster decides.
//!
//! One instance at a time holds a touchpoint's [`switchboard`], which keeps a dialer open. Each [`call`] is a task. After
//! every event and signal it reads the store and the cluster, and asks the pure [`voice::decision`] for its next step.

pub(crate) mod browser;
mod call;
pub(crate) mod conference;
mod dial_rate;
mod dialer_lifecycle;
mod dispatch;
mod known_state;
mod log;
mod metrics;
mod orphans;
mod party_events;
pub(crate) mod pbx;
pub(crate) mod prompts;
pub(crate) mod queue_audio;
pub(crate) mod recording;
mod records;
mod refusals;
pub(crate) mod room;
mod routing;
mod shared;
mod situation;
pub(crate) mod spoken;
mod stored_values;
mod switchboard;

pub(crate) use metrics::Metrics;
pub(crate) use routing::REQUEUER;
pub(crate) use switchboard::take_over;
