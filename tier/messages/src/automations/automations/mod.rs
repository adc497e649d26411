//! Rules at work.
//!
//! A fact queues an occasion (`triggers`). Its decision makes firings and deeds ([`crate::automations::firings`]). A tag, priority or
//! note is done in the transaction that ends the deed before it; a request is a job, whose tries are [`attempts`].

mod alarms;
mod armed;
pub mod attempts;
mod bounds;
mod by_hand;
pub mod context;
mod decision;
mod expiry;
mod filter;
mod links;
mod local;
pub mod log;
pub mod manual;
mod metrics;
mod overdue;
mod progress;
mod renames;
pub mod requests;
pub mod retries;
pub mod rules;
pub mod tallies;
mod texts;
pub mod trial;
pub mod watches;

pub use by_hand::{fire_by_hand, hasten, retry};
pub use decision::{act, decide};
pub use expiry::expire;
pub use links::{StoredLink, links};
pub(crate) use metrics::start_counting;
pub use renames::follow_rename;
