//! Rules that act on events, their runs, and their connections to other systems.

pub mod connections;
pub(crate) mod rule_failure;
pub mod rule_runs;
pub mod rules;
pub mod trigger_event;
pub(crate) mod triggers;
