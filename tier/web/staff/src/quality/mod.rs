//! The endpoints for quality reviews: scorecards, samples, the steps of a review, and calibrations.

pub(super) mod access;
pub(super) mod assignments;
pub(super) mod calibrations;
pub(super) mod reviews;
pub(super) mod scorecards;
pub(super) mod steps;
