//! Runs periodic tasks, and keeps track of an instance's background work.

pub mod activity;
pub mod due;
pub mod periodic_tasks;
#[cfg(debug_assertions)]
pub mod tracker;
