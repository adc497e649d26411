//! The endpoints of the agent's desk.

pub mod conversation_actions;
pub mod conversations;
pub(crate) mod dialling;
pub mod html;
pub(crate) mod inbox_feed;
pub(crate) mod inboxes;
pub(crate) mod mentions;
pub(crate) mod outbound;
pub(crate) mod phone_lines;
pub(crate) mod provider_templates;
pub(crate) mod sender_verification;
pub mod session;
pub mod socket;
pub(crate) mod staggered_signal;
pub(crate) mod watch;
