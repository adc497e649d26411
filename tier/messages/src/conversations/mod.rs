//! Threads and conversations, from their start to their rating.

pub(crate) mod afterword;
pub mod agent;
pub mod conversations;
pub mod customer;
pub mod customer_change;
pub(crate) mod details;
pub(crate) mod endings;
pub(crate) mod lifecycle;
pub mod mentions;
pub(crate) mod notices;
pub mod outbound;
pub mod ratings;
pub mod routing;
pub mod snoozes;
pub mod tags;
pub mod threads;
pub mod time_outs;
