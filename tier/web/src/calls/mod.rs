//! Calls: the phones follow what the cluster decides.
//!
//! One instance at a time holds a touchpoint's [`switchboard`], which keeps a dialer open. Each [`call`] is a task. After
//! every event and signal it reads the store and the cluster, and asks the pure [`decision`] for its next step.

mod board;
mod call;
mod decision;
mod dispatch;
mod log;
mod metrics;
mod opening;
mod orphans;
mod outlook;
mod pacer;
mod parties;
mod records;
mod refusals;
mod routing;
mod switchboard;
mod wire;

pub(crate) use metrics::Metrics;
pub(crate) use routing::REQUEUER;
pub(crate) use switchboard::take_over;
