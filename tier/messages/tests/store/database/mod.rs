//! The crate `store`, tested with the real schema.

mod citus;
mod files;
mod jobs;
mod migration;
mod throttle;
mod transactions;
mod writes;
