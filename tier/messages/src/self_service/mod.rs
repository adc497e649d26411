//! Flows and bots, which serve a customer before an agent does.

pub mod bots;
pub mod flows;
pub(crate) mod run_row;
pub mod runs;
