//! The store's part of the live view.

pub mod index;
pub mod layouts;
pub mod present;
pub mod tallies;
