//! Actors around the core: shards, agents, queues, conversations; sessions of desks, leases,
//! delivery, admission and the event store. Nothing here decides about routing.
//!
//! [`Engine`] is the whole interface: one per node, cheap to clone. What it does in its time is a boxed future: the
//! crate that awaits an `async fn` compiles it, and all that it awaits, once more.

mod alarms;
pub mod api;
mod clocks;
mod cluster;
mod config;
mod desk_delivery;
mod desk_sessions;
mod domain_quotas;
mod engine;
mod events;
mod export;
mod handler;
mod injected_bugs;
mod leader;
mod membership;
mod meta;
mod metrics;
mod observer;
mod opaque;
mod quorum;
mod remote_reads;
mod restore;
mod router;
mod shard;
mod start;
mod tree;
mod wire;

pub use api::*;
pub use config::EngineConfig;
pub use domain_quotas::{DomainQuotas, NoPlace, Place};
pub use engine::Engine;
pub use events::EventLimits;
pub use export::{ExportError, ExportFrom, LogExport, META};
#[cfg(feature = "seeded-bugs")]
pub use injected_bugs::SeededBug;
pub use metrics::{Feed, Report, Step, StepKind};
pub use observer::{Applied, Observer, ReplicaPosition};
pub use restore::{MetaReplay, MetaReplayError};
