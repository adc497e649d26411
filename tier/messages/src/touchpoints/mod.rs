//! The numbers, mailboxes, chats and apps at which customers arrive: their settings, credentials and health.

pub mod credentials;
pub mod entrances;
pub mod evidence;
pub mod health;
pub mod lines;
pub mod rate_limits;
pub mod round_trips;
pub mod silence;
pub mod survey;
pub mod workload;
