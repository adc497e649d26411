//! The endpoints of the flow editor and of bots.

pub(crate) mod audio;
pub(crate) mod bots;
pub(crate) mod editor;
pub(crate) mod test_runs;
