//! The pure routing core: every decision is a function of the replicated log.
//!
//! No clock, entropy, threads, files, network or hash order in this crate. Time comes from
//! entries alone; randomness does not exist; every map is ordered or has a fixed hasher.
//!
//! Start at [`Shard::apply`].

pub mod callback;
pub mod channel_rules;
pub mod command;
mod commands;
pub mod criteria;
mod deadlines;
pub mod decline;
mod deterministic_hash;
mod domain;
pub mod effects;
pub mod entry;
pub mod event;
pub mod expected_wait;
mod expiry;
mod explain;
mod explain_queue;
#[cfg(test)]
mod failures_test;
pub mod feature_level;
#[cfg(test)]
mod fuzz_test;
pub mod handling;
pub mod hours;
pub mod ids;
pub mod invariants;
#[cfg(test)]
mod manual_agents_test;
#[cfg(test)]
mod manual_test;
#[cfg(test)]
mod manual_waiting_test;
mod matching;
pub mod offer_rate;
#[cfg(test)]
mod options_test;
pub mod outcome;
mod paged;
pub mod policy;
pub mod presence;
pub mod released;
pub mod request_ids;
pub mod selection_reason;
pub mod settings;
mod shard;
#[cfg(test)]
mod table_testing;
#[cfg(test)]
mod testing;
mod timeline;
mod tree;
pub mod units;
pub mod view;
mod view_comparison;
mod view_tracker;
mod views;
mod wait_estimation;
pub mod weights;

pub use command::Command;
pub use deterministic_hash::fingerprint;
pub use domain::MovePiece;
pub use domain::domain_transfers::Owed;
pub use effects::{Alarm, Effects};
pub use entry::{Entry, Position, RequestId};
pub use event::{Event, EventKind};
pub use ids::*;
pub use outcome::{Done, Outcome, Rejected};
pub use shard::{
    ConversationFigures, DomainSnapshot, Frozen, Gathered, Leaving, PlantedBug, QueueFigures, Reading,
    Reconciled, Shard, UnknownBug, Whereabouts,
};
pub use units::*;
pub use view_tracker::{Look, ViewTracker};
