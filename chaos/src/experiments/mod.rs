//! Predefined experiments on an open cluster, each with its own command.

pub mod disturbances;
pub mod mass_reconnect;
pub mod nodes;
pub mod options;
