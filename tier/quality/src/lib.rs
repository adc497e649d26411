//! Quality reviews: people score an agent's work in an ended conversation against a scorecard.
//!
//! This crate keeps the rules of a review's life. The web tier decides who may see and change one. What an erasure or a
//! redaction must reach is in [`messages::quality`].

#[macro_use]
extern crate store;

pub mod calibrations;
pub mod comparison;
pub mod lists;
mod metrics;
pub mod past_reviews;
pub mod reviews;
pub mod samples;
pub mod scorecards;
pub mod scoring;
pub mod steps;
pub mod subjects;

pub use metrics::start_counting;
