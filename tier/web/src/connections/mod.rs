//! The tier's use of connections.

mod opened;
mod records;

pub(crate) use opened::Opened;
pub(crate) use records::{Finding, Records};
