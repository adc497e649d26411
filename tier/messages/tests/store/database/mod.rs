//! The crate `store`, tested with the real schema.

mod citus;
mod files;
mod indexes;
mod jobs;
mod list_gate;
mod migration;
mod pictures;
mod throttle;
mod transactions;
mod wallboard_links;
mod writes;
