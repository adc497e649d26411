//! What reports and the live view read.

pub mod facts;
pub mod figures;
pub mod live;
