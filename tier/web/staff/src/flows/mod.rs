//! The endpoints of the flow editor and of bots.

pub mod audio;
pub mod bots;
pub mod editor;
pub(crate) mod test_runs;
