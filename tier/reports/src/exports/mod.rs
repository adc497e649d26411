//! Lists as files of any length, and the jobs that ask for them.

pub mod jobs;
mod list;
pub mod times;

pub use list::{Excerpt, ListFile, Listing};
