//! The endpoints of the agent's desk.

pub(crate) mod conversation_actions;
pub(crate) mod conversations;
pub(crate) mod dialling;
pub(crate) mod html;
pub(crate) mod inbox_feed;
pub(crate) mod inboxes;
pub(crate) mod mentions;
pub(crate) mod outbound;
pub(crate) mod phone_lines;
pub(crate) mod provider_templates;
pub(crate) mod sender_verification;
pub(crate) mod session;
pub(crate) mod socket;
pub(crate) mod staggered_signal;
pub(crate) mod watch;
