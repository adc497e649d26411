//! Who belongs where and may do what: teams, roles made of rights, agents' statuses, and API keys.

pub mod api_keys;
pub mod api_requests;
pub mod area;
pub mod assignments;
pub mod key_creators;
pub mod permissions;
pub mod provisioning;
pub mod rights;
pub mod roles;
pub mod statuses;
pub mod team_changes;
pub mod teams;
