//! The endpoints of the flow editor and of bots.

pub(crate) mod bots;
pub(crate) mod flows;
pub(crate) mod rehearsals;
