//! Random command sequences, machines to run them on, and what to do when two machines disagree.

pub mod attribution;
pub mod callback;
pub mod channel_rules;
pub mod clocks;
pub mod consult;
pub mod consult_queue;
pub mod criteria;
pub mod decline_reasons;
pub mod devices;
mod extended_commands;
pub mod generator;
pub mod handling;
pub mod hours;
pub mod interruptible;
pub mod machine;
pub mod offer_rate;
pub mod policies;
pub mod presence;
pub mod queue_pauses;
pub mod random;
pub mod random_settings;
pub mod run;
pub mod simultaneous_offers;
pub mod two_shards;
pub mod weights;
