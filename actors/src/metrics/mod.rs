//! Passes the core's measurements from the task that applies a shard's log to metrics and traces.
//!
//! That task writes [`Report`]s into a ring, and a [`Feed`] reads them. The two share no lock, so a slow reader loses
//! reports and never delays a decision.

mod feed;
mod recorder;
mod ring_buffer;
pub(crate) mod spans;
mod step;

pub use feed::Feed;
pub(crate) use feed::Outlet;
pub(crate) use recorder::Recorder;
pub use step::{Step, StepKind};

/// The primitives of the ring. `tests/ring_buffer.rs` gives it loom's instead.
mod sync {
    pub(super) use crossbeam_utils::atomic::AtomicCell;
    pub(super) use std::sync::atomic::AtomicUsize;

    const _: () = assert!(AtomicCell::<Option<Box<super::Report>>>::is_lock_free());
}

/// A message from a shard's leader.
#[derive(Debug)]
pub enum Report {
    /// The steps that conversations took in one batch.
    Steps {
        /// When the batch was applied, in Unix milliseconds.
        wall_ms: u64,
        /// In order.
        steps: Vec<Step>,
    },
    /// All queues of the shard.
    Census(Vec<routing::QueueFigures>),
}
