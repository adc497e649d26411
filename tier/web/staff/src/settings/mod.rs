//! The endpoints of a domain's settings, its audit log and its failed jobs.

pub mod audit;
pub(crate) mod daily_limits;
pub(crate) mod desk_settings;
pub mod failures;
pub mod search;
