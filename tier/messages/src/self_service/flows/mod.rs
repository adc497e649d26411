//! Flows as they are stored: drafts, versions, and the names that they use. [`crate::self_service::runs`] has their runs.

mod drafts;
mod lines;
mod names;
mod programs;
mod uses;
mod versions;

pub use drafts::{Draft, Listed, delete, get, list, save};
pub use lines::{carries_audio, keep_prompts, published_with_sub_flows};
pub use names::{Binding, Names, find, of_kind, service_of, service_with};
pub use programs::{ADDRESSES, Compiled, compile, published_bindings};
pub(crate) use programs::{VersionSet, load};
pub use uses::{Bound, bound, check_unused};
pub use versions::{Publication, Review, Version, content, go_back, publish, review, to_be_spoken, versions};
