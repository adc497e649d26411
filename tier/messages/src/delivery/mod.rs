//! How messages come in from customers and go out to them.

pub(crate) mod app_feed;
pub mod app_updates;
pub(crate) mod auto_reply_limits;
pub(crate) mod delivery_state;
pub mod delivery_status;
pub(crate) mod dispatch;
pub mod email_replies;
pub mod ingest;
pub mod outbox;
pub mod outgoing_reply;
pub(crate) mod prepared_message;
pub(crate) mod provider_ids;
pub(crate) mod reply_restrictions;
mod reply_window;
pub(crate) mod routing_start;
pub(crate) mod sender_threads;
pub mod sending;
pub mod set_aside;
pub mod stored_webhooks;
pub mod unread_reminders;
mod watermarks;
