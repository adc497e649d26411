//! Rules that act on events, their runs, and their connections to other systems.

pub mod automations;
pub mod connections;
pub mod firings;
pub(crate) mod obstacle;
pub mod occasion;
pub(crate) mod triggers;
