//! The endpoints of the History screen: downloads, and messages that were set aside.

pub mod export;
pub(crate) mod set_aside;
