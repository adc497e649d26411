//! The meta group: nodes, accounts, domains and where they are.

mod access;
mod machine;
mod moves;
pub(crate) mod released;
mod state;

pub(crate) use machine::{MetaMachine, SharedMeta};
pub(crate) use moves::{DomainMove, MoveStage};
pub(crate) use state::{Member, MetaCommand, MetaDone, MetaRequest, MetaState};
