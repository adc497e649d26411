//! Quality reviews: people score an agent's work in an ended conversation against a scorecard.
//!
//! These modules keep the rules of a review's life. The web tier decides who may see and change one.

pub mod calibrations;
pub mod comparison;
pub mod erasure;
pub mod lists;
pub(crate) mod metrics;
pub mod past_reviews;
pub mod reviews;
pub mod samples;
pub mod scorecards;
pub mod scoring;
pub mod steps;
pub mod subjects;
pub mod texts;
