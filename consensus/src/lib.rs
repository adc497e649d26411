//! Replication: openraft groups, the node's shared log, snapshots and the transport between
//! nodes. The only crate that knows openraft; nothing of openraft is in its public interface.
//!
//! It replicates opaque commands for any [`StateMachine`], so it can be tested with a small one. What starts and opens
//! groups returns boxed futures, so that openraft is compiled here alone, and not by every crate above.

pub mod api;
mod balance;
mod bootstrap;
mod bytes_list;
mod config;
mod consensus;
mod counters;
pub mod disk;
pub mod env;
mod failure;
#[cfg(test)]
mod golden;
mod group;
mod injected_bugs;
mod log_filter;
mod members;
mod restore;
mod runtime;
pub mod snapshots;
mod start_counts;
pub mod store;
mod transport;
mod type_config;
pub mod wal;

pub use api::*;
pub use balance::Leads;
pub use config::{
    About, Config, Limits, MEMBERS_MAX, NODES_MAX, SHARDS_MAX, SPEED_MAX, StartError, Timing, World, is_zone,
};
pub use consensus::Consensus;
pub use counters::Figures;
pub use env::{Clock, Entropy};
pub use group::{Export, Exported, Group, GroupMember, GroupMembers, GroupStatus, MemberChange};
#[cfg(feature = "seeded-bugs")]
pub use injected_bugs::SeededBug;
pub use log_filter::quiet_filter;
pub use restore::{InitialState, restore};
pub use runtime::seed_thread;
pub use transport::{Dial, PeerService, Peers, Pipe, SharedDial, TcpDial, Wire};
