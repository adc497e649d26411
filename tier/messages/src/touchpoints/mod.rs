//! The numbers, mailboxes, chats and apps at which customers arrive: their settings, credentials and health.

pub mod credentials;
pub mod health;
pub mod health_evidence;
pub mod provider_addresses;
pub mod provider_watch;
pub mod queued_work;
pub mod rate_limits;
pub mod rating_settings;
pub mod test_messages;
pub mod touchpoint_configs;
