//! The clients of a workspace's model and speech servers.

pub mod client;
pub mod conversion;
pub mod speech;
mod speech_metrics;
