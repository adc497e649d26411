//! Round trips: an administrator's test message, followed from its send to its reply.
//!
//! A round trip has no contact and no conversation. Its state is one row, so any instance can send its message, receive
//! its statuses and its reply, and show its progress.

mod incoming;
mod markers;
mod sending;
mod start;
mod state;

pub use incoming::latest;
pub(crate) use incoming::{take_reply, take_status, take_watermark};
pub use sending::{Origin, TestMessage, begin_send, finish_send};
pub use start::start;
pub use state::{Language, Progress, expire};
