//! Threads and conversations, from their start to their rating.

pub(crate) mod activity;
pub mod after_reply;
pub mod agent_actions;
pub(crate) mod closing_message;
pub mod conversation;
pub(crate) mod conversation_row;
pub mod customer_actions;
pub mod customer_change;
pub(crate) mod endings;
pub mod failed_starts;
pub mod follow_ups;
pub mod inactivity_timeouts;
pub(crate) mod lifecycle;
pub mod mentions;
pub(crate) mod notices;
pub mod outbound;
pub mod ratings;
pub mod read_ahead;
pub mod routing_events;
pub mod snoozes;
pub mod tags;
pub(crate) mod thread_details;
pub(crate) mod thread_row;
pub mod threads;
