//! One shard on this node: its replica of the state, and what the leader adds around it.

mod agent_activity;
mod compare;
mod desks;
mod encode;
mod leases;
mod machine;
mod reads;
mod replicas;
mod runtime;
mod state_size;
mod subscribers;
mod table;

pub(crate) use compare::StateHashes;
pub(crate) use desks::{DeskFound, Desks, Outgoing};
pub(crate) use leases::{Leases, Silence};
pub(crate) use machine::{Parts, ShardMachine, SharedReplica, unreadable};
pub(crate) use replicas::Replicas;
pub(crate) use runtime::{Counters, ShardRuntime};
pub(crate) use state_size::{Counting, StateSize};
pub(crate) use subscribers::{Subscribers, WatchUpdate};
pub(crate) use table::ShardTable;
