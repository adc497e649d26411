//! Uses connections to other systems, such as CRMs and help desks.

mod crm_records;
mod opened;

pub(crate) use crm_records::{Finding, Records};
pub(crate) use opened::Opened;
