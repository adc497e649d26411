//! Snapshots, commands and hashes of release 2d9a98c, as far as today's types do not read them by themselves
//! (`codec::released`). Nothing here changes with a new feature; docs/contribute/formats.md says how to delete it.

mod commands;
mod moves;
mod side_tables;
mod snapshot;

pub(crate) use commands::{read_request, request_hash};
pub(crate) use moves::MovePiece;
pub(crate) use snapshot::read_shard;
pub use snapshot::state_hash;
