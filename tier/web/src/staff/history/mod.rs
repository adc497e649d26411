//! The endpoints of the History screen: downloads, and messages that were set aside.

pub(crate) mod export;
pub(crate) mod set_aside;
