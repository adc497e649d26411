//! The users and groups that an identity provider sends, and the mappings that turn groups into roles, teams and desks.
//!
//! Every write here first takes the lock `users`, so a change of groups and the work that applies it cannot cross.

pub mod apply;
pub mod claims;
pub mod deletion;
pub mod due;
pub mod entitlements;
pub mod groups;
pub mod lookup;
pub mod mappings;
pub mod members;
pub mod refused_deactivations;
pub mod results;
mod scim_emails;
pub mod scim_users;
