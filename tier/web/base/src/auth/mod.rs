//! The sender of a request, and what it may do.

pub mod access;
pub mod caller;
mod granting;
pub mod needs;
pub mod networks;
mod original;
pub mod session;
