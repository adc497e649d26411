//! The checks that decide whether a run passes.

pub mod acknowledged_work;
pub mod alerts;
pub mod cluster;
pub mod durability;
pub mod history;
pub mod lost_leases;
pub mod offer_gaps;
pub mod phone_calls;
pub mod timeline;
pub mod transfers;
