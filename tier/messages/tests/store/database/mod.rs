//! The crate `store`, tested with the real schema.

mod files;
mod jobs;
mod migration;
mod throttle;
mod transactions;
mod writes;
