//! How messages come in from customers and go out to them.

pub mod arrivals;
pub mod deliveries;
pub(crate) mod feed;
pub mod ingest;
pub mod letters;
pub mod outbox;
pub(crate) mod outlet;
pub(crate) mod prepared;
pub(crate) mod provider_ids;
pub(crate) mod reply_counts;
pub(crate) mod senders;
pub mod sending;
pub mod set_aside;
pub mod unread;
pub mod updates;
