//! The endpoints of a domain's settings, its audit log and its failed jobs.

pub(crate) mod audit;
pub(crate) mod daily_limits;
pub(crate) mod desk_settings;
pub(crate) mod failures;
pub(crate) mod search;
