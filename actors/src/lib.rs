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
mod engine;
mod events;
mod export;
mod far;
mod figures;
mod front;
mod handler;
mod leader;
mod membership;
mod meta;
mod opaque;
mod post;
mod probe;
mod quorum;
mod restore;
mod router;
mod seeded;
mod shard;
mod shares;
mod start;
mod tree;
mod wire;

pub use api::*;
pub use config::EngineConfig;
pub use engine::Engine;
pub use events::EventLimits;
pub use export::{ExportError, ExportFrom, LogExport, META};
pub use figures::{Feed, Report, Step, StepKind};
pub use probe::{Applied, Probe, Spot};
pub use restore::{MetaReplay, MetaReplayError};
#[cfg(feature = "seeded-bugs")]
pub use seeded::SeededBug;
pub use shares::{NoPlace, Place, Shares};
