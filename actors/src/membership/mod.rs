//! Cluster membership: brings each Raft group to its desired set of members.
//!
//! The desired membership is in the meta group's state, and the actual one is in each group's log. A group's leader
//! compares the two and takes a single step ([`plan`]). The next leader reads the same data and continues, so a leader
//! change loses nothing.

mod feature_level;
mod moves;
mod plan;
mod reconcile;
mod shard_members;
mod zones;

pub(crate) use moves::Mover;
pub(crate) use reconcile::Reconciler;
