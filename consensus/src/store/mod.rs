//! Storage for openraft on the shared log, and the node's data folder.

#[cfg(test)]
mod bytes_tests;
mod folder;
mod log_store;

#[cfg(test)]
mod folder_tests;
#[cfg(test)]
mod suite;

pub use folder::{DataFolder, FolderError, Identity};
pub use log_store::LogStore;
