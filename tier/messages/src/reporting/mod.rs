//! What reports and the live view read.

pub mod facts;
pub mod legacy_live;
pub mod live;
