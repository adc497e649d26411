//! Flows as they are stored: drafts, versions, and the names that they use. [`crate::runs`] has their runs.

mod drafts;
mod names;
mod programs;
mod versions;

pub use drafts::{Draft, Listed, delete, get, list, save};
pub use names::{Binding, Names, find, of_kind};
pub use programs::{ADDRESSES, Compiled, compile};
pub(crate) use programs::{Edition, load};
pub use versions::{
    Publication, Review, Version, check_unused, content, go_back, publish, review, users_of, versions,
};
