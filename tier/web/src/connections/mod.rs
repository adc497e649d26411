//! The tier's use of connections.

mod crm_records;
mod opened;

pub(crate) use crm_records::{Finding, Records};
pub(crate) use opened::Opened;
