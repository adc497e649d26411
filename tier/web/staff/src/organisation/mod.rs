//! The endpoints for teams, roles, statuses, API keys, provisioning, and the way in which people sign in.

pub mod api_keys;
pub(crate) mod provisioning;
pub mod roles;
pub(crate) mod sign_in_rule;
pub mod statuses;
pub mod teams;
