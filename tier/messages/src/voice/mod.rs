//! Phone calls as they are stored. The crate `voice` speaks SIP.

pub(crate) mod call_record;
pub mod calls;
pub mod sms_links;
