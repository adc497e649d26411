//! Fixed trials of an open cluster: each is a command of its own.

pub mod disturbances;
pub mod mass_reconnect;
pub mod nodes;
pub mod options;
