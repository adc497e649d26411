//! Accounts and their domains: settings, the copy of the cluster's configuration, daily limits and the audit log.

pub mod audit;
pub mod backlog;
pub mod daily_limits;
pub mod domains;
pub mod resources;
pub mod signs;
