//! The two network stacks: a fast in-process one, and a full one with TCP and HTTP/2.

pub mod fast;
pub mod full;
