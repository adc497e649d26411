//! Exports lists of any length as files, and stores the API's export jobs.

pub mod jobs;
mod list;
pub mod times;

pub use list::{Excerpt, ListFile, Listing};
