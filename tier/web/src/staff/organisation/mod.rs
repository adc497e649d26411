//! The endpoints for teams, roles, statuses, API keys, provisioning, and the way in which people sign in.

pub(crate) mod api_keys;
pub(crate) mod provisioning;
pub(crate) mod roles;
pub(crate) mod sign_in_rule;
pub(crate) mod statuses;
pub(crate) mod teams;
