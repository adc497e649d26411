//! The live view's picture of a domain, computed once for all who watch it at this instance.
//!
//! A domain has a board while it has watchers. The board's task computes a picture with the parts that they wish
//! for, and each watcher sends its page the rows that have changed and that it may see.

pub(crate) mod capacity;
mod day;
mod publisher;
mod rows;
mod snapshot;
mod snapshot_builder;
mod table;
mod viewer_filter;

pub(crate) use publisher::{Publishers, Watch};
pub(crate) use snapshot::{Period, Wish};
pub(crate) use viewer_filter::{Changes, Rights, ViewerFilter};
