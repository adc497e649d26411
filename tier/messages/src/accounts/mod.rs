//! Accounts and their domains: settings, the copy of the cluster's configuration, daily limits and the audit log.

pub mod agent_statuses;
pub mod audit;
pub mod channel_targets;
pub mod cluster_config;
pub mod configuration_lock;
pub mod daily_limits;
pub mod domains;
pub mod follower_lag;
pub mod follower_position;
pub mod sounds_and_icons;
