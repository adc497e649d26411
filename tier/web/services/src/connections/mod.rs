//! Uses connections to other systems, such as CRMs and help desks.

mod crm_records;
mod opened;

pub use crm_records::{Finding, Records};
pub use opened::Opened;
