//! The catalogue of configured things: what a workspace has, and what uses what.
//!
//! It only reads, and stores no index. Saving, checks and locks stay with each feature. [`Kind`] lists the kinds, and
//! `docs/contribute/administered-things.md` has the recipe for a new one.

#![allow(missing_docs, reason = "only the other crates of the web tier use these items")]

mod broken;
mod declarations;
mod index;
mod kind;
mod mentions;
mod names;
mod reference;
mod snapshot;
mod thing;
mod things;
mod used_by;
pub mod uses;
mod workspace;

pub use broken::{BrokenReferences, broken_references};
pub use declarations::Declaration;
pub use index::Index;
pub use kind::Kind;
pub use names::names;
pub use reference::{Effect, Reference, References};
pub use snapshot::Snapshot;
pub use thing::{Thing, ThingId};
pub use things::desks::picture_name;
pub use things::fields::field_with_choices;
pub use used_by::{UserGroup, used_by};
pub use workspace::Workspace;
