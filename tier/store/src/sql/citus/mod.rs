//! Citus, which spreads the tables that only grow over several PostgreSQL servers, its workers. All other tables stay on
//! its coordinator.

mod catalog;
mod commit_order;
#[cfg(test)]
mod commit_order_test;
mod rule;

pub use catalog::Progress;
pub(crate) use catalog::{check_workers, distribute, placements, size_on_workers};
pub(crate) use commit_order::in_commit_order;
pub use rule::{DistributedTable, Reach, reach};
