//! The live view's snapshot of a domain, computed once for all viewers at this instance.
//!
//! A domain has a publisher while it has viewers. The publisher's task computes a snapshot with the parts that they have
//! selected. Each viewer then sends its page the rows that have changed and that it may see.

pub mod capacity;
mod day;
mod publisher;
mod rows;
mod snapshot;
mod snapshot_builder;
mod table;
mod tallies;
mod viewer_filter;
pub mod wallboard;

pub use publisher::{Publishers, Watch};
pub use snapshot::Selection;
pub use viewer_filter::{Changes, ViewerFilter};
