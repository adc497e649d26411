//! The features behind the staff's endpoints and the public API, the customers' routes, and the background work.

#![allow(missing_docs, reason = "only the other crates of the web tier use these items")]

pub mod apps;
pub mod background;
pub mod bots;
pub mod chat;
pub mod connections;
mod fair_cache;
pub mod flows;
pub mod imports;
pub mod knowledge;
pub mod live;
pub mod people;
pub mod providers;
pub mod reporting_api;
