//! The meta group, which stores nodes, accounts, domains and domain placement.

mod access;
mod machine;
mod moves;
pub(crate) mod released;
mod state;

pub(crate) use machine::{MetaMachine, SharedMeta};
pub(crate) use moves::{DomainMove, MoveStage};
pub(crate) use state::{Member, MetaCommand, MetaDone, MetaRequest, MetaState};
